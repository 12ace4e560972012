import Foundation
import Primitives
import Wire

extension ReadIntake {
    /// The fields of a device's revision that the rules for readings use. Its hashes would each
    /// take an allocation for every row.
    struct Revision: SolarSite {
        private(set) var owner: UInt64 = 0
        private(set) var status: ProtoDeviceStatus = .unspecified
        private(set) var registered: Timestamp = .init(0)
        /// Earlier energy is claimed elsewhere (L32).
        private(set) var countsFrom: Timestamp = .init(0)
        private(set) var country: String = ""
        private(set) var capacityWatts: UInt64 = 0
        private(set) var commissioned: UInt64 = 0
        private(set) var source: ProtoDataSource = .unspecified
        private(set) var latitudeE2: Int32 = 0
        private(set) var meterKey: Data = .init()

        init(_ value: ProtoDeviceValue) {
            let details: ProtoDeviceDetails = value.details
            owner = value.owner
            status = value.status
            registered = Timestamp(value.registered)
            countsFrom = Timestamp(value.countsFrom)
            country = details.country
            capacityWatts = details.capacityWatts
            commissioned = details.commissioned
            source = details.source
            latitudeE2 = details.latitudeE2
            meterKey = details.meterKey
        }

        /// Reads a `DeviceValue` in place.
        init(from reader: inout MessageReader) {
            owner = reader.number(1)
            _ = reader.message(2) { readDetails(from: &$0) }
            status = reader.choice(3)
            _ = reader.content(4)
            registered = Timestamp(reader.number(5))
            reader.skipNumbers(6...7)
            countsFrom = Timestamp(reader.number(8))
            reader.skipNumbers(9...11)
        }

        private mutating func readDetails(from reader: inout MessageReader) {
            reader.skipNumbers(1...1)
            country = reader.text(2)
            reader.skipNumbers(3...4)
            capacityWatts = reader.number(5)
            commissioned = reader.number(6)
            reader.skipNumbers(7...8)
            source = reader.choice(9)
            latitudeE2 = reader.signed(10)
            reader.skipNumbers(11...11)
            _ = reader.content(12)
            meterKey = reader.bytes(13)
            _ = reader.content(14)
            reader.skipNumbers(15...15)
        }
    }
}

extension StateReader {
    /// The revision that is in force at a time, and when it began.
    func intakeRevision(of id: DeviceID, at time: Timestamp) throws -> (
        effective: UInt64, value: ReadIntake.Revision
    )? {
        guard
            let leaf = try last(
                atOrBefore: .device(id, effective: time.rawValue), downTo: .device(id, effective: 0)
            )
        else { return nil }
        if let value = leaf.value.read(ReadIntake.Revision.init(from:)) {
            return (leaf.key.word1, value)
        }
        let value: ProtoDeviceValue = try decode(ProtoDeviceValue.self, leaf.value, leaf.key)
        return (leaf.key.word1, ReadIntake.Revision(value))
    }
}

extension MessageReader {
    fileprivate mutating func skipNumbers(_ fields: ClosedRange<UInt64>) {
        for field in fields { _ = number(field) }
    }
}
