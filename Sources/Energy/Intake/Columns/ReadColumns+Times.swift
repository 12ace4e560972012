import Localization

/// Finds the columns that give each row its time or its period.
extension ReadColumns {
    mutating func findTimes(_ head: TableHead, _ options: ReadOptions) throws(IntakeError) {
        let columns: [TableHead.Column] = head.columns
        let free: [Int] = columns.indices.filter {
            [nil, .start, .end, .clock].contains(options.roles[$0])
        }
        var times: [Int] = try ofChosenTable(Self.times(in: head, among: free), head, options)
        // A column with one time in all rows is when the file was made, or the span that it covers.
        let changing: [Int] = times.filter { columns[$0].texts.count > 1 }
        let hasStamps: Bool = changing.map { columns[$0] }.contains {
            $0.hasTimeOfDay && !$0.name.has(ColumnName.start.union(ColumnName.end))
                && !$0.name.has(["created", "updated", "received", "sync"])
        }
        if hasStamps {
            times = changing
        }
        guard let first = changing.isEmpty ? times.first : changing.first else {
            throw options.roles.isEmpty ? .unknownLayout(found: names) : .question(.timeMissing)
        }
        // In a row that stands for a day, a time of day is that of the peak or of the sunrise.
        let clocks: [Int] = free.filter { place in
            columns[place].isMostly(columns[place].clocks) && !columns[first].hasTimeOfDay
                && (columns[first].repeats > 0 || !columns[place].name.has(ColumnName.event))
        }
        let begins: Int? = times.first { columns[$0].name.has(ColumnName.start) }
        let ends: Int? = times.first { columns[$0].name.has(ColumnName.end) && $0 != begins }
        let others: [Int] = times.filter { !columns[$0].name.has(ColumnName.end) }
        if columns[first].isPeriod {
            start = Time(column: first, half: .start)
            end = Time(column: first, half: .end)
        } else if let ends, let begins = begins ?? others.first {
            let ordered: [Int] = begins < ends ? clocks : clocks.reversed()
            start = Time(column: begins, clock: clocks.count == 2 ? ordered[0] : nil)
            end = Time(column: ends, clock: clocks.count == 2 ? ordered[1] : nil)
        } else if let both = columns.firstIndex(where: { $0.times == 0 && $0.isPeriod }) {
            start = Time(column: first, clock: both, half: .start)
            end = Time(column: first, clock: both, half: .end)
        } else if clocks.count >= 2 {
            let ends: Int = clocks.first { columns[$0].name.has(ColumnName.end) } ?? clocks[1]
            start = Time(column: first, clock: clocks.first { $0 != ends })
            end = Time(column: first, clock: ends)
        } else {
            findSingleTime(Time(column: first, clock: clocks.first), head, free: free)
        }
        let headers: [String] = [start?.column, start?.clock].compactMap(name)
        let stated: [Zone] = headers.compactMap { Zone(in: $0, mayBeOffset: true) }
        let titled: [Zone] = head.titles.map(\.name).compactMap {
            Zone(in: $0.text, mayBeOffset: $0.has(ColumnName.zone))
        }
        namedZone = Set(titled).count == 1 && stated.isEmpty ? titled.first : stated.first
        let utc: [Int] = times.filter { columns[$0].name.has(["utc"]) }
        utcTimes = Set(utc.filter { !columns[$0].name.folded.contains(/utc ?[+−-] ?0?[1-9]/) })
    }

    /// Of tables side by side, which repeat their headers, the one with the user's column counts.
    private func ofChosenTable(_ times: [Int], _ head: TableHead, _ options: ReadOptions)
        throws(IntakeError) -> [Int]
    {
        let starts: [Int] = times.filter {
            !times.contains($0 - 1) && !names[$0].isEmpty
                && head.columns[$0].name.terms.suffix(2)
                    == head.columns[times[0]].name.terms.suffix(2)
        }
        guard starts.count > 1 else { return times }
        let chosen: [Int] = try columns(named: options.columns) + options.columns(as: .generation)
        let tables: [Int] = chosen.compactMap { place in starts.last { $0 < place } }
        guard let own = tables.first else { return times }
        guard head.rows.allSatisfy({ Set(tables.map($0.text)).count == 1 }) else {
            throw .ask(
                Phrase("These columns have different times. Choose one of them."),
                remedy: .set(.column))
        }
        return times.filter { time in starts.last { $0 <= time } == own }
    }

    /// The columns of times, without those that give way to a better one.
    private static func times(in head: TableHead, among free: [Int]) -> [Int] {
        let all: [TableHead.Column] = free.map { head.columns[$0] }.filter { $0.isMostly($0.times) }
        let timeWords: Set<String> = ColumnName.date.union(ColumnName.start).union(ColumnName.end)
            .union(["epoch", "unix", "ts", "datetime", "unixtime"])
        // A meter's number looks like a Unix time.
        var likely: [TableHead.Column] = all.filter {
            !$0.name.has(ColumnName.bookkeeping)
                && ($0.numbers < $0.times || $0.name.has(timeWords))
        }
        if likely.isEmpty { likely = all.filter { $0.numbers < $0.times } }
        if likely.isEmpty { likely = all.filter { !$0.name.has(ColumnName.supplyPoint) } }
        return likely.map(\.place)
    }

    private mutating func findSingleTime(_ time: Time, _ head: TableHead, free: [Int]) {
        var time: Time = time
        let dates: Set<String> = Set(head.rows.map { $0.text(time.column) })
        if time.clock == nil, !head.columns[time.column].hasTimeOfDay,
            dates.count < head.rowCount || head.rows.last?.part != 0
        {
            time.clock = free.first { HourNumbers.isColumn($0, in: head) }
            time.isNumbered = time.clock != nil
        }
        if let clock = time.clock, head.rows.contains(where: { $0.text(clock) == "24:00" }),
            head.rows.allSatisfy({ $0.text(clock).count <= 5 && $0.text(clock).hasSuffix(":00") })
        {
            time.isNumbered = true
        }
        start = time
        let used: [Int] = [time.column, time.clock].compactMap(\.self)
        isNamedStart = used.contains { head.columns[$0].name.has(ColumnName.start) }
        isNamedEnd =
            !isNamedStart
            && used.contains { place in
                head.columns[place].name.marksEnd
                    || head.rows.contains { " \($0.text(place))".contains(" 24:00") }
            }
    }
}
