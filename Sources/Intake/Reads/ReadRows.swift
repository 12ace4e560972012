import Foundation
import Primitives
import Wire

/// The reads of a file, in batches with memory bounded by a batch and by the number of devices.
package struct ReadRows {
    package typealias Item = Result<ReadRecord, RowProblem>

    /// Most rows that are put in order, which takes them all into memory.
    static let sortedLimit = 1_000_000

    private let file: ReadFile
    private let batchSize: Int
    private var records: TableRecords
    private var waiting: [Item] = []
    /// How many of `waiting` are handed out already.
    private var taken = 0
    private var isFinished = false
    /// The time of each device's last row, where clocks change.
    private var latest: [ExternalID: Timestamp] = [:]
    /// The last value of counters that start again each day.
    private var counters: [ExternalID: (time: Timestamp, value: NanoWattHours)] = [:]
    /// The finest written digit so far, as a power of ten of 10⁻⁹ Wh; at most 1 kWh.
    private var lastDigit = 12

    /// Wh to which the values read so far are rounded: 1, 10, 100 or 1000.
    package var stepWattHours: UInt64 { (9..<max(9, lastDigit)).reduce(1) { step, _ in step * 10 } }

    /// - Parameter batchSize: most rows and problems in a batch, at least 1.
    package init(_ file: ReadFile, batchSize: Int) throws(IntakeError) {
        precondition(batchSize >= 1, "a batch holds at least one row")
        self.file = file
        self.batchSize = batchSize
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
        isFinished = true
    }

    /// Bytes of the file that were read so far.
    package var position: UInt64 { records.position }

    /// The next reads and problems, in the file's order; nil after the last.
    package mutating func nextBatch() throws(IntakeError) -> [Item]? {
        while waiting.count - taken < batchSize, !isFinished {
            waiting.removeFirst(taken)
            taken = 0
            guard let found = try records.next() else {
                isFinished = true
                break
            }
            for result in found { take(result) }
        }
        guard taken < waiting.count else { return nil }
        let batch = Array(waiting[taken...].prefix(batchSize))
        taken += batch.count
        return batch
    }

    private mutating func take(_ result: Result<TableRecord, RowProblem>) {
        switch result {
        case .failure(let problem):
            if problem.line > file.columns.headerLine { waiting.append(.failure(problem)) }
        case .success(let record):
            guard record.line > file.columns.headerLine, !record.isEmpty else { return }
            do throws(RowProblem) {
                for case .value(let value) in try file.reader.read(record) {
                    lastDigit = min(lastDigit, value.lastDigit)
                    guard let read = try read(value, record) else { continue }
                    waiting.append(.success(read))
                    if value.zone != .utc { latest[value.device] = read.start ?? read.end }
                }
            } catch {
                waiting.append(.failure(error))
            }
        }
    }

    // MARK: What a row says

    /// Nil for a counter's first value of a day, which has no window before it.
    private mutating func read(
        _ value: RowReader.Value, _ record: TableRecord
    ) throws(RowProblem) -> ReadRecord? {
        let columns = file.columns
        if columns.hasWindows || columns.kind != nil || file.kind == .counter {
            let read = try windowed(value, record)
            // An inverter that sleeps shows 0, from which nothing is counted.
            let isAsleep =
                file.kind == .counter && read.nanoWattHours.rawValue == 0
                && file.series[value.device]?.beginsAsleep == true
            return isAsleep && counters[value.device] == nil ? nil : read
        }
        guard let stamp = value.start else {
            throw file.reader.problem(columns.start?.column, record, ValueProblem("no time"))
        }
        let moment = try moment(stamp, columns.start, value, record)
        if file.kind == .counterOfDay { return try ofDay(value, stamp, moment, record) }
        let isEnd = file.reader.options.timestampMeans == .end
        let step = file.step(of: value.device, at: stamp, isEnd: isEnd)
        var other = stamp
        // Calendar days and months on the plant's clock, else seconds.
        let isCalendar: Bool =
            switch step {
            case .months: true
            case .seconds(let seconds): seconds.isMultiple(of: Int(Timestamp.secondsPerDay))
            }
        let shifted: Timestamp
        if stamp.offset == nil, isCalendar {
            other.wallSeconds = step.shift(stamp.wallSeconds, isBack: isEnd)
            shifted = try self.moment(other, columns.start, value, record)
        } else {
            let seconds = step.shift(Int(moment.rawValue), isBack: isEnd)
            do {
                shifted = try WrittenTime.timestamp(seconds)
            } catch {
                throw file.reader.problem(columns.start?.column, record, error)
            }
        }
        return record.read(
            value, isEnd ? shifted : moment, isEnd ? moment : shifted, value.energy)
    }

    /// A window between two times. A delta may lack its start; a counter needs one time.
    private func windowed(
        _ value: RowReader.Value, _ record: TableRecord
    ) throws(RowProblem) -> ReadRecord {
        let columns = file.columns
        let isCounter = value.kind == .aggregate || (value.kind == nil && file.kind == .counter)
        if isCounter {
            let place = value.end == nil ? columns.start : columns.end
            let end = try moment(value.end ?? value.start, place, value, record)
            return ReadRecord(
                line: record.line, externalID: value.device, start: nil, end: end,
                nanoWattHours: value.energy, kind: .aggregate)
        }
        guard value.kind != .delta || value.start != nil else {
            let end = try moment(value.end, columns.end, value, record)
            return record.read(value, nil, end, value.energy)
        }
        let start = try moment(value.start, columns.start, value, record)
        var end = try moment(value.end, columns.end, value, record, after: start)
        if columns.end?.clock != nil {
            // Utilities name the last minute: 00:00 to 00:59.
            if end.rawValue % 900 == 840 { end = Timestamp(end.rawValue + 60) }
            // 23:00 to 00:00, both beside the date of the first.
            if end <= start { end = Timestamp(end.rawValue + Timestamp.secondsPerDay) }
        }
        guard start < end else {
            throw file.reader.problem(
                columns.end?.column, record,
                ValueProblem("the window ends at \(end), not after \(start)"))
        }
        return record.read(value, start, end, value.energy)
    }

    /// What a counter that starts again each day counted since the row before, or since midnight.
    private mutating func ofDay(
        _ value: RowReader.Value, _ stamp: WrittenTime, _ moment: Timestamp, _ record: TableRecord
    ) throws(RowProblem) -> ReadRecord? {
        var midnight = stamp
        let day = Int(Timestamp.secondsPerDay)
        let wall = stamp.wallSeconds
        midnight.wallSeconds = wall - wall % day
        // A counter is read at the end of what it counted.
        let start = try self.moment(midnight, file.columns.start, value, record)
        defer { counters[value.device] = (moment, value.energy) }
        if let last = counters[value.device], last.time < moment, last.value <= value.energy,
            last.time >= start || last.value == value.energy
        {
            // At midnight itself a counter may show the day before still.
            guard let gain = NanoWattHours(value.energy.rawValue - last.value.rawValue),
                max(last.time, start) < moment
            else { return nil }
            return record.read(value, max(last.time, start), moment, gain)
        }
        guard start < moment else { return nil }
        let from = counters[value.device].map { max($0.time, start) } ?? start
        return from < moment ? record.read(value, from, moment, value.energy) : nil
    }

    private func moment(
        _ time: WrittenTime?, _ place: ReadColumns.Time?, _ value: RowReader.Value,
        _ record: TableRecord, after previous: Timestamp? = nil
    ) throws(RowProblem) -> Timestamp {
        do throws(ValueProblem) {
            guard let time else { throw ValueProblem("no time") }
            let isUTC = place.map { file.columns.utcTimes.contains($0.column) } ?? false
            return try time.moment(
                in: isUTC ? .utc : value.zone, after: previous ?? latest[value.device])
        } catch {
            throw file.reader.problem(place?.column, record, error)
        }
    }
}

extension ReadFile {
    /// The length of a row's window.
    func step(of device: ExternalID, at time: WrittenTime, isEnd: Bool) -> Step {
        if let interval = reader.options.intervalSeconds { return .seconds(Int(interval)) }
        if time.precision == .month { return .months(1) }
        let usual = reader.options.usualSeconds[device].map { Step.seconds(Int($0)) }
        return lengths[device]?.step(at: time.axis, isEnd: isEnd) ?? usual ?? commonStep ?? .day
    }
}

extension TableRecord {
    fileprivate func read(
        _ value: RowReader.Value, _ start: Timestamp?, _ end: Timestamp, _ energy: NanoWattHours
    ) -> ReadRecord {
        // A counter that starts again each day is no counter to the ledger.
        let isTold = value.kind != nil && value.kind != .aggregate
        return ReadRecord(
            line: line, externalID: value.device, start: start, end: end, nanoWattHours: energy,
            kind: isTold ? value.kind ?? .history : .history, isKindTold: isTold)
    }
}
