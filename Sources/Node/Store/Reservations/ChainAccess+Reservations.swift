import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import SwiftProtobuf
import Wire

/// What came to reservations, and which devices they ask for.
extension ChainAccess {
    /// The key of a sum: a project and a month.
    private static func key(_ project: UInt64, _ month: UInt64) -> UInt64 { project << 24 | month }

    /// Adds what a block placed for buyers who had reserved it, before its state is written.
    func countReserved(by block: FinalBlock, in tallies: inout TallyChanges) throws {
        let withdrawals = block.transactions.flatMap(\.withdrawals)
        if !withdrawals.isEmpty {
            let changes = Dictionary(block.changes.map { ($0.key, $0.value) }) { $1 }
            for one in withdrawals { try subtract(one, changes, from: &tallies) }
        }
        var reservations: [UInt64: StateKey] = [:]
        for applied in block.transactions {
            for case .energyPlaced(let placed)? in applied.receipt.events.lazy.map(\.event) {
                for issue in placed.issues where issue.reservation > 0 {
                    reservations[issue.project] = .reservation(LogIndex(issue.reservation - 1))
                }
            }
        }
        guard !reservations.isEmpty else { return }
        var changed: [StateKey: ProtoReservationValue] = [:]
        for case (let key, let value?) in block.changes where key.kind == .reservation {
            changed[key] = try decode(ProtoReservationValue.self, value, key)
        }
        let ends = try reservations.compactMapValues {
            try (changed[$0] ?? message(ProtoReservationValue.self, for: $0))?.terms.end
        }
        var months = LocalMonths(self, changes: block.changes.map { ($0.key, $0.value) })
        for applied in block.transactions {
            let reads = applied.transaction.reads
            for placement in applied.placements {
                let project = placement.series.project.rawValue
                let row = Int(placement.readIndex)
                guard let end = ends[project], reads.indices.contains(row) else { continue }
                let month = try months.month(of: reads[row].device, at: placement.start)
                let key = ChainAccess.key(project, UInt64(month.ordinal))
                tallies.add(.reservedByMonth, key, placement.length)
                if applied.receipt.time > end { tallies.add(.lateByMonth, key, placement.length) }
            }
        }
    }

    /// Takes withdrawn energy out of the months that it was delivered in.
    private func subtract(
        _ withdrawal: Withdrawal, _ changes: [StateKey: Data?], from tallies: inout TallyChanges
    ) throws {
        func current<Value: SwiftProtobuf.Message>(_ key: StateKey) throws -> Value? {
            guard case let value?? = changes[key] else {
                return try message(Value.self, for: key)
            }
            return try decode(Value.self, value, key)
        }
        var months = LocalMonths(self)
        let devices = Dictionary(withdrawal.windows.map { ($0.row, $0.window.device) }) { $1 }
        for (id, parts) in Dictionary(grouping: withdrawal.placements, by: \.series.project) {
            guard let project: ProtoProjectValue = try current(.project(id)),
                project.reservation > 0,
                let reservation: ProtoReservationValue = try current(
                    .reservation(LogIndex(project.reservation - 1)))
            else { continue }
            // Nil for energy from before this node's snapshot, which has no month here.
            let time = try lineageEntry(at: withdrawal.entry, meeting: [])?.time
            for part in parts {
                var month: UInt64 = 0
                if time != nil, let device = devices[Int(part.readIndex)] {
                    month = UInt64(try months.month(of: device, at: part.start).ordinal)
                }
                let key = ChainAccess.key(id.rawValue, month)
                tallies.add(.reservedByMonth, key, 0 &- part.length)
                if let time, time.rawValue > reservation.terms.end {
                    tallies.add(.lateByMonth, key, 0 &- part.length)
                }
            }
        }
    }

    /// Makes the same sums anew from the placements that are here.
    func countAllReserved(in tallies: inout TallyChanges) throws {
        var ends: [UInt64: UInt64] = [:]
        try forEachLeaf(of: .reservation) { key, value in
            let reservation = try decode(ProtoReservationValue.self, value, key)
            for project in reservation.projects { ends[project] = reservation.terms.end }
        }
        var months = LocalMonths(self)
        for (project, end) in ends {
            var entry: LineageEntry?
            var missing =
                try self.project(PoolID(project))?.series
                .reduce(0) { $0 &+ $1.value.issuedWattHours } ?? 0
            let rows: some Cursor<PlacementRow> = try AnyCursor(seriesIDs(of: PoolID(project)))
                .flatMap { try placements(of: $0) }
            while let row = try rows.next() {
                let length: UInt64 = row.length
                missing &-= length
                // Withdrawn energy has a device below 0, and energy that nobody generated has none.
                guard row.device > 0 else { continue }

                let month = UInt64(try months.month(of: row.source, at: row.start).ordinal)
                tallies.add(.reservedByMonth, ChainAccess.key(project, month), length)
                let index: LogIndex = row.entry
                if entry?.index != index { entry = try lineageEntry(at: index, meeting: []) }
                if let entry, entry.time.rawValue > end {
                    tallies.add(.lateByMonth, ChainAccess.key(project, month), length)
                }
            }
            tallies.add(.reservedByMonth, ChainAccess.key(project, 0), missing)
        }
    }

    /// What came to the projects of a reservation, the latest month first; month 0 for what this
    /// node does not hold.
    package func reservedMonths(of projects: [PoolID]) throws -> [ReservedMonth] {
        let late = try sums(.lateByMonth, of: projects)
        return try sums(.reservedByMonth, of: projects).sorted { $0.key > $1.key }.map {
            ReservedMonth(
                CivilMonth(ordinal: UInt32(truncatingIfNeeded: $0.key)), WattHours($0.value),
                late: WattHours(late[$0.key] ?? 0))
        }
    }

    private func sums(_ tally: Tally, of projects: [PoolID]) throws -> [UInt64: UInt64] {
        var months: [UInt64: UInt64] = [:]
        for project in projects {
            let rows = try Row.fetchAll(
                db, sql: "SELECT key, value FROM tally WHERE topic = ? AND key >= ? AND key < ?",
                arguments: [
                    tally.rawValue,
                    Int64(bitPattern: ChainAccess.key(project.rawValue, 0)),
                    Int64(bitPattern: ChainAccess.key(project.rawValue + 1, 0)),
                ])
            for row in rows { months[unsigned(row[0]) & 0xff_ffff, default: 0] += unsigned(row[1]) }
        }
        return months
    }

    /// The reservations that a device is given to and that are not over, the earliest first.
    package func promises(of device: DeviceID, at time: Timestamp) throws -> [DevicePromise] {
        try assignments(of: device).compactMap { given in
            let key = StateKey.reservation(given.reservation)
            guard let value = try message(ProtoReservationValue.self, for: key),
                !value.isOver(at: time)
            else { return nil }
            return DevicePromise(
                reservation: given.reservation, buyer: AccountID(value.buyer),
                start: Timestamp(given.start), end: Timestamp(given.end))
        }
    }

    package func waiting(for reservation: LogIndex, of owner: AccountID?, at time: Timestamp) throws
        -> ReservationWaiting
    {
        var waiting: ReservationWaiting = .init()
        guard let value = try message(ProtoReservationValue.self, for: .reservation(reservation)),
            value.awaitsMints(at: time), value.terms.start < value.terms.end
        else { return waiting }
        let needsApproval: Bool = try parameters(at: time)?.requiresApprovals(at: time) ?? false
        let records: StoredRecords = .init(access: self, time: time)
        for device in value.devices.devices where try assignment(of: device, to: value) != nil {
            guard try owner == nil || lastRevision(of: device)?.value.owner == owner?.rawValue
            else { continue }
            waiting.add(try records.oversight(of: .device(device)), needsApproval: needsApproval)
        }
        return waiting
    }

    package func openAssignment(of device: DeviceID) throws -> OpenAssignment? {
        if let tie = try baseline(of: device).ties.last, tie.project > 0 {
            return OpenAssignment(project: PoolID(tie.project), start: Timestamp(tie.from))
        }
        guard let (start, given) = try givenTimes(of: device).last,
            given.end == Timestamp.maximum.rawValue,
            try message(ProtoProjectValue.self, for: .project(PoolID(given.project)))?.kind
                == .attested
        else { return nil }
        return OpenAssignment(project: PoolID(given.project), start: Timestamp(start))
    }

    /// Devices that a reservation asks for, in ascending order; nil where there is no such
    /// reservation.
    ///
    /// - Parameter owner: nil for all owners.
    package func reservedDevices(
        of entry: LogIndex, owner: AccountID?, after last: DeviceID?, limit: Int, at time: Timestamp
    ) throws -> [ReservedDevice]? {
        guard let value = try message(ProtoReservationValue.self, for: .reservation(entry)) else {
            return nil
        }
        var found: [ReservedDevice] = []
        var promises = try PromiseCheck(self, at: time)
        for device in value.devices.devices where last.map({ device > $0 }) ?? true {
            guard found.count < limit else { break }
            guard let record = try deviceRecord(device, at: time),
                owner.map({ record.value.owner == $0.rawValue }) ?? true
            else { continue }
            let isGiven = try assignment(of: device, to: value) != nil
            let (start, end) = (Timestamp(value.terms.start), Timestamp(value.terms.end))
            let isTaken = try !isGiven && promises.has(device, from: start, until: end)
            var item: ReservedDevice = ReservedDevice(record, isGiven: isGiven, isPromised: isTaken)
            item.isSuspended = try suspension(of: .device(device)) != nil
            found.append(item)
        }
        return found
    }
}
