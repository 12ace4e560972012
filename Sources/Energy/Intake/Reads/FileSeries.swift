import OrderedCollections

/// What a file has of each of its devices.
///
/// A survey takes about 1 kB, and a fleet's file has a million devices. So only the first devices
/// have theirs in memory. The others' rows go to a ``RowLog``, and are surveyed when somebody asks.
package struct FileSeries: Sendable {
    /// What reading a device's single rows needs to know about all of them.
    struct Quirks: Hashable {
        var beginsAsleep = false
        var offsets: [Int: Int] = [:]
        var staleDays: Set<Int> = []
    }

    private static let surveyedDevices = 10_000

    private var devices: OrderedSet<ExternalID> = []
    private var surveys: [SeriesSurvey] = []
    private let log = RowLog()
    /// Of the devices behind those in `surveys`.
    private var chains: [RowLog.Chain] = []
    /// By position, for the devices that have any.
    private var quirks: [Int: Quirks] = [:]
    private var latestPosition = 0
    /// By position; empty unless the values are counters that restart.
    var counted: [SeriesSurvey.Counted] = []
    /// By position, for the devices that have any: see ``SeriesSurvey/repeated``.
    var repeated: [Int: UInt128] = [:]
    private(set) var mayRepeat: Bool = false
    /// Rows with a value, of all devices.
    package private(set) var rows = 0
    /// Whether no device has rows on both sides of another device's.
    private(set) var areContiguous = true
    /// Whether a device has a row that is older than the one before it.
    private(set) var isUnordered = false
    /// Devices with the very values of another one, which is the first by name.
    private(set) var doubles: [ExternalID: ExternalID] = [:]

    package var count: Int { devices.count }

    /// In the order of their first rows.
    package var keys: [ExternalID] { devices.elements }

    /// In the order of the devices' first rows.
    package var values: some Collection<SeriesSurvey> { (0..<count).lazy.map { self[$0] } }

    package var all: some Collection<(id: ExternalID, survey: SeriesSurvey)> {
        devices.indices.lazy.map { (id: devices[$0], survey: self[$0]) }
    }

    /// In the order of the devices' names.
    package var byName: some Collection<(id: ExternalID, survey: SeriesSurvey)> {
        devices.indices.sorted { devices[$0] < devices[$1] }.lazy.map {
            (id: devices[$0], survey: self[$0])
        }
    }

    /// The number of devices whose first row comes before this one's.
    package func position(of id: ExternalID) -> Int? { devices.firstIndex(of: id) }

    func survey(of id: ExternalID) -> SeriesSurvey? { position(of: id).map { self[$0] } }

    func quirks(of id: ExternalID) -> Quirks? {
        quirks.isEmpty ? nil : position(of: id).flatMap { quirks[$0] }
    }

    private subscript(position: Int) -> SeriesSurvey {
        var survey =
            position < surveys.count
            ? surveys[position] : log.survey(chains[position - surveys.count])
        if !counted.isEmpty { survey.counted = counted[position] }
        survey.repeated = repeated[position, default: 0]
        return survey
    }

    /// - Parameter line: nil for a row without a value, which only ends the row before it.
    mutating func add(_ value: RowReader.Value, line: Int?) {
        let id: ExternalID = value.device
        guard let time = value.start ?? value.end, line != nil || devices.contains(id) else {
            return
        }
        let end: Int? = value.start == nil ? nil : value.end?.axis
        let row: RowLog.Row = .init(
            energy: value.energy, time: time, end: end ?? .min, line: line ?? 0)
        if line != nil { rows += 1 }
        let (isNew, position) = devices.append(id)
        if !isNew, position != latestPosition { areContiguous = false }
        latestPosition = position
        let place = position - FileSeries.surveyedDevices
        guard place >= 0 else {
            if isNew { surveys.append(SeriesSurvey()) }
            return surveys[position].add(row)
        }
        let chain: RowLog.Chain = log.append(row, to: isNew ? nil : chains[place])
        if isNew { chains.append(chain) } else { chains[place] = chain }
    }

    /// Call it after the last row.
    mutating func finish() {
        // A fleet's devices mostly have the same offsets, which then share their memory.
        var distinct: Set<Quirks> = []
        var likenesses: [(likeness: SeriesSurvey.Likeness, position: Int)] = []
        for position in 0..<count {
            let survey = self[position]
            let found = Quirks(
                beginsAsleep: survey.beginsAsleep, offsets: survey.offsets,
                staleDays: survey.staleDays)
            if found != Quirks() { quirks[position] = distinct.insert(found).memberAfterInsert }
            if let likeness = survey.likeness { likenesses.append((likeness, position)) }
            isUnordered = isUnordered || survey.isUnordered
            mayRepeat = mayRepeat || survey.mayRepeat
        }
        likenesses.sort {
            $0.likeness == $1.likeness
                ? devices[$0.position] < devices[$1.position] : $0.likeness < $1.likeness
        }
        for (one, next) in zip(likenesses, likenesses.dropFirst())
        where one.likeness == next.likeness {
            let earlier: ExternalID = devices[one.position]
            doubles[devices[next.position]] = doubles[earlier, default: earlier]
        }
    }
}
