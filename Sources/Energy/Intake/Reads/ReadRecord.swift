import Localization
package import Primitives
package import Wire

/// One meter read as a file has it, in units that every file can be told in.
package struct ReadRecord: Hashable, Sendable {
    /// Where a record is in its file: a row may have several devices, or several hours.
    package struct Place: Hashable, Sendable {
        let line: Int
        let device: ExternalID
        let slot: Int
    }

    /// What a value of a counter that restarts daily counts from.
    package enum DayValue: Int, Sendable {
        /// The value before it.
        case step
        /// Nothing in the file. The record has the whole value, since the file's midnight.
        case first
        /// The same, but the counter restarts before it rises, so it may show the day before.
        case beforeRestart
    }

    package var place: Place { Place(line: line, device: externalID, slot: slot) }

    /// Line in the file, from 1.
    package let line: Int
    package let externalID: ExternalID
    /// Nil for an aggregate, and for a delta that starts where the last one ended (L2).
    package private(set) var start: Timestamp?
    /// For an aggregate the moment of the counter. Later than ``start``.
    package let end: Timestamp
    /// For an aggregate the counter's value.
    package let nanoWattHours: NanoWattHours
    package private(set) var kind: ProtoReadKind
    /// Whether the file or an option says the kind; else it follows from the registration.
    package let isKindTold: Bool
    /// Which of its row's times of day it is, if the row has a column for each.
    package var slot = 0
    /// Whether the start is that of the sender's previous value, and not its own statement.
    package var isStartInferred: Bool = false
    /// Nil unless it comes from a counter that restarts daily.
    package var dayValue: DayValue?

    /// Whether the file alone cannot tell that this first value of a daily counter is new energy.
    package var mayBeStale: Bool {
        dayValue == .beforeRestart || dayValue == .first && start == end
    }

    package init(
        line: Int, externalID: ExternalID, start: Timestamp?, end: Timestamp,
        nanoWattHours: NanoWattHours, kind: ProtoReadKind, isKindTold: Bool = true
    ) {
        self.isKindTold = isKindTold
        self.line = line
        self.externalID = externalID
        self.start = start
        self.end = end
        self.nanoWattHours = nanoWattHours
        self.kind = kind
    }

    /// The read as one of a device that was registered and commissioned then: history before its
    /// registration, delta after it; nothing before it was there. The day of commissioning counts
    /// from the hour at which the plant began.
    package func placed(registered: Timestamp, commissioned: Timestamp) -> ReadRecord {
        var read = self
        if let start, start < commissioned, commissioned < end,
            commissioned.rawValue - start.rawValue < Timestamp.secondsPerDay
        {
            read.start = commissioned
        }
        if !isKindTold, kind != .aggregate, let start = read.start {
            read.kind = start < registered ? .history : .delta
        }
        return read
    }

    /// States the start of a delta that has none, which is the end of the reading before it.
    package mutating func follow(_ previous: ReadRecord) {
        if start == nil, kind == .delta, previous.end < end { start = previous.end }
    }

    /// Whether the read can have counted so many watt-hours: its own, rounded down, or one more
    /// where it has a fraction, to which a carried one may have been added. A counter carries none.
    package func mayCount(as energy: WattHours) -> Bool {
        let whole = nanoWattHours.wattHours.rawValue
        if energy.rawValue == whole { return true }
        let hasFraction = nanoWattHours.rawValue % NanoWattHours.perWattHour != 0
        return hasFraction && kind != .aggregate && whole < .max && energy.rawValue == whole + 1
    }
}

/// What a file of reads leaves unsaid, or what somebody says of it.
package struct ReadOptions: Sendable {
    /// Which end of its window a lone timestamp is.
    package enum TimestampMeaning: String, CaseIterable, Sendable {
        case start, end
    }

    /// The device of rows that name none.
    package var deviceExternalID: ExternalID?
    /// Devices that are known: columns that bear their names are theirs.
    package var devices: Set<ExternalID> = []
    /// Which end of its window the one time of a row is; else what the file shows.
    package var timestampMeans: TimestampMeaning?
    /// Length of the window of a row with one time; else the distance between rows. A whole number
    /// of days means calendar days where the time has no offset, so that the windows of a place
    /// with summer time touch.
    package var intervalSeconds: UInt64?
    /// Length of the windows that devices had before, in seconds: that of a row alone.
    package var usualSeconds: [ExternalID: UInt64] = [:]
    /// The lengths that ``SparseRows`` found, which overrule the distances between rows.
    var recordedSteps: [ExternalID: Step] = [:]
    /// The zone of times without offset, where the row itself names none.
    package var timeZone = Zone.assumedUTC
    /// The kind of rows that name none; else what the values and the device's registration show.
    package var kind: ProtoReadKind?
    /// The unit where the file has none.
    package var unit: EnergyUnit?
    /// The same for consumption that is not in watt-hours.
    package var convertedUnit: ConvertedUnit?
    /// The sheet of a workbook; else the only one with dated values.
    package var sheet: String?
    /// The year of columns such as `Jan`, if the file names none.
    package var year: Int?
    /// Columns of energy, where the file has several; their values are added up.
    package var columns: [String] = []
    /// Columns and a text that rows must have there. Rows of one window that have different texts
    /// of one column are added up.
    package var only: [(column: String, text: String)] = []
    package var dateOrder: DateOrder?
    package var decimalMark: DecimalMark?
    /// The roles that the user gave to columns, by index. The other columns are detected.
    package var roles: [Int: ColumnRole] = [:]
    /// Whether a column may name the client that owns each row's device.
    package var readsClients = false

    /// Longest interval: the 366 days that a read may last (L2).
    package static let maximumIntervalSeconds: UInt64 = 366 * Timestamp.secondsPerDay

    package init(
        deviceExternalID: ExternalID? = nil, timestampMeans: TimestampMeaning? = nil,
        intervalSeconds: UInt64? = nil, timeZone: Zone = .assumedUTC, kind: ProtoReadKind? = nil
    ) {
        self.deviceExternalID = deviceExternalID
        self.timestampMeans = timestampMeans
        self.intervalSeconds = intervalSeconds
        self.timeZone = timeZone
        self.kind = kind
    }

    /// The zone of an option as text.
    ///
    /// - Throws: ``IntakeError/invalidOption(_:reason:)`` unless it is blank (UTC), `UTC`, an
    ///   offset or an IANA name.
    package static func timeZone(named name: String) throws(IntakeError) -> Zone {
        do {
            return try Zone.named(name.trimmed) ?? .assumedUTC
        } catch {
            throw .invalidOption(.timeZone, reason: error.message)
        }
    }

    package func check() throws(IntakeError) {
        let limit: UInt64 = ReadOptions.maximumIntervalSeconds
        if let intervalSeconds, !(1...limit).contains(intervalSeconds) {
            throw .invalidOption(
                .interval, reason: Phrase("The interval is 1 to {limit} seconds.", ["limit": limit])
            )
        }
        guard kind.map({ [.history, .delta, .aggregate].contains($0) }) ?? true else {
            throw .invalidChoice(.kind, "", among: ["history", "delta", "aggregate"])
        }
    }
}
