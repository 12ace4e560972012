import Primitives
package import Wire

/// How the energy of attested readings lies on their project's axes.
package enum AttestedEnergy {
    /// The energy that some rows generated in one year.
    struct Year {
        let vintage: UInt32
        /// In the order of the rows.
        let parts: [(row: Int, part: ReadWindow.YearPart)]

        var energy: UInt64 { parts.reduce(0) { $0 + $1.part.energy } }
    }

    /// Rows' energy by year, ascending.
    static func years(
        of rows: [ReadRow], skipping skipped: RowMarks, _ vintages: RowVintages
    ) -> [Year] {
        var years: [UInt32: [(row: Int, part: ReadWindow.YearPart)]] = [:]
        for (row, read) in rows.enumerated() where read.energy > .zero && !skipped.contains(row) {
            ReadWindow(read).forEachYear(wholeIn: vintages[row]) {
                years[$0.vintage, default: []].append((row, $0))
            }
        }
        return years.sorted { $0.key < $1.key }.map { Year(vintage: $0.key, parts: $0.value) }
    }

    /// Lays rows over places in their order. One that ends a place goes on in the next, and both
    /// pieces name its whole window.
    static func placements(
        of years: [Year], over places: [ProtoAxisInterval], in project: PoolID
    ) -> [Placement] {
        var placements: [Placement] = []
        var rest = places[...]
        var at = rest.first?.offset ?? 0
        for (row, part) in years.flatMap(\.parts) {
            var left = part.energy
            while left > 0, let place = rest.first {
                let length = min(left, place.range.upperBound - at)
                placements.append(
                    Placement(
                        series: place.series(of: project), offset: at, length: length,
                        readIndex: UInt32(truncatingIfNeeded: row), start: Timestamp(part.start),
                        end: Timestamp(part.end)))
                left -= length
                at += length
                if at == place.range.upperBound {
                    rest.removeFirst()
                    at = rest.first?.offset ?? 0
                }
            }
        }
        return placements
    }

    /// The places of one year in an event that lists no order: its filled holes, then its issue.
    static func places(of vintage: UInt32, in event: ProtoEnergyIssued) -> [ProtoAxisInterval] {
        event.filled.filter { $0.vintage == vintage }.map { ProtoAxisInterval($0) }
            + event.issues.filter { $0.vintage == vintage }.map {
                ProtoAxisInterval(vintage: vintage, $0.offset..<$0.offset + $0.length)
            }
    }

    /// What an issue placed, made again from its rows and its event.
    package static func placements(
        of rows: [ReadRow], in event: ProtoEnergyIssued
    ) -> [Placement] {
        guard let project = event.filled.first?.project ?? event.issues.first?.project else {
            return []
        }
        let years = years(
            of: rows, skipping: RowMarks(runs: event.skipped), RowVintages(event.vintages))
        let places =
            event.places.isEmpty
            ? years.flatMap { self.places(of: $0.vintage, in: event) }
            : event.places.map { ProtoAxisInterval($0) }
        return placements(of: years, over: places, in: PoolID(project))
    }
}
