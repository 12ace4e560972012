import Merkle
package import Primitives

/// Redeemed D-RECs that a report leaves out because of a suspension, which no proof shows.
///
/// A verifier can believe this statement, since it only lowers the figures.
package struct DoubtedRun: Codable, Equatable, Sendable {
    private static let largestNumber: UInt64 = 1_000_000_000_000_000

    let project: UInt64
    let vintage: UInt32
    let first: UInt64
    let last: UInt64

    package init(_ range: DRECRange) {
        project = range.series.project.rawValue
        vintage = range.series.vintage
        first = range.first.rawValue
        last = range.last.rawValue
    }

    var series: SeriesID { SeriesID(project: PoolID(project), vintage: vintage) }
    var range: DRECRange? {
        DRECRange(series: series, first: DRECSerial(first), last: DRECSerial(last))
    }
    var energy: Range<UInt64> { (first - 1) * WattHours.perDREC..<last * WattHours.perDREC }

    fileprivate var isValid: Bool {
        project <= Self.largestNumber && vintage <= 9_999 && 1 <= first && first <= last
            && last <= Self.largestNumber
    }
}

extension [DoubtedRun] {
    /// Whether there are any, and they ascend without overlapping.
    var isValid: Bool {
        !isEmpty && allSatisfy(\.isValid)
            && zip(self, dropFirst()).allSatisfy { ($0.series, $0.last) < ($1.series, $1.first) }
    }

    /// The watt-hours of a series' first run that ends after an offset.
    func energy(after offset: UInt64, in series: SeriesID) -> Range<UInt64>? {
        guard !isEmpty else { return nil }
        let index: Int = partitionPoint { ($0.series, $0.energy.upperBound) <= (series, offset) }
        return index < count && self[index].series == series ? self[index].energy : nil
    }
}
