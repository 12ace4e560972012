import Intake
import Ledger
import Primitives

/// The day of a plant in which a daily counter's first value was counted. A file may begin at any
/// hour of that day, and its own midnight may be that of UTC.
struct PlantDay {
    enum Verdict {
        /// The value's excess over the day's earlier readings.
        case reading(Intake.ReadRecord)
        case known(RecordedReads.Read)
        /// It shows no energy, or that of the day before.
        case unused
        /// It shows 0 although the day has energy, so the day's next value is the first.
        case asleep(until: Timestamp)
        /// The day's earlier readings do not tell how much of it is new.
        case baseline
    }

    private static let day: Int = .init(Timestamp.secondsPerDay)
    /// No sun shines, and every civil midnight lies, within so many seconds of solar midnight.
    private static let dark: Int = 3 * 3_600
    /// In solar time: a day's readings may begin so late, and its counter may stand so early.
    private static let morning: Int = 6 * 3_600
    private static let evening: Int = 15 * 3_600

    private let record: Intake.ReadRecord
    private let device: ResolvedDevice
    /// Whether the file's midnight is in the plant's night.
    private let isLocal: Bool
    private var solarMidnight: Int
    private var midnight: Int
    /// Whether the value is too high for its hour, so that it is of the day before.
    private var isOver: Bool = false

    init(of record: Intake.ReadRecord, _ device: ResolvedDevice) {
        self.record = record
        self.device = device
        let now: Int = record.end.seconds
        let written: Int = (record.start ?? record.end).seconds
        isLocal = Self.isDark(written, at: device)
        solarMidnight = Self.solarMidnight(before: isLocal ? written + Self.dark : now, at: device)
        midnight = isLocal ? written : solarMidnight
        let sunlit: UInt128 = .init(max(0, now - solarMidnight - Self.dark))
        let watts: UInt128 = .init(device.capacityLimit(from: record.end).rawValue)
        if UInt128(record.nanoWattHours.wattHours.rawValue) * 3_600 > watts * sunlit {
            isOver = true
            solarMidnight -= Self.day
            midnight -= Self.day
        }
    }

    /// Whether a moment is too close to solar midnight for any energy.
    static func isDark(_ time: Int, at device: ResolvedDevice) -> Bool {
        time - solarMidnight(before: time + dark, at: device) <= dark
    }

    private static func solarMidnight(before time: Int, at device: ResolvedDevice) -> Int {
        time - (time + device.solarOffset + day) % day
    }

    /// - Parameters:
    ///   - reads: the device's recorded readings, ascending.
    ///   - previous: the end of the file's row before this one.
    func verdict(among reads: [RecordedReads.Read], after previous: Timestamp?) -> Verdict {
        let now: Int = record.end.seconds
        // The file has seen the counter restart since that row.
        if let previous, previous.seconds > midnight {
            return record.mayBeStale ? .unused : .reading(record)
        }
        if record.mayBeStale, isLocal { return .unused }
        if record.dayValue == .beforeRestart, now - solarMidnight < Self.evening { return .unused }
        let today: [RecordedReads.Read] = reads.filter {
            $0.row.end.seconds > midnight && $0.row.start < record.end
        }
        let own: RecordedReads.Read? = today.last { $0.row.end >= record.end }
        let earlier: [ReadRow] = today.map(\.row).filter { $0.end < record.end }
        var start: Int = earlier.last?.end.seconds ?? midnight
        if let own, own.row.start.seconds >= midnight - Self.day / 2 {
            start = own.row.start.seconds
        }
        guard record.nanoWattHours.rawValue == 0 else {
            return excess(over: earlier, from: start, in: own)
        }
        guard ofDaylight(earlier).allSatisfy({ $0.energy == .zero }) else {
            return .asleep(until: Timestamp(UInt64(clamping: midnight + Self.day)))
        }
        if let own { return .known(own) }
        // A later 0 may follow energy that another file is still to bring.
        guard now - midnight < Self.day / 2, start < now else { return .unused }
        return reading(from: start, record.nanoWattHours)
    }

    /// - Parameter own: the reading that has the value's moment.
    private func excess(over earlier: [ReadRow], from start: Int, in own: RecordedReads.Read?)
        -> Verdict
    {
        let counted: [ReadRow] = ofDaylight(earlier)
        let sum: UInt64 = counted.reduce(0) { $0 + $1.energy.rawValue }
        let value: UInt64 = record.nanoWattHours.wattHours.rawValue
        // A carried fraction makes a difference of 1 Wh.
        if isOver { return value - min(value, sum) <= 1 ? .unused : .baseline }
        guard sum - min(value, sum) <= 1, start < record.end.seconds else { return .baseline }
        let rest: UInt64 = value - min(value, sum)
        if !isWhole(counted, until: start) {
            guard let own, own.row.end == record.end else { return rest == 0 ? .unused : .baseline }
            // Whatever the gap had, a reading above the whole excess is wrong.
            if own.row.energy.rawValue <= rest + 1 { return .known(own) }
        }
        return reading(
            from: start, sum == 0 ? record.nanoWattHours : NanoWattHours(WattHours(rest)))
    }

    /// A reading that ends in the night has the energy of the day before.
    private func ofDaylight(_ rows: [ReadRow]) -> [ReadRow] {
        rows.filter { $0.end.seconds > solarMidnight + Self.dark }
    }

    /// Whether readings have all the day's energy until a time, and none of the day before.
    private func isWhole(_ rows: [ReadRow], until end: Int) -> Bool {
        var covered: Int = solarMidnight + Self.morning
        for row in rows {
            guard (midnight - Self.day / 2...covered).contains(row.start.seconds) else {
                return false
            }
            covered = max(covered, row.end.seconds)
        }
        return end <= covered
    }

    private func reading(from start: Int, _ energy: NanoWattHours) -> Verdict {
        let read: Intake.ReadRecord = record.asFirst(
            from: Timestamp(UInt64(clamping: start)), energy)
        return .reading(
            read.placed(registered: device.registered, commissioned: device.commissioned))
    }
}

extension Intake.ReadRecord {
    /// The same row of the file, as a daily counter's first value.
    func asFirst(from start: Timestamp?, _ energy: NanoWattHours) -> Self {
        var read: Self = .init(
            line: line, externalID: externalID, start: start, end: end, nanoWattHours: energy,
            kind: kind, isKindTold: isKindTold)
        read.slot = slot
        read.dayValue = .first
        return read
    }
}

extension Timestamp {
    fileprivate var seconds: Int { Int(clamping: rawValue) }
}
