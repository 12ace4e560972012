/// Rows that start with a time of day, below a line that has only their date.
struct DaySections: TableShape {
    private let isNewestFirst: Bool
    /// Whether 00:00 stands next to the evening's rows, and so means 24:00.
    private let endsAtMidnight: Bool
    /// The seconds between rows, if they have only power and a fixed step.
    private var powerStep: Int?
    private var date: String?
    private var previous: Int?
    /// Power at a time such as 10:43:02, which adds nothing to the mean from 10:30 to 11:00.
    private var sample: TableRecord?

    /// Nil for any other table.
    init?(_ head: [TableRecord]) {
        guard let first = head.prefix(30).firstIndex(where: { Self.clock(of: $0) != nil }),
            head[..<first].suffix(2).contains(where: Self.isDate),
            !head[first].fields.dropFirst().contains(where: TableHead.isWrittenTime)
        else { return nil }
        let clocks: [Int?] = head[first...].map(Self.clock)
        var steps: [(from: Int, to: Int)] = []
        for case (let from?, let to?) in zip(clocks, clocks.dropFirst()) where from != to {
            steps.append((from, to))
        }
        let isFalling: Bool = steps.count { $0.to < $0.from } * 2 > steps.count
        isNewestFirst = isFalling
        endsAtMidnight = steps.contains { (isFalling ? $0.from : $0.to) == 0 }
        let name: ColumnName = ColumnName(head[..<first].flatMap(\.fields))
        guard name.unit == nil, name.convertedUnit?.isPower == true else { return }
        powerStep = [300, 600, 900, 1_800, 3_600].first { seconds in
            steps.count { abs($0.to - $0.from) == seconds } * 5 > steps.count * 4
        }
    }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        if Self.isDate(record) {
            date = record.text(0)
            previous = nil
            return releaseSample(isExtra: false)
        }
        var time: String = record.text(0)
        guard var clock = Self.clock(of: record) else {
            // The rows below a mistyped date are not of the day before.
            if time.contains(where: \.isNumber) { date = nil }
            return [record]
        }
        if let date, let dueClock, sample == nil, !clock.isMultiple(of: 60) {
            let isDayComplete: Bool = abs(dueClock - firstClock) == Step.day.seconds
            if isDayComplete { return [record.replacingTime(with: "")] }
            sample = record.replacingTime(with: "\(date) \(time)")
            return []
        }
        if clock == 0, isAtEndOfDay {
            clock = Step.day.seconds
            time = "24:00"
        }
        // Clocks go back by an hour in autumn. After a longer jump, the day is unknown.
        if let previous, (isNewestFirst ? clock - previous : previous - clock) > 3_600 {
            date = nil
        }
        let held: [TableRecord] = releaseSample(isExtra: clock == dueClock)
        previous = clock
        guard let date else {
            throw record.problem(WrittenTime.malformed(record.text(0)).message)
        }
        return held + [record.replacingTime(with: "\(date) \(time)")]
    }

    /// An export of the running day ends with a sample from the moment at which it was made.
    mutating func finish() -> [TableRecord] { releaseSample(isExtra: true) }

    /// A sample is extra if no regular row is missing. Without its time, it counts as left out.
    private mutating func releaseSample(isExtra: Bool) -> [TableRecord] {
        guard let held = sample else { return [] }
        sample = nil
        return [isExtra ? held.replacingTime(with: "") : held]
    }

    /// The time of the next regular row of power.
    private var dueClock: Int? {
        guard let powerStep else { return nil }
        guard let previous else { return firstClock }
        guard previous.isMultiple(of: powerStep) else { return nil }
        return isNewestFirst ? previous - powerStep : previous + powerStep
    }

    private var firstClock: Int {
        guard let powerStep else { return 0 }
        let earliest: Int = endsAtMidnight ? powerStep : 0
        return isNewestFirst ? earliest + Step.day.seconds - powerStep : earliest
    }

    private var isAtEndOfDay: Bool {
        guard endsAtMidnight else { return false }
        guard let previous else { return isNewestFirst }
        return isNewestFirst ? previous == Step.day.seconds : previous > 0
    }

    private static func isDate(_ record: TableRecord) -> Bool {
        record.isTitle && !record.text(0).contains(":") && TableHead.isWrittenTime(record.text(0))
    }

    private static func clock(of record: TableRecord) -> Int? {
        guard let clock = Clock(record.text(0)), clock.offset == nil else { return nil }
        return clock.seconds
    }
}

extension TableRecord {
    fileprivate func replacingTime(with text: String) -> TableRecord {
        TableRecord(line: line, fields: [text] + fields.dropFirst())
    }
}
