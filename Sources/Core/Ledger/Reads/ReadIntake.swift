import Primitives
import Wire

/// The reads of one submission on their way into the state: each device and month is loaded once,
/// however many rows it has.
///
/// Devices and months are objects, because thousands of rows change them in place; nothing outside
/// of one submission ever sees them.
struct ReadIntake {
    /// What a device is for some time: each row looks at it, and none copies it.
    final class Revision {
        let status: ProtoDeviceStatus
        let details: ProtoDeviceDetails

        init(_ value: ProtoDeviceValue) {
            status = value.status
            details = value.details
        }
    }

    /// A device as the submission finds it.
    final class Device {
        let id: DeviceID
        let registered: Timestamp
        /// Earlier energy is claimed elsewhere (L32).
        let countsFrom: Timestamp
        /// The device as registered.
        let first: Revision
        /// Its latest revision: the same object where there is only one.
        let last: Revision
        var baseline: ProtoBaselineValue
        var isBaselineChanged = false
        /// The time in which an attested project has it, as a row before has found it.
        var assignment: AttestedAssignment?
        /// Empty unless a year has a ceiling of its own.
        var years: [Year] = []
        /// The months that its rows touched, in order of first touch; rows mostly ask for the last.
        fileprivate(set) var months: [Month] = []

        /// - Parameter last: the latest revision, where there is more than one.
        init(
            id: DeviceID, first value: ProtoDeviceValue, last: ProtoDeviceValue?,
            baseline: ProtoBaselineValue
        ) {
            self.id = id
            registered = Timestamp(value.registered)
            countsFrom = Timestamp(value.countsFrom)
            first = Revision(value)
            self.last = last.map { Revision($0) } ?? first
            self.baseline = baseline
        }

        func month(_ month: CivilMonth) -> Month? {
            if let last = months.last, last.month == month { return last }
            return months.first { $0.month == month }
        }
    }

    /// What is claimed of one device and month.
    final class Month {
        let month: CivilMonth
        /// Seconds, the first of the month and the first after it.
        let start: UInt64
        let end: UInt64
        var covered: CoveredIntervals
        /// Wh of each day.
        var days: InlineArray<31, UInt64>
        var total: UInt64
        var isChanged = false
        /// Days with a read, a bit each.
        var touchedDays: UInt32
        /// Wh that reviewers judge, and the days that they are of.
        var reviewed: UInt64
        var reviewedDays: UInt32
        /// What the months before say; nil until it is asked for.
        var own: Expectation.OwnPast?
        /// The latest month before that the state has; only where it does not have this one.
        let before: StateLeaf?
        /// Wh and days that this submission added.
        fileprivate(set) var added: UInt64 = 0
        fileprivate(set) var addedDays: UInt32 = 0
        /// Limits that were computed for the month, with what they hold for.
        var limits: MonthLimits?

        /// - Parameter isKnown: whether the state has the month.
        init(
            _ month: CivilMonth, _ value: ProtoDeviceMonthValue, isKnown: Bool,
            before: StateLeaf? = nil
        ) {
            self.month = month
            self.before = before
            start = month.start.rawValue
            end = month.end.rawValue
            covered = CoveredIntervals(value.covered)
            let known = value.dayWattHours
            days = InlineArray { $0 < known.count ? known[$0] : 0 }
            total = known.prefix(31).reduce(0, &+)
            touchedDays = covered.days
            (reviewed, reviewedDays) = (value.reviewedWattHours, value.reviewedDays)
            if isKnown {
                own = Expectation.OwnPast(ppm: value.ownPpm, days: UInt64(value.ownDays))
            }
        }

        var value: ProtoDeviceMonthValue {
            var value = ProtoDeviceMonthValue()
            guard covered.count > 0 else { return value }
            value.covered = covered.packed
            value.ownPpm = own?.ppm ?? 0
            value.ownDays = UInt32(truncatingIfNeeded: own?.days ?? 0)
            value.reviewedWattHours = reviewed
            value.reviewedDays = reviewedDays
            if let last = days.indices.last(where: { days[$0] != 0 }) {
                value.dayWattHours = (0...last).map { days[$0] }
            }
            return value
        }
    }

    /// The ceilings of a month and its days for one capacity and commissioning.
    struct MonthLimits {
        let capacity: UInt64
        let commissioned: UInt64
        let dayYieldMilli: UInt64
        /// Whether they are for a window longer than a month.
        let isSpread: Bool
        let month: UInt64
        /// Of the day that a read asked for last: a device's rows mostly come in order.
        var day: (index: Int, limit: UInt64)?
        /// What is expected at most by the number of days with reads (L18).
        var lines: [(days: UInt64, line: UInt64)] = []
    }

    /// The part of a window that lies in one month, checked, with its shares by day.
    struct MonthPart {
        let month: Month
        /// Seconds from the month's start.
        let window: Range<UInt32>
        /// Of the first day with a share; the others follow.
        let firstDay: Int
        var shares: [UInt64]

        /// The days that it touches, a bit each.
        var days: UInt32 {
            let days = (UInt64(1) << UInt64(shares.count)) - 1
            return UInt32(truncatingIfNeeded: days << UInt64(firstDay))
        }
    }

    let owner: AccountID
    let network: Digest
    /// Deferred evidence is placed later, so its windows must be told by the rows alone.
    let explicitWindowsOnly: Bool
    /// Whether the energy is placed by another entry, or not at all.
    let isDeferred: Bool
    /// Whether attestors vouch for it: then it is of one attested project, and of nothing else.
    let isEvidence: Bool
    /// That project, as the first row tells it.
    var project: PoolID?
    /// Whether the rows replace others, and so must state their windows and energy (L33).
    var isCorrection = false
    /// The time and the energy of the replaced rows, less that of unsigned replacements so far.
    private(set) var replaced: [DeviceID: (time: RangeSet<Timestamp>, wattHours: UInt64)] = [:]
    var reviewers: [AccountID: ReviewerStanding] = [:]
    /// Whether a reviewer must look at it first.
    var isHeld = false
    private var devices: [DeviceID: Device] = [:]
    /// The same in the order of the rows, which is mostly ascending already.
    private var loaded: [Device] = []
    /// The device of the row before.
    private var latest: Device?
    var yields: [String: ProtoYield?] = [:]
    private(set) var windows: [ReadWindow] = []

    init(
        owner: AccountID, network: Digest, explicitWindowsOnly: Bool = false,
        isDeferred: Bool = false, isEvidence: Bool = false
    ) {
        self.owner = owner
        self.network = network
        self.explicitWindowsOnly = explicitWindowsOnly
        self.isDeferred = isDeferred
        self.isEvidence = isEvidence
    }

    mutating func reserveCapacity(_ rows: Int) {
        devices.reserveCapacity(rows)
        windows.reserveCapacity(rows)
    }

    /// A device that a row before has loaded.
    mutating func device(_ id: DeviceID) -> Device? {
        if let latest, latest.id == id { return latest }
        guard let known = devices[id] else { return nil }
        latest = known
        return known
    }

    /// The country of a device that a row has loaded.
    func country(of id: DeviceID) -> String? { devices[id]?.last.details.country }

    /// The end of the latest assignment of a device that a row has loaded.
    func assignedUntil(_ id: DeviceID) -> UInt64 { devices[id]?.baseline.assignedUntil ?? 0 }

    mutating func add(_ device: Device) {
        devices[device.id] = device
        loaded.append(device)
        latest = device
    }

    /// Makes the submission a replacement of these windows.
    mutating func replace(_ withdrawn: [ReadWindow]) {
        isCorrection = true
        for window in withdrawn where window.start < window.end {
            var old = replaced[window.device] ?? (RangeSet(), 0)
            old.time.insert(contentsOf: window.start..<window.end)
            old.wattHours += window.energy.rawValue
            replaced[window.device] = old
        }
    }

    mutating func countUnsigned(_ window: ReadWindow) {
        replaced[window.device]?.wattHours -= window.energy.rawValue
    }

    /// Leaves what the submission added to reviewers.
    func leaveToReview() {
        for month in loaded.flatMap(\.months) where month.isChanged {
            month.reviewed += month.added
            month.reviewedDays |= month.addedDays
        }
    }

    /// Every device, ascending.
    var sortedDevices: [Device] { loaded.sorted { $0.id < $1.id } }

    /// Takes in a window that passed every check.
    ///
    /// - Parameter counter: the meter's counter, where the row is an aggregate.
    mutating func accept(
        _ window: ReadWindow, of device: Device, parts: [MonthPart], counter: WattHours?
    ) {
        windows.append(window)
        for part in parts {
            let month = part.month
            month.covered.insert(part.window)
            for (offset, share) in part.shares.enumerated() {
                month.days[part.firstDay + offset] += share
                month.total += share
                month.added += share
            }
            month.touchedDays |= part.days
            month.addedDays |= part.days
            month.isChanged = true
        }
        switch window.kind {
        case .delta:
            device.baseline.deltaEnd = max(device.baseline.deltaEnd, window.end.rawValue)
            device.isBaselineChanged = true
        case .aggregate:
            device.baseline.counter = counter?.rawValue ?? 0
            device.baseline.counterAt = window.end.rawValue
            device.isBaselineChanged = true
        default: break
        }
    }
}

extension ReadIntake.Device {
    /// Adds a month that the state was asked for.
    func add(_ month: ReadIntake.Month) -> ReadIntake.Month {
        months.append(month)
        return month
    }
}
