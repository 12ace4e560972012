import GRDB
import Ledger
import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// The energy of a series from before this node's snapshot, and the devices that it may be
    /// from. Nil if the node knows the source of every watt-hour.
    func earlierEnergy(of series: SeriesID) throws -> (energy: Range<UInt64>, devices: [UInt64])? {
        guard let energy = try earlierWattHours(of: series),
            let project = try message(ProtoProjectValue.self, for: .project(series.project))
        else { return nil }
        let devices: [UInt64] = try recordedDevices(for: project).filter {
            try fits(DeviceID($0), project)
        }
        return (energy, devices)
    }

    /// Whether a device that meets a condition may have given energy to a project.
    func hasPossibleSource(of id: PoolID, where isMeant: (DeviceID) throws -> Bool) throws
        -> Bool
    {
        guard let project = try message(ProtoProjectValue.self, for: .project(id)) else {
            return false
        }
        return try recordedDevices(for: project).contains {
            try isMeant(DeviceID($0)) && fits(DeviceID($0), project)
        }
    }

    private func recordedDevices(for project: ProtoProjectValue) throws -> [UInt64] {
        // A reservation's project belongs to the buyer, so any producer may have delivered to it.
        guard project.kind != .reservation else {
            return try UInt64.fetchAll(db, sql: "SELECT device FROM device_total WHERE wh > 0")
        }
        return try UInt64.fetchAll(
            db,
            sql: """
                SELECT device FROM account_device CROSS JOIN device_total USING (device)
                WHERE account = ? AND wh > 0
                """, arguments: [Int64(bitPattern: project.owner)])
    }

    private func fits(_ device: DeviceID, _ project: ProtoProjectValue) throws -> Bool {
        try lastRevision(of: device)?.value.details.country == project.country
            && (project.kind != .reservation || baseline(of: device).assignedUntil > 0)
    }

    /// The D-RECs of a range whose sources this node does not know.
    func earlierDRECs(in range: DRECRange) throws -> [DRECRange] {
        guard let energy = try earlierWattHours(of: range.series),
            let part = DRECRange(series: range.series, touching: energy)?.intersection(range)
        else { return [] }
        return [part]
    }

    /// All earlier D-RECs that may have energy of a device.
    func earlierDRECs(possiblyOf device: DeviceID) throws -> [DRECRange] {
        guard try base() != nil, let owner = try lastRevision(of: device)?.value.owner,
            try Bool.fetchOne(
                db, sql: "SELECT wh > 0 FROM device_total WHERE device = ?", arguments: [device.sql]
            ) == true
        else { return [] }
        var found: [DRECRange] = []
        try forEachLeaf(of: .series) { key, bytes in
            let issued: UInt64 = try decode(ProtoSeriesValue.self, bytes, key).issuedWattHours
            guard let range = DRECRange(series: key.series, touching: 0..<issued),
                let project = try message(
                    ProtoProjectValue.self, for: .project(key.series.project)),
                project.owner == owner || project.kind == .reservation, try fits(device, project)
            else { return }
            found += try earlierDRECs(in: range)
        }
        return found
    }

    /// The D-RECs that are in doubt here, and may be available on a node with the whole history.
    package func doubtedEarlierDRECs() throws -> [DRECRange] {
        guard try base() != nil else { return [] }
        return try suspendedRuns().flatMap { try earlierDRECs(in: $0) }.merged
    }

    private func earlierWattHours(of series: SeriesID) throws -> Range<UInt64>? {
        guard try base() != nil, try !isAttested(series),
            let issued = try message(ProtoSeriesValue.self, for: .series(series))?.issuedWattHours
        else { return nil }
        let first: UInt64? = try placements(of: series).next()?.offset
        let end: UInt64 = first ?? issued
        return end > 0 ? 0..<end : nil
    }
}
