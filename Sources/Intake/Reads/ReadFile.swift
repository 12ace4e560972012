import Foundation
import Primitives
import Wire

/// A file of reads and what was understood of it: which columns, which forms, what the values are.
///
/// It is read twice: whether `06/01` is June or January, and whether values are counters, often
/// shows only in the whole. What stays open is a question and no guess.
package struct ReadFile: Sendable {
    package let table: TableFile
    private(set) var columns: ReadColumns
    package private(set) var kind = ValueKind.energy
    /// By device, what the file has of it.
    package private(set) var series: [ExternalID: SeriesSurvey] = [:]
    /// Devices with the very values of another one, which most likely are one meter.
    package private(set) var doubles: [ExternalID: ExternalID] = [:]
    /// Rows without a value, and rows that are no reads.
    package private(set) var blankRows = 0
    package private(set) var skippedRows = 0
    /// Rows that cannot be read.
    package private(set) var problemRows = 0
    /// What is wrong with the first one of them.
    package private(set) var firstProblem: RowProblem?
    private(set) var reader: RowReader
    private(set) var lengths: [ExternalID: Spacing.Lengths] = [:]
    private(set) var commonStep: Step?

    /// - Throws: ``IntakeError``; ``IntakeError/open(question:)`` names the option that settles
    ///   what the file leaves open.
    package init(_ table: TableFile, _ options: ReadOptions = ReadOptions()) throws(IntakeError) {
        try options.check()
        self.table = table
        columns = try ReadFile.columns(of: table, options)
        guard
            columns.device != nil || options.deviceExternalID != nil
                || columns.energies.allSatisfy({ $0.device != nil })
        else { throw .noDevice }
        reader = RowReader(
            columns: columns, options: options, order: options.dateOrder,
            decimal: options.decimalMark.map { .known($0) }
                ?? (table.form.isByProgram ? .plain : .open))
        guard
            columns.unit != nil || options.unit != nil
                || columns.energies.allSatisfy({ $0.unit != nil })
        else {
            let name = columns.name(columns.energies.first?.column) ?? "the value"
            throw .open(
                question: "The file does not say the unit of \(name): give --unit kWh or Wh")
        }
        try findForms(options)
        try findEnds()
        try survey(options)
        try findKind(options)
        try findLengths(options)
    }

    /// Payments whose energy was derived. Lines and refused rows stay those of their own file.
    package init(_ payments: PaymentFile) throws(IntakeError) {
        (table, columns, reader) = (payments.table, payments.reader.columns, payments.reader)
        assumedRows = payments.assumedRows
        try survey(reader.options)
        // Lanterns of one size that are paid for alike are many lanterns all the same.
        doubles = [:]
    }

    /// Payments that count for the usual number of days, since they name none.
    package private(set) var assumedRows = 0
    package var isDerived: Bool { reader.derived != nil }

    /// Whether the rows must be put in order first: a counter counts from the one before it, and
    /// portals like to begin with today.
    var isSorted: Bool { kind != .energy && series.values.contains(where: \.isUnordered) }

    // MARK: Columns

    private static func columns(
        of table: TableFile, _ options: ReadOptions
    ) throws(IntakeError) -> ReadColumns {
        var records = try table.records()
        var head: [TableRecord] = []
        var firstProblem: RowProblem?
        while head.count < TableHead.limit, let found = try records.next() {
            for result in found {
                switch result {
                case .success(let record): if !record.isEmpty { head.append(record) }
                case .failure(let problem): firstProblem = firstProblem ?? problem
                }
            }
        }
        if let firstProblem, firstProblem.line < head.first?.line ?? .max {
            throw .brokenHeader(firstProblem)
        }
        guard let first = head.first else { throw .empty }
        // A title may stand above, a second table does not.
        if options.columns.isEmpty, options.only.isEmpty {
            for record in head.prefix(20) {
                if let own = try ReadColumns(own: record) { return own }
            }
        }
        guard let sample = TableHead(Array(head.prefix(TableHead.limit))) else {
            if let number = TableHead.dayNumber(in: head) { throw .dayNumbers(number) }
            throw .unknownLayout(found: first.fields.map(\.trimmed))
        }
        return try ReadColumns(sample, options: options)
    }

    // MARK: Forms

    /// What the whole column says of dates and decimal marks that some of its rows leave open.
    private mutating func findForms(_ options: ReadOptions) throws(IntakeError) {
        var marks: Set<DecimalMark> = []
        var dates = DateSurvey()
        var openNumber: String?
        var rows = 0
        try forEachRecord { record in
            rows += 1
            for energy in columns.energies {
                let text = RowReader.withoutUnit(reader.text(energy.column, record)).0
                guard text.utf8.contains(where: { $0 == 0x2C || $0 == 0x2E }),
                    let form = NumberForm(Array(text.utf8.drop { $0 == 0x2D || $0 == 0x2B }))
                else { continue }
                if let mark = form.mark { marks.insert(mark) } else { openNumber = text }
            }
            for column in [columns.start?.column, columns.end?.column].compactMap(\.self) {
                dates.add(reader.text(column, record))
            }
            // An ordinary file leaves nothing open, which shows at once.
            return rows < 2_000 || (openNumber != nil && marks.isEmpty) || dates.isOpen
        }
        if options.decimalMark == nil, let openNumber {
            if let mark = marks.first, marks.count == 1 {
                reader.decimal = .known(mark)
            } else if marks.isEmpty, (try? DecimalText(openNumber, reader.decimal)) == nil {
                throw .open(
                    question: "“\(openNumber)” is ambiguous: specify the decimal "
                        + "separator, as --decimal comma or --decimal point")
            }
        }
        reader.order = try dates.order(unless: reader.order)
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
                try? WrittenTime(reader.text($0.column, record), order: reader.order)
            }.filter { $0.isDay && $0.wallSeconds >= 0 }
            guard times.count == 2 else { return rows < 2_000 }
            let days = [times[0].wallSeconds, times[1].wallSeconds, times[1].wallSeconds + 86_400]
                .map { CivilDay(Timestamp(UInt64($0))).day }
            if times[0].wallSeconds == times[1].wallSeconds { areWhole.insert(true) }
            if days[0] == 1, days[1] == 1 { areWhole.insert(false) }
            if days[0] == 1, days[2] == 1 { areWhole.insert(true) }
            return rows < 2_000
        }
        reader.hasWholeEnds = areWhole == [true]
    }

    /// Calls `body` for each record below the header until it gives false.
    func forEachRecord(_ body: (TableRecord) -> Bool) throws(IntakeError) {
        var records = try table.records()
        while let found = try records.next() {
            for case .success(let record) in found
            where record.line > columns.headerLine && !record.isEmpty {
                if !body(record) { return }
            }
        }
    }

    // MARK: Values

    private mutating func survey(_ options: ReadOptions) throws(IntakeError) {
        var series: [ExternalID: SeriesSurvey] = [:]
        var (blank, skipped, problems) = (0, 0, 0)
        var meters: Set<String> = []
        var firstProblem: RowProblem?
        let isChecked = options.deviceExternalID != nil && !columns.isOwn
        let reader = reader
        try forEachRecord { record in
            do throws(RowProblem) {
                for outcome in try reader.read(record) {
                    switch outcome {
                    case .blank: blank += 1
                    case .skipped: skipped += 1
                    case .value(let value):
                        if isChecked, let column = columns.device, meters.count < 5 {
                            meters.insert(reader.text(column, record))
                        }
                        if let time = value.start ?? value.end {
                            series[value.device, default: SeriesSurvey()].add(
                                time, value.energy, until: value.start == nil ? nil : value.end)
                        }
                    }
                }
            } catch {
                problems += 1
                firstProblem = firstProblem ?? error
            }
            return true
        }
        self.firstProblem = firstProblem
        (self.series, blankRows, skippedRows, problemRows) = (series, blank, skipped, problems)
        var seen: [SeriesSurvey.Likeness: ExternalID] = [:]
        for (id, survey) in series.sorted(by: { $0.key < $1.key }) {
            guard let likeness = survey.likeness else { continue }
            if let other = seen[likeness] { doubles[id] = other } else { seen[likeness] = id }
        }
        guard meters.count < 2 else {
            let name = columns.name(columns.device) ?? "device"
            let names = meters.sorted()
            throw .open(
                question: "The file has reads of \(names.prefix(4).joined(separator: ", ")), which "
                    + "cannot all be one device: leave --device out, or choose, as --only "
                    + "\"\(name)=\(names[0])\"")
        }
    }

    private mutating func findKind(_ options: ReadOptions) throws(IntakeError) {
        // Rows that say their kind or their window say what they are.
        guard !columns.hasWindows, columns.kind == nil else { return }
        var votes: [ValueKind: Int] = [:]
        var isOpen = false
        let isLifetime = columns.energies.allSatisfy { ColumnName([names($0)]).isLifetime }
        for survey in series.values {
            guard let step = survey.spacing.common else { continue }
            if isLifetime, survey.shape.isSteady, survey.shape.rises > 0 {
                votes[.counter, default: 0] += survey.rows
            } else if let kind = survey.shape.kind(step: step) {
                votes[kind, default: 0] += survey.rows
            } else {
                isOpen = true
            }
        }
        let likely = votes.max { $0.value < $1.value }?.key
        switch options.kind {
        case .aggregate: kind = likely == .counterOfDay ? .counterOfDay : .counter
        case nil:
            guard likely != nil || !isOpen else {
                throw .open(
                    question: "The values only rise: say whether they are a counter, as --kind "
                        + "aggregate, or the energy of each row, as --kind history")
            }
            kind = likely ?? .energy
        default: kind = .energy
        }
    }

    private func names(_ energy: ReadColumns.Energy) -> String {
        columns.names.indices.contains(energy.column) ? columns.names[energy.column] : ""
    }

    private mutating func findLengths(_ options: ReadOptions) throws(IntakeError) {
        guard !columns.hasWindows else { return }
        var counts: [Step: Int] = [:]
        for (device, survey) in series {
            lengths[device] = survey.spacing.lengths()
            if let step = survey.spacing.common { counts[step, default: 0] += survey.rows }
        }
        commonStep = counts.min { ($1.value, $0.key.seconds) < ($0.value, $1.key.seconds) }?.key
        guard kind == .energy else {
            let rows = series.values.reduce(0) { $0 + $1.rows }
            guard isSorted, rows > ReadRows.sortedLimit else { return }
            throw .open(question: "A counter of so many rows must begin with the oldest: sort it")
        }
        if let interval = options.intervalSeconds {
            let shortest = series.values.compactMap(\.spacing.shortest).min {
                $0.seconds < $1.seconds
            }
            guard let shortest, shortest.seconds < Int(interval) else { return }
            throw .open(
                question: "The rows are \(shortest.seconds) s apart, not \(interval) s: leave "
                    + "--interval out, or give --interval \(shortest.seconds)")
        }
        if series.values.contains(where: \.spacing.isIrregular) {
            throw .open(
                question: "The rows are not evenly spaced: give the seconds that each one is "
                    + "for, as --interval 900, or --kind aggregate for a counter")
        }
        guard commonStep == nil else { return }
        let open = series.filter { id, survey in
            survey.hasClock && options.usualSeconds[id] == nil
        }
        guard open.isEmpty else { throw .openLength(open.keys.sorted()) }
        // Where all are alike, the summary can say it.
        if let usual = options.usualSeconds.values.first,
            options.usualSeconds.values.allSatisfy({ $0 == usual })
        {
            commonStep = .seconds(Int(usual))
        }
    }
}

extension ReadFile {
    /// Whether times without an offset are read as UTC.
    package var isUTC: Bool { reader.options.timeZone == .utc }

    /// The names of the columns that have the energy.
    package var energyColumns: [String] {
        columns.energies.map { columns.name($0.column) ?? "" }
    }

    /// How long the window of a row is, where its own cells do not say it.
    package var windowLength: String? {
        guard !columns.hasWindows, let step = settledStep else { return nil }
        return switch step {
        case .months(1): "a month"
        case .months(let months): "\(months) months"
        case .seconds(86_400): "a day"
        case .seconds(3_600): "an hour"
        case .seconds(let seconds) where seconds.isMultiple(of: 86_400): "\(seconds / 86_400) days"
        case .seconds(let seconds) where seconds.isMultiple(of: 60): "\(seconds / 60) minutes"
        case .seconds(let seconds): "\(seconds) s"
        }
    }

    private var settledStep: Step? {
        reader.options.intervalSeconds.map { .seconds(Int($0)) } ?? commonStep ?? .day
    }

    /// Options that make the same of a part of the file as of all of it.
    package var settledOptions: [(name: String, value: String)] {
        let options = reader.options
        var settled: [(name: String, value: String)] = []
        if let device = options.deviceExternalID { settled.append(("--device", device.text)) }
        for name in options.columns { settled.append(("--column", name)) }
        for condition in options.only {
            settled.append(("--only", "\(condition.column)=\(condition.text)"))
        }
        if let unit = options.unit { settled.append(("--unit", unit.symbol)) }
        if let order = reader.order { settled.append(("--dates", order.rawValue)) }
        if case .known(let mark) = reader.decimal { settled.append(("--decimal", mark.rawValue)) }
        if options.timeZone != .utc { settled.append(("--time-zone", options.timeZone.name)) }
        guard !columns.hasWindows else { return settled }
        if options.timestampMeans == .end { settled.append(("--timestamp", "end")) }
        if kind == .energy, case .seconds(let seconds)? = settledStep, seconds != 86_400 {
            settled.append(("--interval", "\(seconds)"))
        }
        if kind != .energy { settled.append(("--kind", "aggregate")) }
        return settled
    }

    /// Some lines of the file as CSV below its header, each with a reason in a column of its own.
    package func text(of reasons: [Int: String]) throws(IntakeError) -> String {
        try table.text(
            of: reasons, header: (columns.headerLine, columns.names.count))
    }
}
