import Primitives
import Wire

/// The reads of one submission on their way into the state: each device and month is loaded once,
/// however many rows it has.
///
/// Devices and months are objects, because thousands of rows change them in place; nothing outside
/// of one submission ever sees them.
struct ReadIntake {
    /// A device as the submission finds it.
    final class Device {
        let id: DeviceID
        /// The device as registered.
        let first: Revision
        /// Its latest revision.
        let last: Revision
        /// Whether it has more than one revision.
        let isRevised: Bool
        var baseline: ProtoBaselineValue
        var isBaselineChanged = false
        /// The time in which an attested project has it, as a row before has found it.
        var assignment: AttestedAssignment?
        /// Empty unless a year has a ceiling of its own.
        var years: [Year] = []
        /// The months that its rows touched, in order of first touch; rows mostly ask for the last.
        fileprivate(set) var months: [Month] = []

        /// - Parameter first: nil if the latest revision is the only one.
        init(id: DeviceID, first: Revision?, last: Revision, baseline: ProtoBaselineValue) {
            self.id = id
            self.first = first ?? last
            self.last = last
            isRevised = first != nil
            self.baseline = baseline
        }

        func month(_ month: CivilMonth) -> Month? {
            if let last = months.last, last.month == month { return last }
            return months.first { $0.month == month }
        }
    }

    let owner: AccountID
    let network: Digest
    /// Deferred evidence is placed later, so its windows must be told by the rows alone.
    let explicitWindowsOnly: Bool
    /// Whether the energy is placed by another entry, or not at all.
    let isDeferred: Bool
    /// Whether attestors vouch for it: then it is of one attested project, and of nothing else.
    var isEvidence: Bool
    /// That project, as the first row tells it.
    var project: PoolID?
    /// Whether the rows replace others, and so must state their windows and energy (L33).
    var isCorrection = false
    /// The time and the energy of the replaced rows, less that of unsigned replacements so far.
    private(set) var replaced: [DeviceID: (time: RangeSet<Timestamp>, wattHours: UInt64)] = [:]
    var reviewers: [AccountID: ReviewerStanding] = [:]
    /// Whether a reviewer must look at it first.
    var isHeld = false
    /// In the order of their first rows.
    private var loaded: [Device] = []
    private var ids: [DeviceID] = []
    /// The positions in ``loaded``. Nil while the devices ascend, as they do in a fleet's file.
    private var positions: [DeviceID: Int]?
    /// Devices that are known not to be suspended.
    var unsuspended: Range<UInt64> = 0..<0
    /// An owner's devices are in few countries.
    var yields: [(country: String, yield: ProtoYield?)] = []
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
        loaded.reserveCapacity(rows)
        ids.reserveCapacity(rows)
        windows.reserveCapacity(rows)
    }

    /// A device that a row before has loaded.
    func device(_ id: DeviceID) -> Device? {
        if ids.last == id { return loaded.last }
        if let positions { return positions[id].map { loaded[$0] } }
        guard let last = ids.last, id <= last else { return nil }
        var rest: Range<Int> = ids.indices
        while rest.count > 1 {
            let middle: Int = rest.lowerBound + rest.count / 2
            rest = ids[middle] <= id ? middle..<rest.upperBound : rest.lowerBound..<middle
        }
        return ids[rest.lowerBound] == id ? loaded[rest.lowerBound] : nil
    }

    /// The country of a device that a row has loaded.
    func country(of id: DeviceID) -> String? { device(id)?.last.country }

    /// The end of the latest assignment of a device that a row has loaded.
    func assignedUntil(_ id: DeviceID) -> UInt64 { device(id)?.baseline.assignedUntil ?? 0 }

    mutating func add(_ device: Device) {
        if positions == nil, let last = ids.last, device.id < last {
            positions = Dictionary(uniqueKeysWithValues: zip(ids, ids.indices))
        }
        positions?[device.id] = loaded.count
        loaded.append(device)
        ids.append(device.id)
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
    var sortedDevices: [Device] {
        guard positions != nil else { return loaded }
        return ids.indices.sorted { ids[$0] < ids[$1] }.map { loaded[$0] }
    }

    /// Takes in a window that passed every check.
    ///
    /// - Parameter counter: the meter's counter, where the row is an aggregate.
    mutating func accept(
        _ window: ReadWindow, of device: Device, parts: [MonthPart], counter: WattHours?
    ) {
        windows.append(window)
        for part in parts { part.month.add(part) }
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
