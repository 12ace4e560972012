import Foundation
import Mutations
import Primitives
import SwiftProtobuf
import Testing
import Wire

@testable import Ledger

@Suite("Leaves that are read in place")
struct FrequentLeavesTests {
    /// Reads a sample with every field set, and then copies of it with a changed byte.
    private func compare<Value: SwiftProtobuf.Message & Equatable>(
        _ text: String, _ read: (inout MessageReader) -> Value
    ) throws {
        let value = try Value(textFormatString: text)
        #expect(value.canonicalBytes.read(read) == value)
        var random = SmallRandom(seed: 1)
        for _ in 0..<2_000 {
            var bytes = value.canonicalBytes
            bytes[Int.random(in: bytes.indices, using: &random)] = .random(
                in: 0...255, using: &random)
            guard let found = bytes.read(read) else { continue }
            #expect(try Value(serializedBytes: bytes) == found)
        }
    }

    private static let device = """
        owner: 300 status: 2 external_id_hash: "id" registered: 1700000000 entry: 9 channel: 1
        counts_from: 5 predecessor: 6 buyer: 7 successor: 8
        details {
          kind: 1 country: "KEN" fuel_code: 100 type_code: 140 capacity_watts: 5000
          commissioned: 1600000000 grid: 1 off_taker: 2 source: 3 latitude_e2: -128
          longitude_e2: 3682 meter_hash: "m" meter_key: "k" profile_root: "p" panel_watts: 6000
        }
        """

    @Test("A device is what the general decoder reads")
    func device() throws { try compare(Self.device, ProtoDeviceValue.init(from:)) }

    @Test("The rules for readings see the same device")
    func revision() throws {
        let value = try ProtoDeviceValue(textFormatString: Self.device)
        let found = try #require(value.canonicalBytes.read(ReadIntake.Revision.init(from:)))
        #expect("\(found)" == "\(ReadIntake.Revision(value))")
    }

    @Test("A month is written as the general encoder writes it")
    func writtenMonth() throws {
        var random = SmallRandom(seed: 2)
        func number() -> UInt64 { random.next() >> random.below(80) }
        for _ in 0..<500 {
            var value = ProtoDeviceMonthValue()
            let intervals = 1 + random.below(90)
            value.covered = (0..<2 * intervals).map { _ in UInt32(1 + random.below(14_000)) }
            value.covered[0] -= 1
            let days = (0..<random.below(32)).map { _ in number() }
            value.dayWattHours = days.reversed().drop { $0 == 0 }.reversed()
            value.ownPpm = number()
            value.ownDays = UInt32(truncatingIfNeeded: number())
            value.reviewedWattHours = number()
            value.reviewedDays = UInt32(truncatingIfNeeded: number())
            let leaf = StateLeaf(
                key: StateKey(.deviceMonth, 1, 24_276), value: value.canonicalBytes)
            #expect(try ReadIntake.Month(leaf).leaf == leaf.value)
            #expect(throws: CorruptStateError.self) {
                try ReadIntake.Month(StateLeaf(key: leaf.key, value: leaf.value.dropLast()))
            }
        }
    }

    @Test("A baseline is what the general decoder reads")
    func baseline() throws {
        try compare(
            """
            counter: 18446744073709551615 counter_at: 2 delta_end: 3 assigned_until: 4
            approval { reviewer: 5 first_day: 86400 watts: 7 meter_checked: 8 }
            waiting_watt_hours: 9
            """, ProtoBaselineValue.init(from:))
    }

    @Test("A month is what the general decoder reads, and its days add up")
    func month() throws {
        let text = """
            covered: [0, 86400, 4294967295] day_watt_hours: [1, 0, 300000] own_ppm: 900000
            own_days: 61 reviewed_watt_hours: 5 reviewed_days: 2147483648
            """
        try compare(text, ProtoDeviceMonthValue.init(from:))
        let bytes = try ProtoDeviceMonthValue(textFormatString: text).canonicalBytes
        let total = bytes.withUnsafeBytes(ProtoDeviceMonthValue.wattHours)
        #expect(total == 300_001)
    }
}
