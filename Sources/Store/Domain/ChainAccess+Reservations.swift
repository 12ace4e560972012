package import Catalogue
import GRDB
import Ledger
package import Primitives
import Wire

/// What came to reservations, and which devices they ask for.
extension ChainAccess {
    /// The key of a sum: a project and a month.
    private static func key(_ project: UInt64, _ month: UInt64) -> UInt64 { project << 24 | month }

    /// Adds what an entry placed for buyers who had reserved it.
    func countReserved(by applied: AppliedTransaction, in tallies: inout TallyChanges) {
        var projects: Set<UInt64> = []
        for case .energyPlaced(let placed)? in applied.receipt.events.map(\.event) {
            projects.formUnion(placed.issues.filter { $0.reservation > 0 }.map(\.project))
        }
        guard !projects.isEmpty else { return }
        for placement in applied.placements
        where projects.contains(placement.series.project.rawValue) {
            let month = UInt64(CivilMonth(placement.start).ordinal)
            tallies.add(
                .reservedByMonth, ChainAccess.key(placement.series.project.rawValue, month),
                placement.length)
        }
    }

    /// Makes the same sums anew from the placements that are here.
    func countAllReserved(in tallies: inout TallyChanges) throws {
        var projects: [UInt64] = []
        try forEachLeaf(of: .project) { key, value in
            let project = try decode(ProtoProjectValue.self, value, key)
            if project.reservation > 0 { projects.append(key.word0) }
        }
        for project in projects {
            var missing =
                try self.project(ProjectID(project))?.series
                .reduce(0) { $0 &+ $1.value.issuedWattHours } ?? 0
            let rows = try Row.fetchCursor(
                db, sql: "SELECT start, length FROM placement WHERE project = ?",
                arguments: [Int64(bitPattern: project)])
            while let row = try rows.next() {
                let (start, length) = (unsigned(row[0]), unsigned(row[1]))
                let month = UInt64(CivilMonth(Timestamp(start)).ordinal)
                tallies.add(.reservedByMonth, ChainAccess.key(project, month), length)
                missing &-= length
            }
            tallies.add(.reservedByMonth, ChainAccess.key(project, 0), missing)
        }
    }

    /// What came to the projects of a reservation, the latest month first; month 0 for what this
    /// node does not hold.
    package func reservedMonths(of projects: [ProjectID]) throws -> [ReservedMonth] {
        var months: [UInt64: UInt64] = [:]
        for project in projects {
            let rows = try Row.fetchAll(
                db, sql: "SELECT key, value FROM tally WHERE topic = ? AND key >= ? AND key < ?",
                arguments: [
                    Tally.reservedByMonth.rawValue,
                    Int64(bitPattern: ChainAccess.key(project.rawValue, 0)),
                    Int64(bitPattern: ChainAccess.key(project.rawValue + 1, 0)),
                ])
            for row in rows { months[unsigned(row[0]) & 0xff_ffff, default: 0] += unsigned(row[1]) }
        }
        return months.sorted { $0.key > $1.key }.map {
            ReservedMonth(
                CivilMonth(ordinal: UInt32(truncatingIfNeeded: $0.key)), WattHours($0.value))
        }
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
        for device in value.devices.devices where last.map({ device > $0 }) ?? true {
            guard found.count < limit else { break }
            guard let record = try deviceRecord(device, at: time),
                owner.map({ record.value.owner == $0.rawValue }) ?? true
            else { continue }
            let assignment = try message(
                ProtoAssignmentValue.self, for: .assignment(device, start: value.terms.start))
            let isGiven = assignment.map { value.projects.contains($0.project) } ?? false
            let (start, end) = (Timestamp(value.terms.start), Timestamp(value.terms.end))
            let isTaken = try !isGiven && isPromised(device, from: start, until: end, at: time)
            found.append(ReservedDevice(record, isGiven: isGiven, isPromised: isTaken))
        }
        return found
    }
}
