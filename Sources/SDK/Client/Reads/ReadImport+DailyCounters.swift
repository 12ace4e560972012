package import Intake
import Ledger
import Localization
import Primitives

extension RecordedReads {
    /// Rows in which each first value of a daily counter has only its new energy.
    package struct FirstValues {
        package fileprivate(set) var records: [Intake.ReadRecord] = []
        fileprivate var known: [(record: Intake.ReadRecord, read: Read)] = []
        fileprivate var baselines: [Intake.ReadRecord] = []
        /// The recorded readings near the rows, ascending.
        fileprivate var reads: [DeviceID: [Read]] = [:]
    }

    package mutating func placeFirstValues(among records: [Intake.ReadRecord]) async throws
        -> FirstValues
    {
        var result: FirstValues = .init()
        result.records = records.filter { $0.dayValue == nil }
        let values: [Intake.ReadRecord] = records.filter { $0.dayValue != nil }
        guard !values.isEmpty else { return result }
        result.reads = try await around(values, margin: 2 * Timestamp.secondsPerDay)
            .mapValues { $0.sorted { $0.row.start < $1.row.start } }
        for rows in ReadImport.byDevice(values) {
            guard let device = try await device(rows[0].externalID) else { continue }
            let reads: [Read] = result.reads[device.id, default: []]
            var previous: Timestamp?
            var sleep: (start: Timestamp?, until: Timestamp)?
            for var record in rows.sorted(by: { $0.end < $1.end }) {
                if let asleep = sleep, record.end < asleep.until, record.dayValue == .step {
                    if record.nanoWattHours.rawValue == 0 { continue }
                    record = record.asFirst(from: asleep.start, record.nanoWattHours)
                    previous = nil
                }
                sleep = nil
                let verdict: PlantDay.Verdict =
                    record.dayValue == .step
                    ? .reading(record)
                    : PlantDay(of: record, device).verdict(among: reads, after: previous)
                previous = record.end
                switch verdict {
                case .reading(let read): result.records.append(read)
                case .known(let read): result.known.append((record, read))
                case .baseline: result.baselines.append(record)
                case .asleep(let until): sleep = (record.start, until)
                case .unused: break
                }
            }
        }
        return result
    }
}

/// A daily counter's day may be divided among files, which may come in any order.
extension ReadImport {
    /// A longer reading is a whole day's, and not that of a first value.
    private static let longestPartOfDay: UInt64 = 23 * 3_600 - 1

    /// Leaves out what other files have recorded of the same days.
    ///
    /// - Parameters:
    ///   - unshifted: the rows that are still to record, without those that may be stale.
    ///   - all: the rows of the batch.
    mutating func continuingDays(_ unshifted: [Intake.ReadRecord], of all: [Intake.ReadRecord])
        async throws -> [Intake.ReadRecord]
    {
        guard all.contains(where: { $0.dayValue != nil }) else { return unshifted }
        // Readings at wrong times do not tell what a day has had.
        let shifted: Set<ExternalID> = .init(
            all.filter { report.refusalNumbers[$0.place] != nil }.map(\.externalID))
        let found: RecordedReads.FirstValues = try await recorded.placeFirstValues(
            among: unshifted + all.filter { $0.mayBeStale && !shifted.contains($0.externalID) })
        for record in found.baselines {
            let reason: Phrase = Phrase(
                """
                The daily counter does not fit the earlier readings of its day, so it only counts \
                on from {time}. Send any energy that is missing before then with a start and an end.
                """, ["time": record.end])
            report.refuse(record, ImportProblem(reason))
        }
        var known: [(record: Intake.ReadRecord, read: RecordedReads.Read)] = found.known
        for rows in ReadImport.byDevice(found.records.filter { $0.dayValue != nil }) {
            guard let device = try await recorded.device(rows[0].externalID) else { continue }
            var rest: ArraySlice<Intake.ReadRecord> = rows[...]
            for read in found.reads[device.id, default: []] {
                rest = rest.drop { $0.end <= read.row.start }
                let parts: [Intake.ReadRecord] = Array(rest.prefix { $0.end <= read.row.end })
                if includes(read.row, parts, of: device) { known += parts.map { ($0, read) } }
            }
        }
        for (record, read) in known {
            report.recognise(record, .init(isSame: true, energy: read.row.energy, read: read))
        }
        let settled: Set<Intake.ReadRecord.Place> = .init(known.map(\.record.place))
        var records: [Intake.ReadRecord] = []
        for record in found.records where !settled.contains(record.place) {
            if try await admits(record) { records.append(record) }
        }
        return records
    }

    /// Whether a reading has the energy of the rows that end in it, like a later file's first one.
    private func includes(_ row: ReadRow, _ parts: [Intake.ReadRecord], of device: ResolvedDevice)
        -> Bool
    {
        guard let first = parts.first, let start = first.start, let end = parts.last?.end,
            row.end.rawValue - row.start.rawValue <= Self.longestPartOfDay,
            start >= row.start || PlantDay.isDark(Int(row.start.rawValue), at: device)
        else { return false }
        let exact: UInt128 = parts.reduce(0) { $0 + $1.nanoWattHours.rawValue }
        let sum: UInt128 = exact / NanoWattHours.perWattHour
        let energy: UInt128 = .init(row.energy.rawValue)
        // A carried fraction makes a difference of 1 Wh.
        guard sum <= energy + 1 else { return false }
        if start > row.start || end < row.end { return true }
        if parts.count == 1, start == row.start, first.mayCount(as: row.energy) { return false }
        // Finer rows may take its place if they have all of its time.
        let isCorrection: Bool = plan.replaces || plan.corrects != nil
        return energy <= sum + 1 && !isCorrection
    }
}
