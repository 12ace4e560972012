package import Primitives

/// Settles whether the only time of a row starts or closes its period.
extension ReadFile {
    /// Whether a part of the rows, such as the refused ones, would be read in another way.
    package var needsAllRows: Bool {
        isDerived || ![.energy, .counter].contains(kind) || hasVaryingPeriods
    }

    /// The first and the last moment that a device's rows cover, on the clock of the file.
    package func covered(_ device: ExternalID, _ survey: SeriesSurvey) -> ClosedRange<Timestamp>? {
        let isEnd: Bool = reader.options.timestampMeans == .end
        guard let stated = survey.covered, stated == survey.period, !columns.hasWindows,
            ![.counter, .counterOfDay].contains(kind(of: device)),
            let edge = isEnd ? survey.edges.earliest : survey.edges.latest
        else { return survey.covered }
        let step: Step = step(of: device, at: edge, isEnd: isEnd)
        let length: Int = abs(step.shift(edge.wallSeconds, isBack: isEnd) - edge.wallSeconds)
        let first: Int = isEnd ? survey.first - length : survey.first
        let last: Int = max(first, (isEnd ? survey.last : survey.last + length) - 1)
        let ends: [Timestamp] = [first, last].map { min(Timestamp(UInt64(clamping: $0)), .maximum) }
        return ends[0]...ends[1]
    }

    /// `kWh/day` is energy only in rows of one day.
    func refuseDailyMeans() throws(IntakeError) {
        guard !columns.isOwn, let name = energyColumns.first(where: { ColumnName([$0]).isPerDay }),
            series.values.contains(where: { $0.rowSeconds.map { $0 > 90_000 } == true })
        else { return }
        throw .otherUnit("kWh/d", column: name)
    }

    /// The length of a row's window.
    func step(of device: ExternalID, at time: WrittenTime, isEnd: Bool) -> Step {
        if let period = reader.closedPeriod { return period }
        if let interval = reader.options.intervalSeconds { return .seconds(Int(interval)) }
        if time.precision == .month { return .months(1) }
        let usual = reader.options.usualSeconds[device].map { Step.seconds(Int($0)) }
        let own: Spacing.Lengths? = lengths(of: device)
        // Distances between midnights were measured on the wall clock.
        let isDaily = time.isMidnight && own?.common.seconds ?? 0 >= SeriesShape.longRow
        let place = isDaily ? time.wallSeconds : time.axis
        return own?.step(at: place, isEnd: isEnd) ?? usual ?? commonStep ?? .day
    }

    func lengths(of device: ExternalID) -> Spacing.Lengths? {
        lengths.isEmpty ? nil : series.position(of: device).flatMap { lengths[$0] }
    }

    /// Whether no single number of seconds gives the periods.
    var hasVaryingPeriods: Bool {
        reader.closedPeriod != nil || lengths.contains { $0?.isEven == false }
    }

    mutating func findHourNumbers() throws(IntakeError) {
        guard let time = columns.start, time.isNumbered, let place = time.clock else { return }
        let numbers: HourNumbers = try HourNumbers(place, dates: time.column, in: self)
        reader.hourNumbers = numbers
        if reader.options.timestampMeans == nil {
            reader.options.timestampMeans = numbers.isEnd ? .end : .start
        }
    }

    /// The distances between rows show their lengths only in order of time.
    mutating func sortDayColumns() throws(IntakeError) {
        guard table.hasPeriodColumns, columns.start?.clock != nil else { return }
        var rows: [(time: Int, record: TableRecord)] = []
        try forEachRecord { record in
            rows.append((reader.time(of: record) ?? .max, record))
            return rows.count <= ReadRows.sortedLimit
        }
        try table.check(rows: rows.count, limit: ReadRows.sortedLimit)
        sortedRecords = rows.sorted { $0.time < $1.time }.map(\.record)
    }

    /// - Throws: a question about dates like those of bills, which can be either.
    mutating func findClosingTimes() throws(IntakeError) {
        let stated: ReadOptions.TimestampMeaning? = reader.options.timestampMeans
        guard !columns.hasWindows, [.energy, .counterOfYear].contains(kind), stated != .start,
            let longest = series.values.max(by: { $0.rows < $1.rows })
        else { return }
        if let period = closedPeriod(longest) {
            reader.closedPeriod = period
            reader.options.timestampMeans = nil
            reader.prepared = nil
            try addRows()
            return try survey()
        }
        guard stated == nil, !columns.isOwn else { return }
        if columns.isNamedStart {
            // Times from 00:15 to midnight contradict the header, unless a zone explains them.
            guard columns.isConsumption, startsOneStepLate(longest), longest.edges.lastClock == 0,
                !longest.edges.hasOffsets, columns.utcTimes.isEmpty
            else { return }
            throw .question(.startOrEnd(column: timeName.text))
        }
        if columns.isNamedEnd || columns.isConsumption && startsOneStepLate(longest) {
            reader.options.timestampMeans = .end
        } else if reader.options.intervalSeconds == nil, mayClosePeriods(longest) {
            throw .question(.startOrEnd(column: timeName.text))
        }
    }

    /// No earlier bill shows when a site's first one starts, but a column of days may.
    func lengthOfFirstBill(_ value: RowReader.Value, _ record: TableRecord, usual: Step) -> Step? {
        guard columns.isConsumption, usual.seconds >= Spacing.shortestBill,
            !lengths.isEmpty, let position = series.position(of: value.device),
            value.start?.wallSeconds == lengths[position]?.firstTime
        else { return nil }
        let words: Set<String> = [
            "days", "of", "in", "no", "number", "bill", "billed", "billing", "service", "svc",
            "period",
        ]
        let place: Int? = columns.names.map { ColumnName([$0]).words }.firstIndex {
            $0.contains("days") && $0.isSubset(of: words)
        }
        guard let days = Int(record.text(place)), (1...366).contains(days) else { return nil }
        return .seconds(days * Step.day.seconds)
    }

    private var timeName: ColumnName {
        ColumnName([columns.name(columns.start?.column)].compactMap(\.self))
    }

    /// Bills are dated after their period, and so is a day's energy that is noted in the evening.
    private func mayClosePeriods(_ survey: SeriesSurvey) -> Bool {
        if survey.spacing.isLikeBills { return !survey.edges.areMonthStarts || timeName.isBillDate }
        // A load profile that stops at midnight may have lost only its first rows.
        if columns.isConsumption, let step = survey.spacing.common, step.seconds < 3_600 {
            return survey.edges.lastClock == 0 && survey.edges.firstClock > 0
                && !survey.edges.hasOffsets
        }
        return survey.spacing.common == .day && !survey.edges.hasOffsets && columns.utcTimes.isEmpty
            && survey.edges.earliestClock >= 16 * 3_600
    }

    /// The length of periods that are dated by their last day: months, or "Week ending".
    private func closedPeriod(_ longest: SeriesSurvey) -> Step? {
        var step: Step? = longest.spacing.shortest
        if let months = longest.spacing.shortestMonths { step = months }
        if step == nil, timeName.has(CalendarColumns.months) { step = .months(1) }
        // A utility dates a day by its last reading, which comes early on a few days.
        let hasLateDays: Bool =
            columns.isConsumption && longest.spacing.common == .day
            && longest.edges.dayEnds * 5 >= longest.rows * 4
        if hasLateDays { step = .day }
        if let seconds = reader.options.intervalSeconds { step = .seconds(Int(seconds)) }
        guard let step else { return nil }
        let month: Int = Step.months(1).seconds
        guard step.seconds < Spacing.shortestBill else {
            guard longest.edges.monthEnds >= min(2, longest.rows),
                series.values.allSatisfy(\.edges.areMonthEnds)
            else { return nil }
            let months: Int = (step.seconds + month / 2) / month
            let areComplete: Bool = series.values.allSatisfy { $0.edges.monthEnds == $0.rows }
            return months == 1 || areComplete ? .months(months) : nil
        }
        let areDayEnds: Bool = hasLateDays || longest.edges.earliestClock >= TimeEdges.lastMinute
        if areDayEnds, step.seconds.isMultiple(of: Step.day.seconds),
            reader.options.timestampMeans == nil, !columns.isOwn
        {
            return step
        }
        let isLastDay: Bool =
            columns.isNamedEnd && longest.edges.areDates && !longest.spacing.isLikeBills
        return isLastDay && reader.options.timestampMeans == nil ? step : nil
    }

    /// Load profiles run from 00:15 to midnight, or from 00:14 to 23:59.
    private func startsOneStepLate(_ survey: SeriesSurvey) -> Bool {
        guard let step = survey.spacing.lengths()?.step(at: survey.first, isEnd: false).seconds,
            step <= 3_600
        else { return false }
        if step >= 900, [step - 60, step - 1].contains(survey.edges.firstClock) {
            return survey.edges.lastClock >= TimeEdges.lastMinute
        }
        return survey.edges.firstClock == step
            && (survey.edges.lastClock == 0 || step < 3_600 || columns.hasPower)
    }
}

/// Where a device's times lie in their days and months, on the file's clock.
struct TimeEdges: Sendable {
    /// 23:59, in seconds since midnight.
    static let lastMinute: Int = 86_340

    private(set) var dayEnds: Int = 0
    private(set) var areDates: Bool = true
    private(set) var areMonthStarts: Bool = true
    private(set) var monthEnds: Int = 0
    /// The earliest time that does not end a month.
    private var firstOther: Int = .max
    private(set) var hasOffsets: Bool = false
    private(set) var earliestClock: Int = .max
    private(set) var earliest: WrittenTime?
    private(set) var latest: WrittenTime?

    private var first: Int { earliest?.wallSeconds ?? .max }
    private var last: Int { latest?.wallSeconds ?? 0 }

    /// The latest row may be of a month that is not over.
    var areMonthEnds: Bool { firstOther >= last }
    var firstClock: Int { first % Step.day.seconds }
    var lastClock: Int { last % Step.day.seconds }

    mutating func add(_ time: WrittenTime) {
        if time.wallSeconds < first { earliest = time }
        if time.wallSeconds >= last { latest = time }
        let clock: Int = time.wallSeconds % Step.day.seconds
        earliestClock = min(earliestClock, clock)
        if clock >= Self.lastMinute { dayEnds += 1 }
        hasOffsets = hasOffsets || time.offset != nil
        areDates = areDates && time.isDay
        guard areMonthStarts || areMonthEnds else { return }
        let day: CivilDay = time.day
        let isLastDay: Bool = day.day == CivilDay.days(inMonth: day.month, of: day.year)
        // East of Greenwich, a month starts in the evening of UTC.
        let isEvening: Bool = time.offset == 0 && clock >= 36_000 && clock.isMultiple(of: 900)
        areMonthStarts = areMonthStarts && (day.day == 1 || isLastDay && isEvening)
        if isLastDay, clock == 0 || clock >= Self.lastMinute {
            monthEnds += 1
        } else {
            firstOther = min(firstOther, time.wallSeconds)
        }
    }
}
