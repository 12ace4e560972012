import Ledger
import Primitives

/// The period, energy and devices of the readings that one entry recorded.
package struct ReadSummary: Sendable {
    private let first: ReadRecord
    private let start: Timestamp
    private let end: Timestamp
    private let wattHours: UInt64
    private let deviceCount: UInt32

    /// Nil if there are no readings.
    package init?(_ reads: [ReadRecord]) {
        let windows = reads.map(\.window)
        guard let first = reads.first, let start = windows.map(\.start).min(),
            let end = windows.map(\.end).max()
        else { return nil }
        (self.first, self.start, self.end) = (first, start, end)
        wattHours = UInt64(
            clamping: windows.reduce(UInt128(0)) { $0 + UInt128($1.energy.rawValue) })
        deviceCount = UInt32(clamping: Set(windows.map(\.device)).count)
    }
}

extension ReadSummary: Described {
    package static let fields = Fields<ReadSummary>("ReadSummary") {
        Field("entry", "Entry", .entry) { $0.first.entry.rawValue }
        Field("start", "From", .time) { $0.start.rawValue }
        Field("end", "Until", .time) { $0.end.rawValue }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
        Field("deviceCount", "Devices", .small) { $0.deviceCount }
        Field("firstDevice", "Device", .device) { $0.first.window.device.rawValue }
    }
}
