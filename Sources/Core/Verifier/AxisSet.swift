import Merkle
import Primitives

/// Watt-hours on the axis of a series.
struct AxisSpan: Equatable {
    let series: SeriesID
    var energy: Range<UInt64>

    init(_ series: SeriesID, _ energy: Range<UInt64>) {
        self.series = series
        self.energy = energy
    }

    /// Nil if it is empty or ends beyond the axis.
    init?(project: UInt64, vintage: UInt32, offset: UInt64, length: UInt64) {
        let (end, overflow) = offset.addingReportingOverflow(length)
        guard !overflow, length > 0 else { return nil }
        self.init(SeriesID(project: PoolID(project), vintage: vintage), offset..<end)
    }

    func meets(_ range: DRECRange) -> Bool {
        series == range.series && energy.overlaps(range.energy)
    }

    func starts(before other: AxisSpan) -> Bool {
        (series, energy.lowerBound) < (other.series, other.energy.lowerBound)
    }
}

/// The union of spans.
struct AxisSet: Equatable {
    /// Ascending; no two touch.
    private var spans: [AxisSpan] = []
    /// Whether some energy was given more than once.
    private(set) var hasOverlap = false

    init(_ given: [AxisSpan] = []) {
        for span in given.sorted(by: { $0.starts(before: $1) }) {
            guard let last = spans.last, last.series == span.series,
                span.energy.lowerBound <= last.energy.upperBound
            else {
                spans.append(span)
                continue
            }
            hasOverlap = hasOverlap || span.energy.lowerBound < last.energy.upperBound
            let end = max(last.energy.upperBound, span.energy.upperBound)
            spans[spans.count - 1].energy = last.energy.lowerBound..<end
        }
    }

    func contains(_ span: AxisSpan) -> Bool { spans.common(with: span) == [span.energy] }
}

extension [AxisSpan] {
    /// The parts of a span that lie in these spans, which ascend and do not overlap.
    func common(with span: AxisSpan) -> [Range<UInt64>] {
        let first = partitionPoint {
            ($0.series, $0.energy.upperBound) <= (span.series, span.energy.lowerBound)
        }
        return self[first...].prefix { $0.series == span.series && $0.energy.overlaps(span.energy) }
            .map { $0.energy.clamped(to: span.energy) }
    }
}
