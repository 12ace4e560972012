import NIOCore
import Outbound

/// An IP address or a network in CIDR notation, such as `172.18.0.0/16`.
package struct AddressRange: Equatable, Sendable {
    /// In IPv6 form, with IPv4 addresses mapped into it.
    private let octets: [UInt8]
    private let prefixLength: Int

    package init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count <= 2, let host = parts.first,
            let written = (try? SocketAddress(ipAddress: String(host), port: 0))?.octets,
            let length = parts.count == 2 ? Int(parts[1]) : written.count * 8,
            (1...written.count * 8).contains(length)
        else { return nil }
        octets = AddressRange.mapped(written)
        prefixLength = length + (octets.count - written.count) * 8
    }

    func contains(_ address: SocketAddress?) -> Bool {
        let other = AddressRange.mapped(address?.octets ?? [])
        guard other.count == octets.count else { return false }
        return (0..<prefixLength).allSatisfy { bit in
            // As one expression, this takes the compiler many seconds.
            let mask: UInt8 = 0x80 >> UInt8(bit % 8)
            let difference: UInt8 = octets[bit / 8] ^ other[bit / 8]
            return difference & mask == 0
        }
    }

    private static func mapped(_ octets: [UInt8]) -> [UInt8] {
        octets.count == 4 ? [UInt8](repeating: 0, count: 10) + [0xff, 0xff] + octets : octets
    }
}
