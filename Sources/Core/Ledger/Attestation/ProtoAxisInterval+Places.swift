import Primitives
package import Wire

/// A place on one of an attested project's axes.
extension ProtoAxisInterval {
    init(vintage: UInt32, _ range: Range<UInt64>) {
        self.init()
        self.vintage = vintage
        offset = range.lowerBound
        length = range.upperBound - range.lowerBound
    }

    init(_ interval: ProtoSeriesInterval) {
        self.init(vintage: interval.vintage, interval.offset..<interval.offset + interval.length)
    }

    var range: Range<UInt64> { offset..<offset + length }

    func series(of project: PoolID) -> SeriesID { SeriesID(project: project, vintage: vintage) }

    /// The form that receipts have.
    func interval(in project: PoolID) -> ProtoSeriesInterval {
        var interval = ProtoSeriesInterval()
        interval.project = project.rawValue
        interval.vintage = vintage
        interval.offset = offset
        interval.length = length
        return interval
    }
}

extension [ProtoAxisInterval] {
    /// Their energy, Wh.
    package var total: UInt64 { reduce(0) { $0 + $1.length } }

    var ascending: Self { sorted { ($0.vintage, $0.offset) < ($1.vintage, $1.offset) } }

    /// Appends a place, or extends the last one if the place continues it.
    mutating func append(joining place: ProtoAxisInterval) {
        if let last, last.vintage == place.vintage, last.range.upperBound == place.offset {
            self[count - 1].length += place.length
        } else {
            append(place)
        }
    }

    /// The same places in the same order, without the parts that others cover.
    func subtracting(_ cuts: Self) -> Self {
        let cuts = cuts.ascending
        return flatMap { place -> Self in
            var rest: Self = []
            var start = place.offset
            for cut in cuts where cut.vintage == place.vintage && cut.range.overlaps(place.range) {
                if start < cut.offset {
                    rest.append(ProtoAxisInterval(vintage: place.vintage, start..<cut.offset))
                }
                start = cut.range.upperBound
            }
            if start < place.range.upperBound {
                rest.append(
                    ProtoAxisInterval(vintage: place.vintage, start..<place.range.upperBound))
            }
            return rest
        }
    }
}

extension ProtoVerificationValue {
    /// Whether the rows in force have their energy on the axes. Rows of 0 Wh need no place.
    package var isIssued: Bool {
        awaited.isEmpty && (!standing.isEmpty || issuedAt > 0 && wattHours == 0)
    }
}
