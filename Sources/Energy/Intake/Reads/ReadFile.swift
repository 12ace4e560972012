import Localization
import Primitives
import Wire

/// A file of reads and what was understood of it: which columns, which forms, what the values are.
///
/// It is read twice: whether `06/01` is June or January, and whether values are counters, often
/// shows only in the whole. What stays open is a question and no guess.
package struct ReadFile: Sendable {
    package let table: TableFile
    private(set) var columns: ReadColumns
    package internal(set) var kind = ValueKind.energy
    /// By device, what the file has of it.
    package internal(set) var series = FileSeries()
    /// Devices with the very values of another one, which most likely are one meter.
    /// Lanterns of one size that are paid for alike are many lanterns all the same.
    package var doubles: [ExternalID: ExternalID] { isDerived ? [:] : series.doubles }
    /// Rows without a value, and rows that are no reads.
    package private(set) var blankRows = 0
    package private(set) var skippedRows = 0
    /// Rows that cannot be read.
    package private(set) var problemRows = 0
    /// What is wrong with the first one of them.
    package private(set) var firstProblem: RowProblem?
    var reader: RowReader
    /// As the user gave them, whereas the reader's include what the file has shown.
    private(set) var givenOptions: ReadOptions = .init()
    private(set) var usage: Usage = .init()
    /// By the devices' positions in ``series``; empty if the rows state their windows.
    private(set) var lengths: [Spacing.Lengths?] = []
    private(set) var commonStep: Step?
    /// The lines that were added up, by the first one.
    private(set) var addedLines: [Int: [Int]] = [:]
    /// Consumption only: the question to ask if its rows overlap, because they mix several series.
    private(set) var repeatedSeries: ReadQuestion?

    /// The records in order of time, if the file's columns are days and its rows their hours.
    var sortedRecords: [TableRecord]?
    /// The values of daily counters that later rows show to be faulty, by their UTC time.
    var spikes: Set<RowReader.Key> = []
    /// The first values of days that the later rows show to include an earlier day.
    var carriedOver: Set<RowReader.Key> = []
    /// The devices that have rows of the type `aggregate`.
    private var statedCounters: Set<ExternalID> = []

    /// - Throws: ``IntakeError``; ``IntakeError/question(_:)`` if the file is ambiguous.
    package init(_ table: TableFile, _ options: ReadOptions = ReadOptions()) throws(IntakeError) {
        try options.check()
        if let unit = options.convertedUnit {
            throw .invalidChoice(.unit, unit.rawValue, among: EnergyUnit.allCases.map(\.symbol))
        }
        let table = try table.forReadings(options)
        let head = try table.head()
        self.table = table
        columns = try ReadColumns(head, of: table, options)
        try columns.checkUnit(options, head)
        givenOptions = options
        guard
            columns.device != nil || options.deviceExternalID != nil
                || columns.energies.allSatisfy({ $0.device != nil })
        else { throw columns.doubt.map(IntakeError.question) ?? .noDevice }
        reader = RowReader(table, columns, options)
        guard columns.hasUnit || options.unit != nil else {
            if let doubt = columns.doubt { throw .question(doubt) }
            throw .question(.unitMissing(column: energyColumns.first ?? ""))
        }
        try findForms(options)
        try findHourNumbers()
        try sortDayColumns()
        try findEnds()
        try findSign()
        try addRows()
        try survey()
        try findKind(options)
        try surveyCounterParts()
        try checkEvidence()
        try findClosingTimes()
        try findLengths(options)
        try countRestartingCounters()
        try countRepeats()
    }

    init(consumption found: ConsumptionColumns) throws(IntakeError) {
        table = found.table
        columns = found.read
        reader = RowReader(table, columns, found.options)
        reader.options.deviceExternalID = nil
        try surveyConsumption(isNamed: found.isNamed)
    }

    /// Payments whose energy was derived. Lines and refused rows stay those of their own file.
    package init(_ payments: PaymentFile) throws(IntakeError) {
        (table, columns, reader) = (payments.table, payments.reader.columns, payments.reader)
        (assumedRows, failedRows, isDerived) = (payments.assumedRows, payments.failedRows, true)
        paymentRows = payments.rowCount
        unreadPaymentColumns = payments.ignoredColumns
        overlapDays = payments.overlapSeconds / Timestamp.secondsPerDay
        try survey()
    }

    /// Payments that count for the usual number of days, since they name none.
    package private(set) var assumedRows = 0
    /// Payments that failed or were reversed.
    package private(set) var failedRows = 0
    /// Paid days that do not count, because the next payment came early.
    package private(set) var overlapDays: UInt64 = 0
    package private(set) var isDerived = false
    /// All of them. One can have several readings.
    package private(set) var paymentRows: Int = 0
    private(set) var unreadPaymentColumns: [String] = []

    /// Whether the rows must be put in order first: a counter counts from the one before it, and
    /// portals like to begin with today.
    var isSorted: Bool { kind != .energy && series.isUnordered || sortedRecords != nil }

    /// Whether ``ReadRows`` gives all rows of one device before those of the next.
    package var isByDevice: Bool { series.areContiguous && (series.count < 2 || !isSorted) }

    /// The meaning of one device's values. It differs from ``kind`` if rows state their own types.
    package func kind(of device: ExternalID) -> ValueKind {
        kind == .energy && statedCounters.contains(device) ? .counter : kind
    }

    /// The meaning that the values of all devices have; ``kind`` if they differ.
    package var commonKind: ValueKind {
        statedCounters.count == series.count ? statedCounters.first.map(kind(of:)) ?? kind : kind
    }

    /// The rows that have a value or a problem.
    package var rowCount: Int { series.rows + problemRows }

    // MARK: Forms

    /// What the whole column says of dates and decimal marks that some of its rows leave open.
    mutating func findForms(_ options: ReadOptions) throws(IntakeError) {
        var marks: Set<DecimalMark> = []
        var dates = DateSurvey()
        var openNumber: String?
        var rows = 0
        let numbers = columns.energies.map(\.column) + columns.otherNumbers
        try forEachRecord { record in
            rows += 1
            for column in numbers {
                let text = EnergyCell(reader.text(column, record)).number
                guard text.utf8.contains(where: { $0 == 0x2C || $0 == 0x2E }),
                    let form = NumberForm(Array(text.utf8.drop { $0 == 0x2D || $0 == 0x2B }))
                else { continue }
                if let mark = form.mark { marks.insert(mark) } else { openNumber = text }
            }
            for time in [columns.start, columns.end].compactMap(\.self) {
                dates.add(reader.date(time, record))
            }
            // An ordinary file leaves nothing open, which shows at once.
            return rows < 2_000 || (openNumber != nil && marks.isEmpty) || dates.isOpen
        }
        if options.decimalMark == nil, let openNumber, marks.isEmpty,
            (try? DecimalText(openNumber, reader.decimal)) == nil
        {
            throw .ask(
                Phrase(
                    "“{text}” is ambiguous: specify the decimal mark.",
                    ["text": openNumber.cell]),
                remedy: .set(.decimal, to: "comma", "point"))
        }
        reader.order = try dates.order(unless: reader.order)
        // The rows that were not seen may need what these have shown.
        if rows >= 2_000, reader.order == nil { reader.order = dates.shownOrder }
        guard options.decimalMark == nil, let mark = marks.first, marks.count == 1 else { return }
        let mayBeNeeded: Bool = rows >= 2_000 && (reader.decimal == .open || mark == .comma)
        if openNumber != nil || mayBeNeeded { reader.decimal = .known(mark) }
    }

    /// Who writes “1 to 30 November” means all of the last day; most programs write the day after.
    private mutating func findEnds() throws(IntakeError) {
        guard !columns.isOwn, let begin = columns.start, let finish = columns.end,
            begin.clock == nil, finish.clock == nil
        else { return }
        var areWhole: Set<Bool> = []
        var rows = 0
        try forEachRecord { record in
            rows += 1
            let times = [begin, finish].compactMap {
                try? WrittenTime(reader.date($0, record), order: reader.order)
            }.filter { $0.isDay && $0.wallSeconds >= 0 }
            guard times.count == 2 else { return rows < 2_000 }
            let days: [Int] = (times + [times[1].later(by: 86_400)]).map(\.day.day)
            if times[0].wallSeconds == times[1].wallSeconds { areWhole.insert(true) }
            if days[0] == 1, days[1] == 1 { areWhole.insert(false) }
            if days[0] == 1, days[2] == 1 { areWhole.insert(true) }
            return rows < 2_000
        }
        reader.hasWholeEnds = areWhole == [true]
    }

    /// Some meters write generation as negative consumption. Much of both signs is a net figure.
    private mutating func findSign() throws(IntakeError) {
        guard !columns.isOwn else { return }
        var (positive, negative, negativeRows, rows) = (0.0, 0.0, 0, 0)
        try forEachRecord { record in
            guard reader.isChosen(record), !reader.isRemark(record) else { return true }
            rows += 1
            for energy in columns.energies {
                let text = EnergyCell(reader.text(energy.column, record)).number
                    .withPlainDigits
                let digits = text.drop { $0 == "-" }
                let size = try? EnergyUnit.wattHour.energy(String(digits), reader.decimal)
                guard let size, size.rawValue > 0 else { continue }
                if digits.count == text.count {
                    positive += Double(size.rawValue)
                } else {
                    (negative, negativeRows) = (negative + Double(size.rawValue), negativeRows + 1)
                }
            }
            return rows < 2_000
        }
        guard negativeRows >= 3, negative * 5 > positive else { return }
        guard columns.isNamedGeneration, positive * 20 < negative else {
            // The user's own choice stands; its negative rows are refused one by one.
            guard columns.needsEvidence else { return }
            throw .question(.netEnergy(column: energyColumns.first ?? ""))
        }
        reader.isNegated = true
    }

    /// Adds up rows of one window, if the row filter names several texts of a column.
    mutating func addRows() throws(IntakeError) {
        guard columns.conditions.contains(where: { $0.texts.count > 1 }) else { return }
        var rows = AddedRows(reader)
        try forEachRecord { record in
            rows.add(record)
            return rows.count <= ReadRows.sortedLimit
        }
        guard rows.count <= ReadRows.sortedLimit else {
            throw table.unsuitable(Phrase("This file has over a million rows to add up: split it."))
        }
        (reader.prepared, addedLines) = rows.result()
    }

    /// Calls `body` for each record below the header until it gives false.
    func forEachRecord(_ body: TableFile.RecordVisitor) throws(IntakeError) {
        guard let sortedRecords else {
            return try table.forEachRecord(below: columns.headerLine, body)
        }
        for record in sortedRecords where try !body(record) { return }
    }

    // MARK: Values

    mutating func survey() throws(IntakeError) {
        series = FileSeries()
        blankRows = 0
        skippedRows = 0
        problemRows = 0
        firstProblem = nil
        statedCounters = []
        usage = Usage()
        var meters: Set<String> = []
        let isChecked = reader.options.deviceExternalID != nil && !columns.isOwn
        var repeats = RepeatedTimes()
        let hasUTCColumn: Bool = columns.startsInUTC
        var texts = columns.needsEvidence ? TextEvidence(columns) : nil
        try forEachRecord { record in
            texts?.add(record, reader)
            do throws(RowProblem) {
                for outcome in try reader.read(record) {
                    switch outcome {
                    case .blank(let value):
                        blankRows += 1
                        if let value, value.end == nil { series.add(value, line: nil) }
                    case .skipped: skippedRows += 1
                    case .value(let value):
                        if isChecked, let column = columns.device, meters.count < 5 {
                            meters.insert(reader.text(column, record))
                        }
                        if !columns.isOwn { repeats.add(value, record) }
                        if value.kind == .aggregate { statedCounters.insert(value.device) }
                        usage.add(value, isUTC: hasUTCColumn)
                        series.add(value, line: record.line)
                    }
                }
            } catch {
                problemRows += 1
                firstProblem = firstProblem ?? error
            }
            return true
        }
        series.finish()
        guard meters.count < 2 else {
            let name = columns.name(columns.device) ?? "device"
            throw .question(.worded(ReadQuestion.devices(name, meters.sorted())))
        }
        if let question = repeats.question(columns) {
            guard columns.isConsumption else { throw .question(question) }
            if case .severalSeries = question { repeatedSeries = question }
        }
        if let question = texts?.question { throw .question(question) }
    }

    /// Leaves out the sums of counters that lack a part.
    mutating func surveyCounterParts() throws(IntakeError) {
        guard kind != .energy, columns.isSum || !addedLines.isEmpty else { return }
        reader.needsAllParts = true
        try survey()
    }

    /// The values can refute what the names suggest.
    private func checkEvidence() throws(IntakeError) {
        guard columns.needsEvidence else { return }
        if let device = series.all.compactMap({ $1.hasNoNight(kind) ? $0 : nil }).min() {
            throw .question(.energyAtNight(column: energyColumns.first ?? "", device: device))
        }
        if let doubt = columns.doubt { throw .question(doubt) }
    }

    mutating func findLengths(_ options: ReadOptions) throws(IntakeError) {
        try refuseDailyMeans()
        guard !columns.hasWindows else { return }
        let hasPower = columns.hasPower
        var counts: [Step: Int] = [:]
        for (id, survey) in series.all {
            if let step = options.recordedSteps[id] {
                lengths.append(.even(step))
                counts[step, default: 0] += survey.rows
                continue
            }
            lengths.append(survey.spacing.lengths(isStrict: hasPower))
            if let step = survey.spacing.common { counts[step, default: 0] += survey.rows }
        }
        commonStep = counts.min { ($1.value, $0.key.seconds) < ($0.value, $1.key.seconds) }?.key
        guard kind == .energy else {
            guard isSorted, series.rows > ReadRows.sortedLimit else { return }
            throw .ask(
                Phrase("A counter with this many rows must start with the oldest. Sort the file."))
        }
        guard reader.closedPeriod == nil else { return }
        if let interval = options.intervalSeconds {
            let shortest: Int? = series.values.lazy.compactMap(\.spacing.shortest?.seconds).min()
            guard let shortest, shortest < Int(interval) else { return }
            throw .ask(
                Phrase(
                    "The rows are {found} s apart, not {specified} s.",
                    ["found": shortest, "specified": interval]),
                remedy: .set(.interval, to: String(shortest)))
        }
        if series.values.contains(where: \.spacing.isIrregular) {
            let line = columns.headerLine + 1
            let problem: RowProblem = .init(line: line, message: ValueProblem.unevenPower.message)
            if hasPower { throw .row(problem, in: table) }
            throw .ask(
                Phrase(
                    """
                    The rows are not evenly spaced. Specify the seconds that each one covers, or \
                    that the values are a counter.
                    """),
                remedy: .choose([ReadAnswer(.interval, "900"), ReadAnswer(.kind, "aggregate")]))
        }
        guard commonStep == nil else { return }
        let open = series.all.compactMap { id, survey in
            survey.hasClock && options.usualSeconds[id] == nil ? id : nil
        }
        guard open.isEmpty else { throw .openLength(open.sorted()) }
        // Where all are alike, the summary can say it.
        let usual: Set<UInt64> = Set(options.usualSeconds.values)
        if usual.count == 1 { commonStep = usual.first.map { .seconds(Int($0)) } }
    }
}
