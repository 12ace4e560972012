package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// Turns a file's payments into the readings that the ledger still lacks.
package struct PaymentImport: Sendable {
    /// Returns the payments that a portal already has.
    package typealias Earlier = @Sendable ([DeviceID]) async throws -> [DeviceID: PaymentHistory]

    /// The file's payments for one device, which a portal keeps.
    package struct Payer: Sendable {
        package let device: DeviceWindow.Device
        package let addsUp: Bool
        package fileprivate(set) var payments: [PaymentHistory.Payment]
        /// The time that the import itself records, or reports as refused.
        package fileprivate(set) var handled: RangeSet<Timestamp> = .init()
        /// The time that counts as handled no more: it is unpaid, or its reading has to go.
        package fileprivate(set) var reopened: RangeSet<Timestamp> = .init()
        /// The new ``Intake/PaymentHistory/unpaid``.
        package fileprivate(set) var unpaid: RangeSet<Timestamp> = .init()
    }

    private typealias Reading = (period: Range<Timestamp>, energy: WattHours)

    private struct Device {
        let facts: ResolvedDevice
        let rows: [PaymentFile.Payment]
        var payer: Payer
        /// By the time of their payment.
        let periods: [Timestamp: Range<Timestamp>]
        let earlier: Set<Timestamp>
        /// The time that was paid before this file, and no longer is.
        let dropped: RangeSet<Timestamp>
        let paid: RangeSet<Timestamp>
        let old: PaymentHistory
        let sender: AccountID

        init(
            _ facts: ResolvedDevice, _ rows: [PaymentFile.Payment], after old: PaymentHistory,
            addsUp: Bool, sender: AccountID
        ) {
            self.sender = sender
            self.facts = facts
            self.rows = rows
            self.old = old
            payer = Payer(
                device: .init(facts.id, owner: facts.owner, nameHash: facts.nameHash),
                addsUp: addsUp,
                payments: rows.map { $0.entry(from: sender) })
            var history: PaymentHistory = old
            history.add(payer.payments)
            earlier = Set((old.sent + old.inbox).map(\.paid))
            periods = Dictionary(
                uniqueKeysWithValues: PaidTime.periods(of: history.days, addsUp: addsUp))
            paid = RangeSet(periods.values)
            // Most files only add payments. An early one cuts another short, which is no mistake.
            let isChanged: Bool =
                !history.sent.starts(with: old.sent) || rows.contains { $0.days == 0 }
            dropped =
                isChanged
                ? RangeSet(PaidTime.periods(of: old.days, addsUp: addsUp).map(\.period))
                    .subtracting(paid) : .init()
        }

        /// Adds the readings of reversed payments that were recorded elsewhere.
        func dropped(among recorded: [Reading]) -> RangeSet<Timestamp> {
            let reversed: Set<Timestamp> = .init(
                rows.filter { $0.days == 0 && !paid.contains($0.start) }.map(\.start))
            let periods: [Range<Timestamp>] = recorded.map(\.period).filter {
                reversed.contains($0.lowerBound)
            }
            return dropped.union(RangeSet(periods).subtracting(paid))
        }

        /// The rows that give a known id another time.
        var moved: [PaymentFile.Payment] {
            rows.filter { row in
                row.days > 0 && row.id > 0
                    && old.sent.contains { $0.id == row.id && $0.paid != row.start }
            }
        }

        /// Whether a row's days are new, and add to those of payments that the portal has.
        func isCarried(_ row: PaymentFile.Payment) -> Bool {
            payer.addsUp && !earlier.isEmpty && !earlier.contains(row.start)
        }

        /// A payment that has become shorter is a correction, which only a replacement makes.
        func withoutShortened(_ recorded: [Reading]) -> [Reading] {
            let starts: Set<Timestamp> = .init(rows.map(\.start).filter { periods[$0] != nil })
            return recorded.filter {
                !starts.contains($0.period.lowerBound) || RangeSet($0.period).isSubset(of: paid)
            }
        }

        var span: DevicePeriod {
            let own: [Timestamp] = rows.flatMap {
                [$0.start, periods[$0.start]?.upperBound ?? $0.start]
            }
            let unpaid: RangeSet<Timestamp> = dropped.union(old.unpaid)
            let times: [Timestamp] =
                (own + unpaid.ranges.flatMap { [$0.lowerBound, $0.upperBound] }).sorted()
            return DevicePeriod(facts.id, from: times[0], to: times[times.count - 1])
        }
    }

    /// A batch of the file's devices, with what the ledger and the portal have of them.
    private struct Batch {
        var devices: [Device] = []
        var readings: [DeviceID: [RecordedReads.Read]] = [:]
        var tooFarAhead: [PaymentFile.Payment] = []
        var ofUnknownDevices: [PaymentFile.Payment] = []
    }

    private(set) var file: PaymentFile
    /// Saves the import of the readings a second look-up.
    private(set) var resolved: [ExternalID: ResolvedDevice] = [:]
    /// Late payments that have moved the days of recorded ones.
    private(set) var carriedRows: Int = 0
    package private(set) var payers: [Payer] = []
    /// The devices with readings whose payment was reversed or changed.
    private(set) var overstated: [UnpaidReadings] = []
    private var rule: PaymentEnergy
    private let client: NodeClient
    let isKept: Bool

    init(_ file: PaymentFile, _ recorded: RecordedReads) async throws {
        self.file = file
        client = recorded.client
        isKept = recorded.earlierPayments != nil
        rule = try await PaymentEnergy(client)
        // Reversals come first, so that a payment of the same time and without an id stands.
        let byDevice: [[PaymentFile.Payment]] = Dictionary(
            grouping: file.reversals + file.payments, by: \.device
        ).values.sorted { $0[0].line < $1[0].line }
        var sender: AccountID = recorded.owner
        if let key = recorded.senderKey { sender = try await client.get(.key(key)).account }
        try await deriveAll(byDevice, from: sender, recorded)
    }

    mutating func forget(corrected names: Set<ExternalID>) {
        let devices: Set<DeviceID> = .init(names.compactMap { resolved[$0]?.id })
        overstated.removeAll { devices.contains($0.device.id) }
        for index in payers.indices where devices.contains(payers[index].device.id) {
            payers[index].unpaid = .init()
        }
    }

    private mutating func deriveAll(
        _ byDevice: [[PaymentFile.Payment]], from sender: AccountID, _ recorded: RecordedReads
    ) async throws {
        try await forEachAhead(byDevice.batched(upTo: DevicePeriod.requestLimit), atMost: 3) {
            try await Self.lookUp($0, from: sender, recorded)
        } take: { _, batch in
            for row in batch.tooFarAhead where row.days > 0 {
                file.refuse(row, Phrase("The payment’s time is over a month ahead."))
            }
            // The importer refuses them as it does any row of an unknown device.
            for row in batch.ofUnknownDevices where row.days > 0 {
                file.derive([(row.start..<row.end, .zero)], from: row)
            }
            for device in batch.devices {
                resolved[device.rows[0].device] = device.facts
                let reads: [RecordedReads.Read] = batch.readings[device.facts.id, default: []]
                try await take(device, reads.sorted { $0.row.start < $1.row.start })
            }
        }
    }

    private static func lookUp(
        _ batch: [[PaymentFile.Payment]], from sender: AccountID, _ source: RecordedReads
    ) async throws -> Batch {
        var recorded: RecordedReads = source
        let client: NodeClient = source.client
        var found: Batch = .init()
        try await recorded.resolve(batch.map { $0[0].device })
        var known: [(facts: ResolvedDevice, rows: [PaymentFile.Payment])] = []
        let horizon: UInt64 = client.clock.seconds + PaymentFile.usualDays * Timestamp.secondsPerDay
        for var rows in batch {
            found.tooFarAhead += rows.filter { $0.start.rawValue > horizon }
            rows.removeAll { $0.start.rawValue > horizon }
            guard !rows.isEmpty else { continue }
            if let facts = try await recorded.device(rows[0].device) {
                known.append((facts, rows))
            } else {
                found.ofUnknownDevices += rows
            }
        }
        let adding: Set<AccountID> = try await client.addingCredit(
            among: Set(known.map(\.facts.owner)))
        let histories: [DeviceID: PaymentHistory] =
            try await recorded.earlierPayments?(known.map(\.facts.id)) ?? [:]
        found.devices = known.map {
            Device(
                $0, $1, after: histories[$0.id, default: .init()],
                addsUp: adding.contains($0.owner), sender: sender)
        }
        found.readings = try await recorded.reads(touching: found.devices.map(\.span))
        return found
    }

    private mutating func take(_ device: Device, _ reads: [RecordedReads.Read]) async throws {
        let recorded: [Reading] = reads.map { ($0.period, $0.row.energy) }
        let dropped: RangeSet<Timestamp> = device.dropped(among: recorded)
        if recorded.contains(where: { !dropped.isDisjoint(RangeSet($0.period)) }) {
            // Recording the new time as well would count the payment twice.
            let moved: [PaymentFile.Payment] = device.moved
            for row in moved {
                file.refuse(
                    row,
                    Phrase(
                        "This payment is recorded for another time. Withdraw that reading first."))
            }
            let rest: [PaymentFile.Payment] = device.rows.filter { row in
                !moved.contains { $0.line == row.line }
            }
            if rest.isEmpty { return }
            guard moved.isEmpty else {
                return try await take(
                    Device(
                        device.facts, rest, after: device.old, addsUp: device.payer.addsUp,
                        sender: device.sender), reads)
            }
        }
        var payer: Payer = device.payer
        let claimed: RangeSet<Timestamp> = try await derive(device, recorded, &payer)
        let unpaid: RangeSet<Timestamp> = dropped.union(device.old.unpaid.subtracting(device.paid))
        let wrong: [RecordedReads.Read] = reads.filter { !unpaid.isDisjoint(RangeSet($0.period)) }
        let wrongTime: RangeSet<Timestamp> = .init(wrong.map(\.period))
        payer.unpaid = unpaid.intersection(wrongTime)
        payer.reopened = unpaid.union(wrongTime)
        if isKept, !payer.payments.isEmpty { payers.append(payer) }
        guard !wrong.isEmpty else { return }
        var found: UnpaidReadings = .init(
            device: device.facts, row: device.rows[0], time: payer.unpaid)
        // A command's file may lack payments, so it cannot tell which days to keep.
        for read in wrong where isKept && claimed.isDisjoint(RangeSet(read.period)) {
            if let paid = try await paidPart(of: read, device) { found.replacements.append(paid) }
        }
        overstated.append(found)
    }

    /// Nil for a reading of a meter.
    private mutating func paidPart(of read: RecordedReads.Read, _ device: Device) async throws
        -> Replacement?
    {
        guard let details = try await rule.details(of: device.facts, at: read.row.start, client)
        else { return nil }
        let row: PaymentFile.Payment = device.rows[0]
        let parts: RangeSet<Timestamp> = device.paid.intersection(RangeSet(read.period))
        let records: [Intake.ReadRecord] = parts.ranges.map {
            Intake.ReadRecord(
                line: row.line, externalID: row.device, start: $0.lowerBound, end: $0.upperBound,
                nanoWattHours: NanoWattHours(rule.energy($0, details)), kind: .history,
                isKindTold: false
            ).placed(registered: device.facts.registered, commissioned: device.facts.commissioned)
        }
        return Replacement(records: records, old: [read])
    }

    /// - Returns: the time for which the rows have new readings.
    private mutating func derive(_ device: Device, _ recorded: [Reading], _ payer: inout Payer)
        async throws -> RangeSet<Timestamp>
    {
        let valid: [Reading] = device.withoutShortened(recorded)
        var claimed: RangeSet<Timestamp> = .init()
        var previous: (start: Timestamp, readings: [Reading])?
        for row in device.rows where row.days > 0 {
            guard let period = device.periods[row.start] else {
                file.skipPayment()
                continue
            }
            guard
                let details = try await rule.details(
                    of: device.facts, at: period.lowerBound, client)
            else {
                file.refuse(
                    row,
                    Phrase(
                        "{device} measures what it generates: send its readings instead",
                        ["device": device.facts.id.description]))
                payer.payments.removeAll { $0 == row.entry(from: device.sender) }
                continue
            }
            if let previous, previous.start == row.start {
                file.derive(Array(previous.readings.prefix(1)), from: row)
                continue
            }
            let near: [Reading] = valid.filter { $0.period.overlaps(period) }
            let own: Range<Timestamp> = counted(period, of: row, device, near)
            let isOver: Bool = own.upperBound <= client.clock.now
            if isOver { payer.handled.insert(contentsOf: own) }
            let new: [Reading] = isOver ? readings(in: own, of: row, device, near, details) : []
            file.derive(new, from: row)
            if !new.isEmpty, !near.isEmpty, device.isCarried(row) { carriedRows += 1 }
            previous = (row.start, new)
            for reading in new { claimed.insert(contentsOf: reading.period) }
        }
        return claimed.subtracting(RangeSet(valid.map(\.period)))
    }

    /// Readings also show payments that neither this file nor the portal has.
    private mutating func counted(
        _ period: Range<Timestamp>, of row: PaymentFile.Payment, _ device: Device, _ near: [Reading]
    ) -> Range<Timestamp> {
        guard !device.payer.addsUp else {
            for other in near where !device.paid.contains(other.period.lowerBound) {
                file.overlapSeconds +=
                    min(other.period.upperBound, period.upperBound).rawValue
                    - period.lowerBound.rawValue
            }
            return period
        }
        var end: Timestamp = period.upperBound

        if !device.earlier.contains(row.start),
            let next = near.map(\.period.lowerBound).first(where: { $0 > row.start })
        {
            end = next
        }
        if row.namesDays, row.end > end { file.overlapSeconds += row.end.rawValue - end.rawValue }
        return row.start..<end
    }

    private func readings(
        in period: Range<Timestamp>, of row: PaymentFile.Payment, _ device: Device,
        _ near: [Reading], _ details: ProtoDeviceDetails
    ) -> [Reading] {
        guard let first = near.first else { return [(period, rule.energy(period, details))] }
        let free: [Range<Timestamp>] = RangeSet(period).subtracting(RangeSet(near.map(\.period)))
            .ranges.filter { $0.upperBound > device.facts.commissioned }
        // Time that is all recorded is known, unless the new days now follow those of later
        // payments.
        return free.isEmpty && !device.isCarried(row)
            ? [first] : free.map { ($0, rule.energy($0, details)) }
    }
}
