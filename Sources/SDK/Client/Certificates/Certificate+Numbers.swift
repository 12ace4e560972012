import LedgerSchema
package import Primitives

extension V1.Certificate {
    /// The registry's serial numbers of a part; nil if it lies outside, or is only requested.
    package func numbers(of part: DRECRange) -> ClosedRange<UInt64>? {
        guard let number, let eacs = range.intersection(part)?.touchedEACs else { return nil }
        let first = range.touchedEACs.lowerBound
        return number + (eacs.lowerBound - first)...number + (eacs.upperBound - first)
    }

    /// The parts that are spent on the ledger, and that the registry has yet to retire.
    package var awaitingRetirement: [DRECRange] {
        guard issued != nil, retirement == nil else { return [] }
        return parts.filter { $0.use == .redeemed || $0.use == .retired }.map(\.range).merged
    }
}

extension ClosedRange<UInt64> {
    /// `501` or `501..504`
    package var serialText: String {
        lowerBound == upperBound ? "\(lowerBound)" : "\(lowerBound)..\(upperBound)"
    }
}
