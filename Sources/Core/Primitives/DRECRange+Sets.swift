/// Set operations on ascending lists of disjoint ranges, in linear time.
extension [DRECRange] {
    package func intersecting(_ others: [DRECRange]) -> [DRECRange] {
        var (left, right): (SubSequence, SubSequence) = (self[...], others[...])
        var common: [DRECRange] = []
        while let one = left.first, let other = right.first {
            if let part = one.intersection(other) { common.append(part) }
            if (one.series, one.last) < (other.series, other.last) {
                left.removeFirst()
            } else {
                right.removeFirst()
            }
        }
        return common
    }

    package func subtracting(_ others: [DRECRange]) -> [DRECRange] {
        var holes: SubSequence = intersecting(others)[...]
        var rest: [DRECRange?] = []
        for range in self {
            var first: DRECSerial = range.first
            while let hole = holes.first, range.intersection(hole) != nil {
                let last: DRECSerial = DRECSerial(hole.first.rawValue - 1)
                rest.append(DRECRange(series: range.series, first: first, last: last))
                first = DRECSerial(holes.removeFirst().last.rawValue + 1)
            }
            rest.append(DRECRange(series: range.series, first: first, last: range.last))
        }
        return rest.compactMap(\.self)
    }

    /// The order in which D-RECs are sold and redeemed.
    package var oldestFirst: [DRECRange] {
        sorted { ($0.series.vintage, $0) < ($1.series.vintage, $1) }
    }
}

extension DRECRange {
    /// Two ranges of about the same length; one for a single D-REC.
    package var halves: [DRECRange] {
        let middle = first.rawValue + count / 2
        return [
            DRECRange(series: series, first: first, last: DRECSerial(middle - 1)),
            DRECRange(series: series, first: DRECSerial(middle), last: last),
        ].compactMap(\.self)
    }
}

extension DRECRange {
    package func split(atEndsOf others: [DRECRange]) -> [DRECRange] {
        let parts = others.compactMap(intersection) + [self]
        let cuts = Set(parts.flatMap { [$0.first.rawValue, $0.last.rawValue + 1] }).sorted()
        return zip(cuts, cuts.dropFirst()).compactMap {
            DRECRange(series: series, first: DRECSerial($0), last: DRECSerial($1 - 1))
        }
    }
}
