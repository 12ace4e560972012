package import Primitives
package import Wire

/// The rows that a transaction withdrew from one entry (L30).
package struct Withdrawal: Sendable {
    /// The entry that had placed the energy.
    package let entry: LogIndex
    /// Rows of that entry, ascending, with the windows that are free again.
    package let windows: [(row: Int, window: ReadWindow)]
    /// Where their energy lies.
    package let placements: [Placement]
    /// Energy that D-RECs lacked and got, so that they are whole and retired.
    package internal(set) var filled: [ProtoSeriesIssue]
}
