import Foundation
import Ledger
import Primitives
import Wire

/// The month in which a reading starts where its device stands.
struct LocalMonths {
    /// Clocks are at most this far ahead of the sun, and nothing is generated so late in the day.
    private static let eveningSeconds: Int64 = 3 * 3_600
    /// Countries whose western longitudes lie on the Asian side of the date line.
    private static let beyondDateLine: Set<String> = [
        "FJI", "KIR", "NZL", "RUS", "TKL", "TON", "WLF", "WSM",
    ]

    private let access: ChainAccess
    /// The leaves of a block whose state is not written yet.
    private let changes: [(key: StateKey, value: Data?)]
    private var offsets: [DeviceID: Int64] = [:]

    init(_ access: ChainAccess, changes: [(key: StateKey, value: Data?)] = []) {
        self.access = access
        self.changes = changes
    }

    mutating func month(of device: DeviceID, at start: Timestamp) throws -> CivilMonth {
        // A meter that reports days of UTC means them, wherever it stands.
        guard !start.rawValue.isMultiple(of: Timestamp.secondsPerDay) else {
            return CivilMonth(start)
        }
        let shifted: Int64 = try Int64(clamping: start.rawValue) + offset(of: device)
        return CivilMonth(Timestamp(UInt64(clamping: shifted)))
    }

    /// By the first revision, so that a withdrawal finds the month that its reading was added to.
    private mutating func offset(of device: DeviceID) throws -> Int64 {
        if let known = offsets[device] { return known }
        let key: StateKey = .device(device, effective: 0)
        var first: Data? = try access.leaves(
            from: key, upTo: .device(device, effective: .max), limit: 1
        ).first?.value
        if first == nil {
            first = changes.first { $0.key.kind == .device && $0.key.word0 == key.word0 }?.value
        }
        guard let first else { return 0 }
        let details: ProtoDeviceDetails = try access.decode(ProtoDeviceValue.self, first, key)
            .details
        var longitude: Int64 = Int64(details.longitudeE2)
        if longitude < 0, Self.beyondDateLine.contains(details.country) { longitude += 36_000 }
        let offset: Int64 = longitude * 240 / 100 + Self.eveningSeconds
        offsets[device] = offset
        return offset
    }
}
