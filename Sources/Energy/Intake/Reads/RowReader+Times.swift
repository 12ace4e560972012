import Primitives

/// Reads the times of a row.
extension RowReader {
    /// The times of one value, on the clock of the file.
    struct Times {
        var start: WrittenTime?
        var end: WrittenTime?
        /// Whether the row has no columns for the hour that autumn repeats.
        var lacksRepeatedHour: Bool = false
    }

    func times(of record: TableRecord, in zone: Zone) throws(RowProblem) -> Times {
        var times: Times = Times(
            start: try time(columns.start, record), end: try time(columns.end, record))
        if let from = times.start, var until = times.end, hasClockAsEnd(record) {
            // Utilities name the last minute: 00:00 to 00:59.
            if until.wallSeconds % 900 == 840 { until.wallSeconds += 60 }
            // 23:00 to 00:00 ends on the next day, but 02:45 to 02:00 when the clocks go back.
            let back: Int = from.wallSeconds - until.wallSeconds
            if back >= 0, back > 3_600 || zone.moments(at: until.wallSeconds).count < 2 {
                until.wallSeconds += 86_400
            }
            times.end = until
        }
        if hasWholeEnds == true, let last = times.end, last.isDay {
            times.end?.wallSeconds =
                columns.isConsumption ? last.wallSecondsAfter : last.wallSeconds + 86_400
        }
        if let closedPeriod, let last = times.start {
            var next: Int = (last.dayNumber + 1) * Step.day.seconds
            let day: CivilDay = last.day
            let rest: Int = CivilDay.days(inMonth: day.month, of: day.year) - day.day
            if case .months = closedPeriod, rest > 0 {
                times.end = last.at(clock: Step.day.seconds)
                next += rest * Step.day.seconds
            }
            times.start?.wallSeconds = closedPeriod.shift(next, isBack: true)
        }
        return times
    }

    /// The times of each column of a row that has a whole day. Unused last columns are left out.
    func slots(of record: TableRecord, on day: WrittenTime, in zone: Zone) -> [Times] {
        let slots: [Range<Int>] = columns.energies.compactMap(\.slot)
        let length: Int = day.offset == nil ? zone.seconds(of: day) : Step.day.seconds
        func isUnused(_ energy: ReadColumns.Energy) -> Bool {
            let text: String = text(energy.column, record)
            return text.isNoValue || text.allSatisfy("0.,".contains)
        }
        let count: Int = length / slots[0].count
        let fitsDay: Bool = columns.energies.dropFirst(count).allSatisfy(isUnused)
        let hasRepeats: Bool = Set(slots).count < slots.count
        // In spring either the skipped hour's columns are unused, or else the last ones.
        let hasHole: Bool =
            length < Step.day.seconds
            && zip(columns.energies, slots).allSatisfy {
                isUnused($0) || !zone.moments(at: day.wallSeconds + $1.lowerBound).isEmpty
            }
        let isElapsed: Bool =
            length != Step.day.seconds && fitsDay && slots.count >= count && !hasRepeats
            && !text(columns.energies[max(0, count - 1)].column, record).isNoValue
            && (!hasHole || text(columns.energies[slots.count - 1].column, record).isNoValue)
        guard !isElapsed else {
            return slots.prefix(count).map {
                Times(
                    start: zone.time($0.lowerBound, into: day),
                    end: zone.time($0.upperBound, into: day))
            }
        }
        let spare: Int = zip(columns.energies, slots).reversed()
            .prefix { $1.lowerBound >= Step.day.seconds && isUnused($0) }.count
        return slots.dropLast(spare).map {
            Times(
                start: day.later(by: $0.lowerBound), end: day.later(by: $0.upperBound),
                lacksRepeatedHour: length > Step.day.seconds && !hasRepeats)
        }
    }

    /// Nil where the row leaves it out.
    func time(_ time: ReadColumns.Time?, _ record: TableRecord) throws(RowProblem) -> WrittenTime? {
        guard let time else { return nil }
        let cell: String = text(time.column, record)
        guard !cell.isEmpty else { return nil }
        let zone: Zone = time.isNumbered ? try zone(of: record) : .utc
        do throws(ValueProblem) {
            guard let place = time.clock else {
                return try WrittenTime(half(time.half, of: cell), order: order)
            }
            let clock: String = half(time.half, of: text(place, record))
            if time.isNumbered, let hourNumbers {
                return try hourNumbers.time(
                    clock, on: WrittenTime(cell, order: order), date: record.text(time.column),
                    in: zone)
            }
            // Spreadsheets write a date with its midnight.
            guard cell.utf8.contains(UInt8(ascii: ":")), let seconds = Clock(clock)?.seconds else {
                return try WrittenTime(Self.joinable(cell) + " " + clock, order: order)
            }
            return try WrittenTime(cell, order: order).at(clock: seconds)
        } catch {
            throw problem(time.column, line: record.line, error)
        }
    }

    /// The text of a time without a clock that has its own column.
    func date(_ time: ReadColumns.Time, _ record: TableRecord) -> String {
        half(time.clock == nil ? time.half : nil, of: text(time.column, record))
    }

    /// When a row is of, on the clock of the file.
    func time(of record: TableRecord) -> Int? {
        let hasEnd: Bool = !record.text(columns.end?.column).isEmpty
        return (try? time(hasEnd ? columns.end : columns.start, record))?.axis
    }

    /// `20260113` and `2026/01/13 (Tue)` are dates only as long as no clock follows.
    private static func joinable(_ date: String) -> String {
        if date.utf8.count == 8, date.utf8.allSatisfy(DecimalText.isDigit) {
            return "\(date.prefix(4))-\(date.dropFirst(4).prefix(2))-\(date.suffix(2))"
        }
        return date.hasSuffix(")") ? String(date.prefix { $0 != "(" }) : date
    }

    private func half(_ half: ReadColumns.Time.Half?, of text: String) -> String {
        guard let half, let period = PeriodText(text) else { return text }
        return half == .start ? period.start : period.fullEnd
    }

    private func hasClockAsEnd(_ record: TableRecord) -> Bool {
        guard let end = columns.end else { return false }
        return end.clock != nil
            || end.half != nil && PeriodText(text(end.column, record))?.endsWithClock == true
    }
}
