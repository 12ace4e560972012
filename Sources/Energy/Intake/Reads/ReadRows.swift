import Localization
import Primitives
import Wire

/// The reads of a file, in batches with memory bounded by a batch and by the number of devices.
package struct ReadRows {
    package typealias Item = Result<ReadRecord, RowProblem>
    private typealias Value = RowReader.Value

    /// Most rows that are put in order, which takes them all into memory.
    static let sortedLimit = 1_000_000

    private let file: ReadFile
    private let batchSize: Int
    private let keepsStaleValues: Bool
    private var records: TableRecords
    private var waiting: ArraySlice<Item> = []
    /// The time of each device's last row, where clocks change.
    private var latest: [ExternalID: Timestamp] = [:]
    /// The last value of counters that start again each month or year.
    private var counters: [ExternalID: (time: Timestamp, value: NanoWattHours)] = [:]
    private var dayCounters: [ExternalID: DayCounter] = [:]
    /// The values of daily counters so far that the next row has taken back.
    private(set) var spikes: Set<RowReader.Key> = []
    private(set) var carriedOver: Set<RowReader.Key> = []
    private var clockChanges = ClockChanges()
    /// The end of each device's last delta, if that had no usable value.
    private var passedOver: [ExternalID: Timestamp] = [:]
    /// The finest written digit so far, as a power of ten of 10⁻⁹ Wh; at most 1 kWh.
    private var lastDigit = 12
    /// Consumption only: the zone of each site's times without an offset. An assumed one prevails.
    private(set) var localZones: [ExternalID: Zone] = [:]
    /// Consumption only: the midnights among each site's times with an offset.
    private(set) var midnights: [ExternalID: Set<Int>] = [:]

    /// Consumption only: the first offset of each written day, by its midnight on the wall clock.
    private(set) var offsets: [ExternalID: [Int: Int]] = [:]
    /// Consumption only: the zone that the file or its user names for times with an offset.
    private(set) var namedZones: [ExternalID: Zone] = [:]

    /// Wh to which the values read so far are rounded: 1, 10, 100 or 1000.
    package var stepWattHours: UInt64 { (9..<max(9, lastDigit)).reduce(1) { step, _ in step * 10 } }

    /// - Parameters:
    ///   - batchSize: most rows and problems in a batch, at least 1.
    ///   - keepsStaleValues: for a caller that knows the plant: see ``ReadRecord/mayBeStale``.
    package init(_ file: ReadFile, batchSize: Int, keepsStaleValues: Bool = false)
        throws(IntakeError)
    {
        precondition(batchSize >= 1, "a batch holds at least one row")
        self.file = file
        self.batchSize = batchSize
        self.keepsStaleValues = keepsStaleValues
        records = try file.table.records()
        if file.isSorted { try sort() }
    }

    private mutating func sort() throws(IntakeError) {
        var rows: [(time: Int, record: TableRecord)] = []
        while let found = try records.next() {
            for result in found {
                guard let record = try? result.get(), let time = file.reader.time(of: record) else {
                    take(result)
                    continue
                }
                rows.append((time, record))
            }
        }
        rows.sort { ($0.time, $0.record.line) < ($1.time, $1.record.line) }
        for row in rows { take(.success(row.record)) }
    }

    /// Bytes of the file that were read so far.
    package var position: UInt64 { records.position }

    /// The next reads and problems, in the file's order; nil after the last.
    package mutating func nextBatch() throws(IntakeError) -> [Item]? {
        while waiting.count < batchSize, let found = try records.next() {
            for result in found { take(result) }
        }
        defer { waiting = waiting.dropFirst(batchSize) }
        return waiting.isEmpty ? nil : Array(waiting.prefix(batchSize))
    }

    private mutating func take(_ result: Result<TableRecord, RowProblem>) {
        switch result {
        case .failure(let problem):
            if problem.line > file.columns.headerLine { waiting.append(.failure(problem)) }
        case .success(let record):
            guard record.line > file.columns.headerLine, !record.isEmpty else { return }
            do throws(RowProblem) {
                let outcomes = try file.reader.read(record)
                if case .blank? = outcomes.first { passOver(record) }
                for case (let slot, .value(let value)) in outcomes.enumerated() {
                    lastDigit = min(lastDigit, value.lastDigit)
                    if file.columns.isConsumption { noteZone(of: value) }
                    guard var read = try read(value, record) else { continue }
                    if file.columns.energies.first?.slot != nil || file.isDerived {
                        read.slot = slot
                    }
                    if file.table.hasPeriodColumns { read.slot = record.part + slot }
                    if value.isPower { read = try energy(ofPower: read, value) }
                    waiting.append(.success(read))
                    if value.zone != .utc { latest[value.device] = read.start ?? read.end }
                }
            } catch {
                passOver(record)
                waiting.append(.failure(error))
            }
        }
    }

    /// The next delta starts at this row's end, or it would take the row's time too.
    private mutating func passOver(_ record: TableRecord) {
        guard let (device, time, zone) = file.reader.deltaEnd(of: record) else { return }
        passedOver[device] = try? time.moment(in: zone, after: latest[device])
    }

    private mutating func noteZone(of value: RowReader.Value) {
        if let time = value.start, time.offset != nil, time.isMidnight {
            midnights[value.device, default: []].insert(time.axis)
        }
        if !value.zone.isAssumed { namedZones[value.device] = value.zone }
        if let time = value.start ?? value.end, let offset = time.offset {
            let day: Int = time.wallSeconds - time.wallSeconds % 86_400
            if offsets[value.device]?[day] == nil {
                offsets[value.device, default: [:]][day] = offset
            }
        }
        guard (value.start ?? value.end)?.offset == nil, !file.columns.startsInUTC,
            localZones[value.device]?.isAssumed != true
        else { return }
        localZones[value.device] = value.zone
    }

    // MARK: What a row says

    /// Nil for a counter's first value of a day, which has no window before it.
    private mutating func read(_ value: Value, _ record: TableRecord) throws(RowProblem)
        -> ReadRecord?
    {
        if let row = rowNearClockChange(value) { return try read(value, near: row) }
        guard file.columns.hasWindows || file.columns.kind != nil || file.kind == .counter else {
            return try stamped(value, record)
        }
        guard let read = try windowed(value) else { return nil }

        // An inverter that sleeps shows 0, from which nothing is counted.
        let isAsleep =
            file.kind == .counter && read.nanoWattHours.rawValue == 0 && !file.columns.isConsumption
            && file.series.quirks(of: value.device)?.beginsAsleep == true
        return isAsleep ? nil : read
    }

    /// A row with one time.
    private mutating func stamped(_ value: Value, _ record: TableRecord) throws(RowProblem)
        -> ReadRecord?
    {
        let columns = file.columns
        guard let stamp = value.start else { throw atStart(.noTime, of: value) }
        let moment = try moment(stamp, columns.start, value)
        if file.kind == .counterOfDay { return try ofDay(value, stamp, moment) }
        let isEnd = file.reader.options.timestampMeans == .end
        var step = file.step(of: value.device, at: stamp, isEnd: isEnd)
        if isEnd, let stated = file.lengthOfFirstBill(value, record, usual: step) { step = stated }
        var other = stamp
        // Calendar days and months on the plant's clock, else seconds.
        var isCalendar: Bool = true
        if case .seconds(let seconds) = step {
            isCalendar = seconds.isMultiple(of: Step.day.seconds)
        }
        let shifted: Timestamp
        if let end = value.end {
            shifted = try self.moment(end, columns.start, value)
        } else if stamp.offset == nil, isCalendar {
            other.wallSeconds = step.shift(stamp.wallSeconds, isBack: isEnd)
            shifted = try self.moment(other, columns.start, value)
        } else {
            var seconds = step.shift(Int(moment.rawValue), isBack: isEnd)
            if let offset = stamp.offset, isCalendar, stamp.isMidnight {
                let wall = step.shift(stamp.wallSeconds, isBack: isEnd)
                // The neighbouring row or the time zone knows whether the clocks change.
                let isZone = value.zone.offset(at: stamp.axis) == offset
                let zoned = isZone ? value.zone.offset(at: wall - offset) : offset
                seconds = wall - (file.series.quirks(of: value.device)?.offsets[wall] ?? zoned)
            }
            do {
                shifted = try WrittenTime.timestamp(seconds)
            } catch {
                throw atStart(error, of: value)
            }
        }
        let (start, end) = isEnd ? (shifted, moment) : (moment, shifted)
        guard file.kind == .energy else { return ofMonthOrYear(value, stamp, start, end) }
        return value.read(start, end, value.energy)
    }

    /// Nil unless the value is the energy of a short period in local time, and the clocks change.
    /// drec's own layouts must state their offsets instead.
    private func rowNearClockChange(_ value: Value) -> ClockChanges.Row? {
        let columns = file.columns
        guard !columns.isOwn, file.kind == .energy, value.kind != .aggregate,
            let time = value.start, time.offset == nil, value.zone.changes(near: time.wallSeconds),
            !columns.startsInUTC, !value.lacksRepeatedHour
        else { return nil }
        if let end = value.end {
            let isShort = abs(end.wallSeconds - time.wallSeconds) <= 7_200 && end.offset == nil
            return isShort ? .between(time.wallSeconds, end.wallSeconds) : nil
        }
        let isEnd = file.reader.options.timestampMeans == .end
        let seconds = file.step(of: value.device, at: time, isEnd: isEnd).seconds
        guard !columns.hasWindows, seconds <= 3_600 else { return nil }
        return isEnd
            ? .ending(time.wallSeconds, seconds: seconds)
            : .starting(time.wallSeconds, seconds: seconds)
    }

    private mutating func read(_ value: Value, near row: ClockChanges.Row) throws(RowProblem)
        -> ReadRecord?
    {
        do throws(ValueProblem) {
            guard let window = try clockChanges.window(of: row, value) else { return nil }
            return value.read(
                try WrittenTime.timestamp(window.lowerBound),
                try WrittenTime.timestamp(window.upperBound), value.energy)
        } catch {
            throw atStart(error, of: value)
        }
    }

    private func atStart(_ problem: ValueProblem, of value: Value) -> RowProblem {
        file.reader.problem(file.columns.start?.column, line: value.line, problem)
    }

    /// The power of a day or a month is its peak, not its mean.
    private func energy(ofPower read: ReadRecord, _ value: Value) throws(RowProblem) -> ReadRecord {
        var seconds: UInt64 = read.start.map { read.end.rawValue - $0.rawValue } ?? .max
        // The end may name the period's last second.
        if seconds % 300 == 299 { seconds += 1 }
        if let slot = file.columns.energies[0].slot { seconds = UInt64(slot.count) }
        guard seconds <= 3_600, let energy = value.energy.scaled(by: UInt128(seconds), over: 3_600)
        else {
            throw file.reader.problem(
                file.columns.energies[0].column, line: value.line, .unevenPower)
        }
        return value.read(read.start, read.end, energy)
    }

    /// What a counter that starts again each month or year counted until the end of its row.
    private mutating func ofMonthOrYear(
        _ value: Value, _ stamp: WrittenTime, _ start: Timestamp, _ end: Timestamp
    ) -> ReadRecord? {
        let day = stamp.day
        let month = file.kind == .counterOfYear ? 1 : day.month
        guard let first = CivilDay(year: day.year, month: month, day: 1),
            let begin = try? stamp.later(by: Int(first.start.rawValue) - stamp.wallSeconds)
                .moment(in: value.zone)
        else { return nil }
        guard let last = counters.updateValue((end, value.energy), forKey: value.device) else {
            return value.read(min(begin, start), end, value.energy)
        }
        guard last.time < end else { return nil }
        // An hour's difference is a change of the clocks.
        let missedRestart: Bool =
            file.hasPartsOfPeriods && last.time == start && value.energy >= last.value
        let isSamePeriod = last.time.rawValue > begin.rawValue + 3_600 || missedRestart
        // The next value that is back at the level also covers the time of a dip.
        if isSamePeriod, value.energy < last.value {
            counters[value.device] = last
            return nil
        }
        let gain = NanoWattHours(value.energy.rawValue - (isSamePeriod ? last.value.rawValue : 0))
        return gain.map { value.read(max(last.time, min(begin, start)), end, $0) }
    }

    /// A window between two times. A delta may lack its start; a counter needs one time.
    private mutating func windowed(_ value: Value) throws(RowProblem) -> ReadRecord? {
        let columns = file.columns
        let isCounter = value.kind == .aggregate || (value.kind == nil && file.kind == .counter)
        if isCounter {
            let place = value.end == nil ? columns.start : columns.end
            let end = try moment(value.end ?? value.start, place, value)
            return ReadRecord(
                line: value.line, externalID: value.device, start: nil, end: end,
                nanoWattHours: value.energy, kind: .aggregate)
        }
        let skipped = passedOver.isEmpty ? nil : passedOver.removeValue(forKey: value.device)
        guard value.kind != .delta || value.start != nil else {
            let end = try moment(value.end, columns.end, value)
            return value.read(skipped.flatMap { $0 < end ? $0 : nil }, end, value.energy)
        }
        let start = try moment(value.start, columns.start, value)
        let end = try moment(value.end, columns.end, value, after: start)
        // The hour that clocks skip in spring still has its column.
        if start == end, value.energy.rawValue == 0, columns.energies.first?.slot != nil {
            return nil
        }
        if start < end { return value.read(start, end, value.energy) }
        let message = Phrase(
            "the period ends at {end}, not after {start}", ["end": end, "start": start])
        throw file.reader.problem(columns.end?.column, line: value.line, ValueProblem(message))
    }

    /// What a counter that starts again each day counted since the row before, or since midnight.
    private mutating func ofDay(
        _ value: Value, _ stamp: WrittenTime, _ moment: Timestamp
    ) throws(RowProblem) -> ReadRecord? {
        var midnight = stamp
        let day = Int(Timestamp.secondsPerDay)
        let wall = stamp.wallSeconds
        midnight.wallSeconds = wall - wall % day
        // A counter is read at the end of what it counted.
        let start = try self.moment(midnight, file.columns.start, value)
        let now = Int(moment.rawValue)
        let shown = value.energy.rawValue
        func key(_ time: Int) -> RowReader.Key { RowReader.Key(device: value.device, time: time) }
        guard !file.spikes.contains(key(now)) else { return nil }
        if var counter = dayCounters[value.device] {
            let last = Timestamp(UInt64(counter.time))
            guard last < moment else { return nil }
            // In a file of UTC times, the plant's day goes on across the file's midnight.
            if last >= start || now - counter.time <= 7_200 || shown == 0
                || counter.continues(to: shown, at: now, clock: wall % day)
            {
                if counter.isAfterSpike(shown, at: now) { spikes.insert(key(counter.time)) }
                let gain = counter.gain(to: shown, at: now)
                dayCounters[value.device] = counter
                spikes.formUnion(counter.bridged.map(key))
                if let time = counter.carriedOver { carriedOver.insert(key(time)) }
                let from = gain > 0 && (gain < shown || start == moment) ? last : max(last, start)
                guard from < moment else { return nil }
                return NanoWattHours(gain).map { value.read(from, moment, $0, as: .step) }
            }
        }
        let fallsNext: Bool =
            file.series.quirks(of: value.device)?.staleDays.contains(stamp.dayNumber) == true
        // At midnight itself a counter may show the day before still.
        let isStale: Bool = start >= moment || fallsNext
        dayCounters[value.device] = DayCounter(shown, at: now, isStale: isStale)
        guard !file.carriedOver.contains(key(now)) else {
            throw RowProblem(
                line: value.line,
                message: Phrase(
                    "the counter missed its restart: the energy from {start} to {end} is left out",
                    ["start": start, "end": moment]))
        }
        guard !isStale || keepsStaleValues && shown > 0 else { return nil }
        return value.read(
            min(start, moment), moment, value.energy, as: fallsNext ? .beforeRestart : .first)
    }

    private func moment(
        _ time: WrittenTime?, _ place: ReadColumns.Time?, _ value: Value,
        after previous: Timestamp? = nil
    ) throws(RowProblem) -> Timestamp {
        do throws(ValueProblem) {
            guard let time else { throw ValueProblem.noTime }
            let isUTC = place.map { file.columns.utcTimes.contains($0.column) } ?? false
            return try time.moment(
                in: isUTC ? .utc : value.zone, after: previous ?? latest[value.device])
        } catch {
            throw file.reader.problem(place?.column, line: value.line, error)
        }
    }
}

extension RowReader.Value {
    fileprivate func read(
        _ start: Timestamp?, _ end: Timestamp, _ energy: NanoWattHours,
        as dayValue: ReadRecord.DayValue? = nil
    ) -> ReadRecord {
        // A counter that starts again each day is no counter to the ledger.
        let isTold = kind != nil && kind != .aggregate
        var record: ReadRecord = .init(
            line: line, externalID: device, start: start, end: end, nanoWattHours: energy,
            kind: isTold ? kind ?? .history : .history, isKindTold: isTold)
        record.dayValue = dayValue
        return record
    }
}
