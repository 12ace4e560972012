import Foundation
import LedgerSchema
import Mutations
import Primitives
import SwiftProtobuf
import Testing
import Wire

struct DeviceOutlineTests {
    /// A field that is zero is not written, so that each must be found where others are absent.
    private static func device(_ random: inout SmallRandom) -> ProtoDeviceValue {
        func number(_ highest: UInt64) -> UInt64 {
            Bool.random(using: &random) ? 0 : .random(in: 0...highest, using: &random)
        }
        var device = ProtoDeviceValue()
        device.owner = number(.max)
        device.status = ProtoDeviceStatus(rawValue: Int(number(2))) ?? .unspecified
        device.registered = number(.max)
        if Bool.random(using: &random) { device.externalIDHash = Data(repeating: 7, count: 32) }
        device.details.kind = ProtoDeviceKind(rawValue: Int(number(5))) ?? .unspecified
        device.details.country = number(1) == 0 ? "" : "KEN"
        device.details.fuelCode = UInt32(number(100))
        device.details.typeCode = UInt32(number(150))
        device.details.capacityWatts = number(1 << 40)
        device.details.commissioned = number(1 << 33)
        device.details.grid = ProtoGridConnection(rawValue: Int(number(2))) ?? .unspecified
        device.details.offTaker = ProtoOffTaker(rawValue: Int(number(5))) ?? .unspecified
        device.details.latitudeE2 = Int32(number(9_000)) - 4_500
        return device
    }

    @Test func `An outline is what the whole device says`() throws {
        var random = SmallRandom(seed: 11)
        for _ in 0..<1_000 {
            let device = DeviceOutlineTests.device(&random)
            let details = device.details
            let outline = try device.serializedData().withUnsafeBytes { DeviceOutline(leaf: $0) }
            #expect(outline.owner == device.owner)
            #expect(outline.isActive == (device.status == .active))
            #expect(outline.kind == UInt64(details.kind.rawValue))
            #expect(outline.country == CountryCode(details.country))
            #expect(outline.capacityWatts == details.capacityWatts)
            #expect(outline.commissioned == details.commissioned)
            #expect(outline.offTaker == UInt64(details.offTaker.rawValue))
        }
    }
}
