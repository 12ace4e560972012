import Foundation
package import Intake
package import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// An owner's devices by their own ids, and what the ledger has recorded of them.
///
/// Reads are asked for the times of some rows only, so that memory is bounded by those rows.
package struct RecordedReads: Sendable {
    /// A read of the ledger, and where it stands.
    package struct Read: Sendable {
        /// As recorded: for a counter the window and energy that the rules made of it.
        package let row: ReadRow
        package let entry: LogIndex
        /// The row's place in its entry, from 0.
        package let place: UInt64
    }

    /// What the ledger has where a row would go.
    package struct Match {
        /// The energy, or the counter, is one that the row can have counted.
        package let isSame: Bool
        /// Energy of the window; for a counter its value.
        let energy: WattHours
        /// Nil for a counter that only began to count: the ledger keeps no window of it.
        package let read: Read?
    }

    /// Most devices that are remembered from one batch to the next.
    private static let deviceLimit = 2_000
    /// Most entries whose rows are remembered: a batch may have a device's days of two months.
    private static let entryLimit = 64

    let client: NodeClient
    let owner: AccountID
    private var devices: [ExternalID: ResolvedDevice?] = [:]
    private var entries: [LogIndex: [ReadRow]] = [:]
    private var evidenceEntries: [LogIndex: Bool] = [:]
    /// The batch's counters of devices that it corrects: see ``corrected(_:_:among:)``.
    private var fileCounters: [DeviceID: [Timestamp: UInt64]] = [:]
    /// When each device was paid for; nil where the energy was measured.
    var payments: [ExternalID: Set<Timestamp>]?
    package internal(set) var paymentImport: PaymentImport?
    /// Set by a portal, which keeps payments.
    package var earlierPayments: PaymentImport.Earlier?
    /// The key that sends a file of payments. Without one, ``owner`` counts as their sender.
    package var senderKey: PublicKey?
    /// Whose the rows are where a file names no device at all.
    package var unnamed: ExternalID?
    /// False for a preview, which needs only the public port and so makes a request per device.
    package var usesMemberPort = true
    /// The way in which the file arrived.
    package var source = ProtoChannel.csv
    var channel: ProtoChannel { payments == nil ? source : .paymentEvent }
    /// Devices that the caller has found by another name than their external id.
    var knownHashes: [ExternalID: Digest] = [:]
    /// Set if the file may have devices of the owner's clients too.
    package var clients: ClientDirectory?
    /// The reasons why some ids could not be assigned to a client or a device.
    private(set) var unclearOwners: [ExternalID: ImportProblem] = [:]

    package init(client: NodeClient, owner: AccountID) {
        self.client = client
        self.owner = owner
    }

    // MARK: Devices

    /// Frees memory between batches.
    ///
    /// - Parameter waiting: rows of earlier batches, whose devices are still needed.
    package mutating func forgetDevices(exceptOf waiting: [Intake.ReadRecord] = []) {
        if devices.count > RecordedReads.deviceLimit {
            let needed = Set(waiting.map(\.externalID))
            devices = needed.reduce(into: [:]) { $0[$1] = devices[$1] }
            unclearOwners = [:]
        }
        fileCounters = [:]
    }

    /// Looks many devices up together, so that ``device(_:)`` needs no request for them.
    package mutating func resolve(_ ids: some Sequence<ExternalID>) async throws {
        guard usesMemberPort else { return }
        // In the file's order, in which the node finds one device beside the other.
        var seen: Set<ExternalID> = []
        let new: [ExternalID] = ids.filter { devices[$0] == nil && seen.insert($0).inserted }
        try await clients?.prepare(for: new)
        var hashes: [(id: ExternalID, hash: Digest)] = []
        var names: [AccountID: [ExternalID]] = [:]
        for id in new {
            if let device = paymentImport?.resolved[id] {
                devices[id] = device
                continue
            }
            guard let owner = try await owner(of: id) else {
                devices[id] = .some(nil)
                continue
            }
            if let hash = knownHashes[id] {
                hashes.append((id, hash))
            } else {
                names[owner, default: []].append(id)
            }
        }
        let found = try await client.resolve(hashes.map(\.hash))
        for (id, hash) in hashes { devices[id] = .some(found[hash]) }
        let search: NameSearch<ResolvedDevice> = try await client.search(for: names)
        for (owner, ids) in names {
            for id in ids { try note(search.found[id], of: id, despite: search.obstacles[owner]) }
        }
    }

    /// A secret that the node lacks concerns only the rows whose names were not found.
    private mutating func note(
        _ device: ResolvedDevice?, of id: ExternalID, despite obstacle: ClientFailure?
    ) throws {
        if device == nil, let obstacle {
            if obstacle.isRefusal { throw obstacle }
            unclearOwners[id] = ImportProblem(obstacle.reason)
        }
        devices[id] = .some(device)
    }

    /// The device with this external id, or nil.
    package mutating func device(_ id: ExternalID) async throws -> ResolvedDevice? {
        if let known = devices[id] { return known }
        var found: V1.Device?
        var obstacle: ClientFailure?
        if let hash = knownHashes[id] {
            found = try await client.first(.devices(externalIdHash: hash))
        } else if let owner = try await owner(of: id) {
            let search: NameSearch<V1.Device> = try await client.search(for: id, of: owner)
            found = search.found[id]
            obstacle = search.obstacles[owner]
        }
        let device: ResolvedDevice? = found.map(ResolvedDevice.init)
        try note(device, of: id, despite: obstacle)
        return device
    }

    /// The account among whose devices an id is looked up; nil if no single client fits.
    package mutating func owner(of id: ExternalID) async throws -> AccountID? {
        guard clients != nil else { return owner }
        do {
            return try await clients?.owner(of: id)
        } catch let problem as ImportProblem {
            unclearOwners[id] = problem
            return nil
        }
    }

    /// The owner of a device that was looked up.
    func knownOwner(_ id: ExternalID) -> AccountID { devices[id]??.owner ?? owner }

    /// As ``device(_:)``, of those that were asked for.
    func known(_ id: ExternalID) -> DeviceID? { devices[id]??.id }

    /// Puts the rows of each project page together, and those without one last. A D-REC belongs to
    /// a page only if all its energy does, and a sale takes few ranges.
    func groupedByPage(_ reads: [WholeRead]) -> [WholeRead] {
        guard devices.values.contains(where: { $0?.page ?? 0 > 0 }) else { return reads }
        var groups: [UInt64: [WholeRead]] = Dictionary(grouping: reads) {
            devices[$0.record.externalID]??.page ?? 0
        }
        let others: [WholeRead] = groups.removeValue(forKey: 0) ?? []
        return groups.sorted { $0.key < $1.key }.flatMap(\.value) + others
    }

    /// A read with what follows from its device's registration; nil for an unknown device.
    package mutating func placed(_ record: Intake.ReadRecord) async throws -> Intake.ReadRecord? {
        guard let device = try await device(record.externalID) else { return nil }
        return record.placed(registered: device.registered, commissioned: device.commissioned)
    }

    // MARK: Reads

    /// The latest read of each device, where it has one.
    package mutating func latest(of ids: [ExternalID]) async throws -> [ExternalID: ReadRow] {
        var rows: [ExternalID: ReadRow] = [:]
        for offset in stride(from: 0, to: ids.count, by: DevicePeriod.requestLimit) {
            let batch = ids[offset...].prefix(DevicePeriod.requestLimit)
            forgetDevices()
            try await resolve(batch)
            var known: [(id: ExternalID, device: DeviceID)] = []
            for id in batch {
                if let device = try await device(id)?.id { known.append((id, device)) }
            }
            let found = usesMemberPort ? try await client.latest(of: known.map(\.device)) : nil
            for (id, device) in known {
                rows[id] =
                    if let found { found[device] } else {
                        try await RecordedNear.latest(of: device, client)?.row
                    }
            }
        }
        return rows
    }

    /// What the ledger has of these records: the same device and window; where the row
    /// states no start, the same end and kind.
    package mutating func find(_ records: [Intake.ReadRecord]) async throws -> [Intake.ReadRecord
        .Place: Match]
    {
        let wanted = byDevice(records)
        let nearby = try await RecordedNear.find(wanted, client)
        var matches: [Intake.ReadRecord.Place: Match] = [:]
        var counters: [Intake.ReadRecord] = []
        for (device, near) in nearby.sorted(by: { $0.key < $1.key }) {
            let records = wanted[device] ?? []
            let values = fileCounters[device] ?? RecordedReads.values(ofCounters: records)
            for record in records {
                if record.kind == .aggregate {
                    matches[record.place] =
                        try await counter(record, near)
                        ?? RecordedReads.corrected(record, near, among: values)
                    if matches[record.place] == nil { counters.append(record) }
                } else if let read = near.window(of: record) {
                    matches[record.place] = Match(
                        isSame: record.mayCount(as: read.row.energy), energy: read.row.energy,
                        read: read)
                }
            }
        }
        for (owner, records) in Dictionary(grouping: counters, by: { knownOwner($0.externalID) }) {
            matches.merge(try await lastCounters(byDevice(records), of: owner)) { $1 }
        }
        return matches
    }

    /// Omits the records of devices that are unknown or were not looked up.
    private func byDevice(_ records: [Intake.ReadRecord]) -> [DeviceID: [Intake.ReadRecord]] {
        records.reduce(into: [:]) { result, record in
            if let device = known(record.externalID) { result[device, default: []].append(record) }
        }
    }

    /// The recorded window that each counter ends, or else begins. After a correction that is all
    /// that the ledger knows of a counter.
    func windows(
        at counters: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord.Place: Read] {
        var found: [Intake.ReadRecord.Place: Read] = [:]
        let wanted = byDevice(counters)
        for (device, near) in try await RecordedNear.find(wanted, client) {
            for record in wanted[device] ?? [] {
                found[record.place] = near.ending[record.end] ?? near.starting[record.end]
            }
        }
        return found
    }

    /// For each device the readings from its first to its last record, and those that touch them.
    ///
    /// - Parameter margin: further seconds on both sides.
    func around(_ records: [Intake.ReadRecord], margin: UInt64 = 0) async throws -> [DeviceID:
        [Read]]
    {
        try await reads(
            touching: byDevice(records).compactMap { device, records in
                let times = records.flatMap { [$0.start ?? $0.end, $0.end] }.sorted()
                guard let first = times.first?.rawValue, let last = times.last?.rawValue else {
                    return nil
                }
                return DevicePeriod(
                    device, from: Timestamp(first - min(first, margin)),
                    to: min(.maximum, Timestamp(last + margin)))
            })
    }

    /// - Parameter periods: at most one for each device.
    func reads(touching periods: [DevicePeriod]) async throws -> [DeviceID: [Read]] {
        var found = usesMemberPort ? try await client.resolve(periods) : []
        for period in periods.dropFirst(found.count) {
            found.append(try await client.readings(touching: period))
        }
        return Dictionary(zip(periods.map(\.device), found)) { first, _ in first }
    }

    /// The counters that made some reads, by their moments.
    mutating func counters(of reads: [Read]) async throws -> [Timestamp: UInt64] {
        var values: [Timestamp: UInt64] = [:]
        for read in reads where read.row.kind == .aggregate {
            values[read.row.end] = try await submitted(read)?.energy.rawValue
        }
        return values
    }

    /// Keeps counters that a correction takes out of the batch, so that their neighbours are known.
    mutating func remember(_ counters: [Intake.ReadRecord], of device: DeviceID) {
        fileCounters[device] = RecordedReads.values(ofCounters: counters)
    }

    private static func values(ofCounters records: [Intake.ReadRecord]) -> [Timestamp: UInt64] {
        Dictionary(
            records.filter { $0.kind == .aggregate }
                .map { ($0.end, $0.nanoWattHours.wattHours.rawValue) }
        ) { first, _ in first }
    }

    /// A corrected counter is recorded as windows, so it is known by its difference to a neighbour.
    private static func corrected(
        _ record: Intake.ReadRecord, _ near: RecordedNear, among counters: [Timestamp: UInt64]
    ) -> Match? {
        let read = [near.ending[record.end], near.starting[record.end]].compactMap(\.self).first {
            guard let start = counters[$0.row.start], let end = counters[$0.row.end] else {
                return false
            }
            return start <= end && end - start == $0.row.energy.rawValue
        }
        return read.map { Match(isSame: true, energy: record.nanoWattHours.wattHours, read: $0) }
    }

    /// The counter at a moment: that of the row which recorded it, or what the next one counted
    /// from.
    private mutating func counter(
        _ record: Intake.ReadRecord, _ near: RecordedNear
    ) async throws -> Match? {
        if let read = near.ending[record.end], read.row.kind == .aggregate,
            let row = try await submitted(read)
        {
            return Match(
                isSame: record.mayCount(as: row.energy), energy: row.energy, read: read)
        }
        if let next = near.starting[record.end], next.row.kind == .aggregate,
            let row = try await submitted(next), row.energy >= next.row.energy
        {
            let energy = WattHours(row.energy.rawValue - next.row.energy.rawValue)
            return Match(isSame: record.mayCount(as: energy), energy: energy, read: nil)
        }
        return nil
    }

    /// Matches for each device's last counter, which may have no window. A dry run of two counters
    /// that must be refused reveals its time and its value.
    private func lastCounters(
        _ records: [DeviceID: [Intake.ReadRecord]], of owner: AccountID
    ) async throws -> [Intake.ReadRecord.Place: Match] {
        let probes = records.sorted { $0.key < $1.key }.flatMap { device, records -> [ReadRow] in
            guard let end = records.map(\.end).max(), end < .maximum else { return [] }
            return [end, Timestamp(end.rawValue + 1)].map {
                ReadRow(
                    device: device, start: Timestamp(0), end: $0, energy: .zero, kind: .aggregate)
            }
        }
        var matches: [Intake.ReadRecord.Place: Match] = [:]
        for offset in stride(from: 0, to: probes.count, by: LedgerLimits.readsPerTransaction) {
            let rows = Array(probes[offset...].prefix(LedgerLimits.readsPerTransaction))
            let refusals = Dictionary(
                try await client.refusedRows(rows, account: owner).map { ($0.row, $0) }
            ) { first, _ in first }
            for index in stride(from: 0, to: rows.count, by: 2) {
                let (probe, first, second) = (rows[index], refusals[index], refusals[index + 1])
                guard first?.refusalCode == .counterNotLater, first?.limit == probe.end.rawValue
                else { continue }
                // Only a counter of zero has none below it.
                let energy = WattHours(
                    second?.refusalCode == .counterLower ? second?.limit ?? 0 : 0)
                for record in records[probe.device] ?? [] where record.end == probe.end {
                    matches[record.place] = Match(
                        isSame: record.mayCount(as: energy), energy: energy, read: nil)
                }
            }
        }
        return matches
    }

    /// Whether an entry's readings are for attestors.
    mutating func isEvidence(_ entry: LogIndex) async throws -> Bool {
        if let known = evidenceEntries[entry] { return known }
        let found: Bool = try await client.find(.verification(entry)) != nil
        evidenceEntries[entry] = found
        return found
    }

    /// The row of a read as it was submitted.
    private mutating func submitted(_ read: Read) async throws -> ReadRow? {
        if entries[read.entry] == nil {
            if entries.count >= RecordedReads.entryLimit { entries = [:] }
            entries[read.entry] = try await RecordedReads.rows(of: read.entry, client)
        }
        guard let rows = entries[read.entry], read.place < UInt64(rows.count) else { return nil }
        return rows[Int(read.place)]
    }

    /// The reads of an entry as they were submitted.
    package static func rows(of entry: LogIndex, _ client: NodeClient) async throws -> [ReadRow] {
        let id = try await client.get(.entry(entry)).id
        let bytes = Data(try await client.bytes(.transactionBytes(id)))
        guard
            let envelope = try? ProtoSignedTransaction(
                canonical: bytes, limit: LedgerLimits.transactionBytes),
            let rows = envelope.reads.rows()
        else { throw ClientFailure.failed("the node's transaction \(id) is damaged") }
        return rows
    }
}
