import Primitives

/// Consecutive watt-hours of a series, as events report them.
struct AxisPart {
    let series: SeriesID
    let offset: UInt64
    let length: UInt64

    init?(_ series: SeriesID, offset: UInt64, length: UInt64) {
        guard length > 0, length <= .max - offset else { return nil }
        (self.series, self.offset, self.length) = (series, offset, length)
    }

    /// The D-RECs that it touches.
    var drecs: DRECRange? { DRECRange(series: series, touching: offset..<offset + length) }

    func precedes(_ other: AxisPart) -> Bool {
        (series.vintage, offset) < (other.series.vintage, other.offset)
    }
}
