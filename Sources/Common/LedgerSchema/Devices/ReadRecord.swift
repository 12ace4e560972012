package import Ledger
package import Primitives

/// An accepted read.
package struct ReadRecord: Sendable {
    package let window: ReadWindow
    /// The entry that recorded it, and its row there.
    package let entry: LogIndex
    package let row: UInt32

    package init(window: ReadWindow, entry: LogIndex, row: UInt32) {
        self.window = window
        self.entry = entry
        self.row = row
    }
}

extension ReadRecord: Described {
    package static let fields = Fields<ReadRecord>("Read") {
        Field("device", "Device", .device) { $0.window.device.rawValue }
        Field("start", "From", .time) { $0.window.start.rawValue }
        Field("end", "Until", .time) { $0.window.end.rawValue }
        Field("wattHours", "Energy", .wattHours) { $0.window.energy.rawValue }
        Field("kind", "Kind", .choice) { $0.window.kind }
        Field("entry", "Entry", .entry) { $0.entry.rawValue }
        Field("row", "Row", .small) { $0.row }
    }
}
