import Ledger
package import Primitives
import Wire

/// Registry numbers that were issued for some EACs and cancelled later (L31).
package struct CancellationRecord: Sendable {
    /// Whole EACs.
    package let range: DRECRange
    package let block: String
    /// One for each EAC.
    package let numbers: ClosedRange<UInt64>
    package let entry: LogIndex
    package let time: Timestamp

    package init(
        range: DRECRange, block: String, numbers: ClosedRange<UInt64>, entry: LogIndex,
        time: Timestamp
    ) {
        self.range = range
        self.block = block
        self.numbers = numbers
        self.entry = entry
        self.time = time
    }
}

extension CancellationRecord: Described {
    package static let fields = Fields<CancellationRecord>("Cancellation") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("block", "Block of numbers", .textOrNone) { $0.block }
        Field("number", "First number", .number) { $0.numbers.lowerBound }
        Field("lastNumber", "Last number", .number) { $0.numbers.upperBound }
        Field("entry", "By entry", .entry) { $0.entry.rawValue }
        Field("time", "Cancelled", .time) { $0.time.rawValue }
    }
}
