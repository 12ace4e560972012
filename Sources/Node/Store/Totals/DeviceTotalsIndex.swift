import Ledger
import Primitives
import Wire

/// Updates the summaries of devices, and the sums of their months.
struct DeviceTotalsIndex {
    private struct Change {
        let device: UInt64
        let old: DeviceSummary?
        var isRevised = false
        /// Whether the month of its latest reading changed.
        var touchesLastReading = false
        var months: [(month: CivilMonth, value: ProtoDeviceMonthValue)] = []
    }

    private let access: ChainAccess
    private var changes: [Change] = []
    /// The index in ``changes`` by device.
    private var indices: [UInt64: Int] = [:]
    private var sums = AccountSums()

    init(_ access: ChainAccess) { self.access = access }

    /// Reads the summaries of many devices together. Call it before any change.
    mutating func load(_ devices: some Sequence<UInt64>) throws {
        let access: ChainAccess = access
        for range in devices.denseRanges {
            try DeviceSummary.read(range, from: access) { device, summary in
                indices[device] = changes.count
                changes.append(Change(device: device, old: summary))
            }
        }
    }

    mutating func revise(_ device: UInt64) throws {
        let index: Int = try index(of: device)
        changes[index].isRevised = true
    }

    /// Call it before the block's state is written: the old month counted by the old revisions.
    mutating func replaceMonth(
        _ key: StateKey, _ old: ProtoDeviceMonthValue?, by new: ProtoDeviceMonthValue?
    ) throws {
        let month = CivilMonth(ordinal: UInt32(truncatingIfNeeded: key.word1))
        let index: Int = try index(of: key.word0)
        if let old, let summary = changes[index].old {
            let end = try count(month, old, of: key.word0, summary, sign: -1)
            if end == summary.lastReading { changes[index].touchesLastReading = true }
        }
        if let new { changes[index].months.append((month, new)) }
    }

    /// Call it after the block's state is written.
    mutating func finish() throws {
        var rows: RowInserts = RowInserts(.deviceSummary, access)
        for change in changes {
            let device: UInt64 = change.device
            let revision = try change.isRevised ? access.lastRevision(of: DeviceID(device)) : nil
            guard var new = revision.map({ DeviceSummary($0) }) ?? change.old else { continue }
            var end: UInt64 = 0
            for (month, value) in change.months {
                end = max(end, try count(month, value, of: device, new, sign: 1))
            }
            let known = change.old?.lastReading ?? 0
            let wasWithdrawn = change.touchesLastReading && end < known
            new.lastReading = try wasWithdrawn ? lastReading(of: device) : max(end, known)
            guard new != change.old else { continue }
            if let old = change.old { count(old, sign: -1) }
            count(new, sign: 1)
            try new.write(device, to: &rows)
        }
        try rows.finish()
        changes.removeAll()
        indices.removeAll()
        try sums.write(to: access)
    }

    private mutating func index(of device: UInt64) throws -> Int {
        if let known = indices[device] { return known }
        indices[device] = changes.count
        changes.append(Change(device: device, old: try DeviceSummary.read(device, from: access)))
        return changes.count - 1
    }

    private mutating func count(_ device: DeviceSummary, sign: Int64) {
        let topic: AccountTopic = device.isClosed ? .closedDevices : .activeDevices
        sums.add(1, topic, device.lastDay, of: device.owner, sign: sign)
    }

    /// A day counts by the revision in force at its first reading. No later revision can reach back
    /// there, so the sums depend only on the state.
    ///
    /// - Returns: the end of the month's last reading, or 0.
    private mutating func count(
        _ month: CivilMonth, _ value: ProtoDeviceMonthValue, of device: UInt64,
        _ latest: DeviceSummary, sign: Int64
    ) throws -> UInt64 {
        let (owner, day) = (latest.owner, Timestamp.secondsPerDay)
        let energy = value.dayWattHours.reduce(0, &+)
        sums.add(energy, .generated, UInt64(month.ordinal), of: owner, sign: sign)
        var (end, counted, latestDays) = (month.start.rawValue, UInt64(0), UInt64(0))
        // The leaf alternates the lengths of gaps and of covered intervals.
        for index in stride(from: 1, to: value.covered.count, by: 2) {
            let start = end + UInt64(value.covered[index - 1])
            end = start + UInt64(value.covered[index])
            while case let time = max(start, counted), time < end {
                guard time < latest.effective else {
                    let days: UInt64 = (end - 1) / day - time / day + 1
                    counted = (time / day + days) * day
                    latestDays += days
                    break
                }
                counted = (time / day + 1) * day
                guard let revision = try access.device(DeviceID(device), at: Timestamp(time)) else {
                    latestDays += 1
                    continue
                }
                let earlier = DeviceSummary(revision)
                let key = Exposure(earlier, in: month).key
                sums.add(earlier.watts, .wattDays, key, of: owner, sign: sign)
            }
        }
        let key = Exposure(latest, in: month).key
        sums.add(latest.watts &* latestDays, .wattDays, key, of: owner, sign: sign)
        return counted == 0 ? 0 : end
    }

    private func lastReading(of device: UInt64) throws -> UInt64 {
        let leaves = try access.leaves(
            from: StateKey(.deviceMonth, device), upTo: StateKey(.deviceMonth, device, .max),
            limit: .max, descending: true)
        for leaf in leaves {
            let value = try access.decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key)
            guard !value.covered.isEmpty else { continue }
            let month = CivilMonth(ordinal: UInt32(truncatingIfNeeded: leaf.key.word1))
            return value.covered.reduce(month.start.rawValue) { $0 + UInt64($1) }
        }
        return 0
    }
}
