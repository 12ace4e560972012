/// What a file has of each of its devices.
///
/// A survey takes some 600 bytes, and a fleet's daily file has a million devices with one row each.
/// So a device's first rows are kept as they are, and surveyed whenever somebody asks.
package struct FileSeries: Sendable {
    private struct Row {
        let energy: NanoWattHours
        let time: WrittenTime
        let end: Int?
    }

    private enum Stored {
        case rows([Row])
        /// The place in `surveys`.
        case surveyed(Int)
    }

    private static let keptRows = 4

    private var positions: [ExternalID: Int] = [:]
    private var stored: [Stored] = []
    private var surveys: [SeriesSurvey] = []
    private var latestPosition = 0
    /// Rows with a value, of all devices.
    package private(set) var rows = 0
    /// Whether no device has rows on both sides of another device's.
    private(set) var areContiguous = true

    package var count: Int { stored.count }

    /// In no particular order.
    package var keys: some Collection<ExternalID> { positions.keys }

    /// In the order of the devices' first rows.
    package var values: some Collection<SeriesSurvey> { stored.indices.lazy.map { self[$0] } }

    /// In no particular order.
    var all: some Collection<(id: ExternalID, survey: SeriesSurvey)> {
        positions.lazy.map { (id: $0.key, survey: self[$0.value]) }
    }

    /// In the order of the devices' names.
    package var byName: some Collection<(id: ExternalID, survey: SeriesSurvey)> {
        positions.sorted { $0.key < $1.key }.lazy.map { (id: $0.key, survey: self[$0.value]) }
    }

    /// The number of devices whose first row comes before this one's.
    package func position(of id: ExternalID) -> Int? { positions[id] }

    subscript(id: ExternalID) -> SeriesSurvey? { positions[id].map { self[$0] } }

    private subscript(position: Int) -> SeriesSurvey {
        switch stored[position] {
        case .surveyed(let place): surveys[place]
        case .rows(let rows):
            rows.reduce(into: SeriesSurvey()) { $0.add($1.time, $1.energy, until: $1.end) }
        }
    }

    /// - Parameter end: of the row's window, where it tells both.
    mutating func add(
        _ id: ExternalID, _ time: WrittenTime, _ energy: NanoWattHours, until end: WrittenTime?
    ) {
        rows += 1
        let row = Row(energy: energy, time: time, end: end?.axis)
        guard let position = positions[id] else {
            (positions[id], latestPosition) = (stored.count, stored.count)
            return stored.append(.rows([row]))
        }
        if position != latestPosition { areContiguous = false }
        latestPosition = position
        switch stored[position] {
        case .rows(let rows) where rows.count < FileSeries.keptRows:
            stored[position] = .rows(rows + [row])
        case .rows:
            var survey = self[position]
            survey.add(time, energy, until: row.end)
            stored[position] = .surveyed(surveys.count)
            surveys.append(survey)
        case .surveyed(let place): surveys[place].add(time, energy, until: row.end)
        }
    }
}
