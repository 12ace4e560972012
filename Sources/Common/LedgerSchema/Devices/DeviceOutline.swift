import Ledger
package import Primitives
import Wire

/// What a search looks at in a device. It reads the leaf in place, since one search looks at ten
/// thousand, and decoding them whole takes longer than finding them.
package struct DeviceOutline: Sendable {
    package let owner: UInt64
    package let isActive: Bool
    package let kind: UInt64
    package let country: CountryCode?
    package let capacityWatts: UInt64
    package let commissioned: UInt64
    package let offTaker: UInt64

    /// - Parameter leaf: the encoding of a `DeviceValue`, of which what stands behind these fields
    ///   is not looked at.
    package init(leaf: UnsafeRawBufferPointer) {
        var device = MessageReader(leaf)
        owner = device.number(1)
        var details = MessageReader(
            device.content(2) ?? UnsafeRawBufferPointer(start: nil, count: 0))
        isActive = device.number(3) == UInt64(ProtoDeviceStatus.active.rawValue)
        kind = details.number(1)
        country = details.content(2).flatMap { CountryCode(String(decoding: $0, as: UTF8.self)) }
        _ = (details.number(3), details.number(4))
        capacityWatts = details.number(5)
        commissioned = details.number(6)
        _ = details.number(7)
        offTaker = details.number(8)
    }
}
