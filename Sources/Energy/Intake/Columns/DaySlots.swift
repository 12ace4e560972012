import OrderedCollections

/// The columns of a table with one row a day and one column for each hour or part of an hour.
struct DaySlots {
    /// A header without its time of day or its number.
    private struct Pattern: Hashable {
        let rest: String
        let isNumbered: Bool
    }

    private struct Heading {
        let place: Int
        /// Seconds from midnight, or the column's number.
        let position: Int
        let isPeriod: Bool
    }

    /// The length of a slot by their count, with and without those for the hour that autumn adds.
    private static let lengths: [Int: Int] = [
        24: 3_600, 25: 3_600, 48: 1_800, 50: 1_800, 96: 900, 100: 900, 288: 300,
    ]

    /// The words that all headers share, such as a unit.
    let name: ColumnName
    let energies: [ReadColumns.Energy]

    /// Each set of columns that are times in even steps (`00:00-01:00`, `[00:30]`) or are numbered
    /// through a day (`kWh_1` to `kWh_48`), and that have numbers.
    static func all(in head: TableHead, _ options: ReadOptions, mayBeNumbered: Bool) -> [DaySlots] {
        guard head.columns.count > 6 else { return [] }
        var groups: OrderedDictionary<Pattern, [Heading]> = [:]
        for (place, column) in head.columns.enumerated() {
            guard let (pattern, heading) = parse(column.name.text, at: place),
                mayBeNumbered || !pattern.isNumbered
            else { continue }
            groups[pattern, default: []].append(heading)
        }
        return groups.compactMap { pattern, written in
            let falls: Int = zip(written, written.dropFirst()).count { $0.position > $1.position }
            let headings: [Heading] = falls * 2 > written.count ? written.reversed() : written
            let name: ColumnName = ColumnName([pattern.rest])
            let windows: [Range<Int>]? =
                pattern.isNumbered ? numbered(headings, name) : timed(headings, name, options)
            guard let windows, headings.contains(where: { head.columns[$0.place].numbers > 0 })
            else { return nil }
            let energies: [ReadColumns.Energy] = zip(headings, windows).map {
                ReadColumns.Energy(
                    column: $0.place, unit: name.unit ?? head.columns[$0.place].unit, slot: $1,
                    label: name.text)
            }
            return DaySlots(name: name, energies: energies)
        }
    }

    var meaning: ColumnMeaning {
        let words: [String] = name.terms.filter { $0.count > 1 && !HourNumbers.words.contains($0) }
        return ColumnName(words).meaning(hasEnergyUnit: name.statesUnit)
    }

    /// The set under the name of its first column.
    func use(_ names: [String]) -> ColumnUse {
        ColumnUse(name: names[energies[0].column], meaning: meaning)
    }

    func includes(any places: [Int]) -> Bool { energies.contains { places.contains($0.column) } }

    private static func parse(_ text: String, at place: Int) -> (Pattern, Heading)? {
        guard text.utf8.count <= 120, let first = text.firstIndex(where: \.isNumber),
            let last = text.lastIndex(where: \.isNumber)
        else { return nil }
        var end: String.Index = text.index(after: last)
        for half in [" am", " pm", "am", "pm", " a.m.", " p.m."]
        where text[end...].lowercased().hasPrefix(half) {
            end = text.index(end, offsetBy: half.count)
        }
        let core: String = String(text[first..<end])
        let rest: String = "\(text[..<first]) \(text[end...])"
        if let number = Int(core), core.count < 4 {
            let heading: Heading = Heading(place: place, position: number, isPeriod: false)
            return (Pattern(rest: rest, isNumbered: true), heading)
        }
        let period: PeriodText? = PeriodText(core)
        var time: String = period?.start ?? core
        if time.count == 4, Int(time) != nil { time = "\(time.prefix(2)):\(time.suffix(2))" }
        guard let seconds = Clock(time)?.seconds else { return nil }
        let heading: Heading = Heading(place: place, position: seconds, isPeriod: period != nil)
        return (Pattern(rest: rest, isNumbered: false), heading)
    }

    /// "Inverter 1" to "Inverter 24" are not hours.
    private static func numbered(_ headings: [Heading], _ name: ColumnName) -> [Range<Int>]? {
        let first: Int = headings[0].position
        let words: [String] = name.terms.filter {
            !HourNumbers.words.contains($0) && ConvertedUnit($0) == nil
                && !Vocabulary.plainConsumption.matches($0) && !Vocabulary.exchange.matches($0)
        }
        guard let step = lengths[headings.count], first <= 1,
            headings.map(\.position) == Array(first..<first + headings.count),
            !name.has(ColumnName.device), !name.isSolar, !name.has(["day", "month"]),
            !ColumnName(words).hasUnknownWords
        else { return nil }
        return headings.indices.map { $0 * step..<($0 + 1) * step }
    }

    private static func timed(
        _ headings: [Heading], _ name: ColumnName, _ options: ReadOptions
    ) -> [Range<Int>]? {
        let day: Int = Step.day.seconds
        var times: [Int] = headings.map(\.position)
        // Midnight is also written as 23:59, and as the "12 pm" that follows 11 pm.
        if [0, day - 60, day - 1].contains(times.last) || times.suffix(2) == [82_800, 43_200] {
            times[times.count - 1] = day
        }
        // The hour that autumn repeats may have its columns twice.
        let distinct: [Int] = OrderedSet(times).elements
        guard distinct.count >= 6 else { return nil }
        let step: Int = distinct[1] - distinct[0]
        guard step > 0, zip(distinct, distinct.dropFirst()).allSatisfy({ $1 - $0 == step }),
            (times.count - distinct.count) * step <= 3_600
        else { return nil }
        // Columns that run up to midnight are named by their ends.
        let isEnd: Bool =
            distinct.last == day || name.marksEnd || options.timestampMeans == .end && times[0] > 0
        let shift: Int = isEnd && !headings[0].isPeriod ? step : 0
        guard times[0] >= shift else { return nil }
        return times.map { $0 - shift..<$0 - shift + step }
    }
}
