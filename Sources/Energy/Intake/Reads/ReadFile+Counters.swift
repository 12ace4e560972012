import Localization
import Wire

/// Tells counters from the energy of each row.
extension ReadFile {
    /// Most rows that are searched for repeats, which takes them all into memory.
    private static let comparedRows: Int = 200_000

    mutating func findKind(_ options: ReadOptions) throws(IntakeError) {
        let names = columns.energies.map { ColumnName([columns.names[$0.column]]) }
        let isLifetime = names.allSatisfy(\.isLifetime)
        let isReading = !columns.isOwn && names.allSatisfy(Vocabulary.counter.matches)
        let isOfDay = names.allSatisfy { Vocabulary.today.matches($0) }
        // Rows that say their kind or their window say what they are, unless the name differs.
        guard columns.kind == nil, !columns.hasWindows || isReading || isLifetime else { return }
        var votes: [ValueKind: Int] = [:]
        var isOpen = false
        var fall: Int?
        for survey in series.values {
            guard let step = survey.spacing.common else { continue }
            if isLifetime, survey.shape.isSteady, survey.shape.rises > 0 {
                votes[.counter, default: 0] += survey.rows
            } else if isOfDay, !columns.isConsumption, step.seconds < SeriesShape.longRow,
                survey.shape.isSteadyWithinDay && !isReading
                    || survey.shape.mostlyRises && survey.shape.kind(step: step) == .energy
            {
                // A winter's day, or a part of a day, is too short to tell by the climb.
                votes[.counterOfDay, default: 0] += survey.rows
            } else if let kind = survey.shape.kind(step: step),
                kind != .energy || !mayBeCounter(survey, step, isReading: isReading || isLifetime)
            {
                // A file of one day shows no restart.
                let isOneDay = isOfDay && kind == .counter && survey.shape.isOneDayFromNearZero
                votes[isOneDay ? .counterOfDay : kind, default: 0] += survey.rows
            } else if isOfDay, step.seconds < SeriesShape.longRow {
                votes[.counterOfDay, default: 0] += survey.rows
            } else if options.kind == .aggregate {
                votes[survey.shape.counterKind(step: step), default: 0] += survey.rows
            } else if columns.isConsumption, step.seconds < SeriesShape.longRow, !isReading,
                !isLifetime, !survey.shape.lacksAfternoon
            {
                // A load that rises in steps and falls at once looks like a counter with dips.
                votes[.energy, default: 0] += survey.rows
            } else {
                isOpen = true
                if fall == nil { fall = survey.firstFall }
            }
        }
        let likely = votes.max { $0.value < $1.value }?.key
        switch options.kind {
        case .aggregate: kind = likely.flatMap { $0 == .energy ? nil : $0 } ?? .counter
        case nil:
            if likely == nil, let fall {
                throw Self.question(fallingIn: fall, isLifetime: isLifetime)
            }
            guard likely != nil || !isOpen else { throw .question(.counterOrEnergy) }
            kind = likely ?? .energy
        default: kind = .energy
        }
        applyNames(names, options)
        if kind != .energy { try refuseMultiplier() }
    }

    /// Whether a counter of the month or the year has several rows between its restarts.
    var hasPartsOfPeriods: Bool {
        commonStep.map { $0.seconds < (kind == .counterOfYear ? 300 : 20) * Step.day.seconds }
            == true
    }

    /// A short file does not show when a counter restarts, and a wrap looks like a restart.
    private mutating func applyNames(_ names: [ColumnName], _ options: ReadOptions) {
        let neverRestarts: Bool = names.allSatisfy { $0.has(["lifetime", "etotal", "totwhout"]) }
        if columns.hasWindows || neverRestarts {
            if kind != .energy { kind = .counter }
        } else if let named = names.first?.kindToDate, [nil, .aggregate].contains(options.kind),
            series.values.allSatisfy({ $0.curve(kind) == nil })
        {
            kind = named
        } else if kind == .counter, names.allSatisfy({ $0.folded.contains("this month") }),
            series.values.allSatisfy({ $0.spacing.common == .day })
        {
            kind = .counterOfMonth
        }
    }

    private static func question(fallingIn line: Int, isLifetime: Bool) -> IntakeError {
        .ask(
            Phrase(
                """
                The values rise, but fall in line {line}: say whether they are a counter \
                or the energy of each row.
                """, ["line": String(line)]),
            remedy: isLifetime
                ? .set(.kind, to: "aggregate") : .set(.kind, to: "aggregate", "history"))
    }

    /// A meter behind current transformers counts only a fraction of the energy.
    private func refuseMultiplier() throws(IntakeError) {
        let words: Set<String> = [
            "multiplier", "multiplikator", "wandlerfaktor", "multiplicador", "multiplying", "mf",
        ]
        func isMultiplier(_ name: ColumnName) -> Bool {
            name.has(words) || name.folded.contains("ct ratio")
        }
        func isFactor(_ text: String) -> Bool {
            TableHead.isNumber(text) && (try? TypedValue.number(text, places: 3)) != 1_000
        }
        var factor: String? = try table.head().filter { $0.line < columns.headerLine }
            .map(\.name).filter(isMultiplier)
            .compactMap { $0.text.split(whereSeparator: " :=".contains).last.map(String.init) }
            .first(where: isFactor)
        if let place = columns.names.firstIndex(where: { isMultiplier(ColumnName([$0])) }) {
            try forEachRecord { record in
                if isFactor(record.text(place)) { factor = record.text(place) }
                return factor == nil
            }
        }
        guard let factor, let energy = columns.energies.first else { return }
        let unit: String = "\(factor) \(energy.unit?.symbol ?? "")".trimmed
        throw .otherUnit(unit, column: columns.names[energy.column])
    }

    /// Whether a series too short to prove it may be a counter. drec's own layouts say energy.
    private func mayBeCounter(_ survey: SeriesSurvey, _ step: Step, isReading: Bool) -> Bool {
        guard !columns.isOwn else { return false }
        var shape = survey.shape
        if step.seconds < SeriesShape.longRow, shape.lacksAfternoon { return true }
        if !shape.isSteady {
            guard step.seconds >= SeriesShape.longRow else { return false }
            if isReading, shape.mostlyRises { return true }
            shape = survey.shapeAboveZero
            guard shape.isSteady, shape.rises >= 3 || isReading else { return false }
            if shape.kind(step: step) != .energy { return true }
        }
        return isReading && shape.rises > 0
            || step.seconds >= SeriesShape.longRow && shape.isLikeCounter
    }

    /// Adds up the rows that repeat others, which are recorded only once.
    mutating func countRepeats() throws(IntakeError) {
        guard kind == .energy, series.mayRepeat, series.rows <= Self.comparedRows else { return }
        var seen: Set<ReadRecord> = []
        var repeated: [Int: UInt128] = [:]
        var rows: ReadRows = try ReadRows(self, batchSize: 10_000)
        while let batch = try rows.nextBatch() {
            for case .success(let read) in batch where read.kind != .aggregate {
                let content: ReadRecord = .init(
                    line: 0, externalID: read.externalID, start: read.start, end: read.end,
                    nanoWattHours: read.nanoWattHours, kind: read.kind)
                guard !seen.insert(content).inserted,
                    let position = series.position(of: read.externalID)
                else { continue }
                repeated[position, default: 0] &+= read.nanoWattHours.rawValue
            }
        }
        series.repeated = repeated
    }

    /// Adds up the readings of counters that restart, so that summaries state what is recorded.
    mutating func countRestartingCounters() throws(IntakeError) {
        guard ![.energy, .counter].contains(kind) else { return }
        var counted: [SeriesSurvey.Counted] = Array(repeating: .init(), count: series.count)
        var rows: ReadRows = try ReadRows(self, batchSize: 10_000)
        while let batch = try rows.nextBatch() {
            for case .success(let read) in batch {
                if let position = series.position(of: read.externalID) {
                    counted[position].add(read)
                }
            }
        }
        series.counted = counted
        guard spikes.isEmpty, carriedOver.isEmpty, !rows.spikes.isEmpty || !rows.carriedOver.isEmpty
        else { return }
        carriedOver = rows.carriedOver
        spikes = rows.spikes
        try countRestartingCounters()
    }
}
