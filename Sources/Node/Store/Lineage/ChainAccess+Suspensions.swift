import GRDB
package import Ledger
import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    func suspendedDevices() throws -> [UInt64] {
        try leaves(
            from: .suspension(.device(DeviceID(0))), upTo: .suspension(.device(DeviceID(.max))),
            limit: .max
        ).map(\.key.word1)
    }

    /// The devices that are suspended, or whose owners are, ascending.
    package func suspended(among devices: DeviceRanges) throws -> [DeviceID] {
        let checksDevices: Bool = try hasSuspendedDevices()
        let checksOwners: Bool = try hasSuspendedAccounts()
        var owners: [UInt64: Bool] = [:]
        return try devices.devices.filter { id in
            if checksDevices, try suspension(of: .device(id)) != nil { return true }
            guard checksOwners, let owner = try outline(of: id, at: .maximum)?.owner else {
                return false
            }
            if owners[owner] == nil {
                owners[owner] = try account(AccountID(owner))?.status == .suspended
            }
            return owners[owner] == true
        }
    }

    private func hasSuspendedAccounts() throws -> Bool {
        try run(.accountStatus, UInt64(ProtoAccountStatus.suspended.rawValue)).seek(0) != nil
    }

    /// Notes on the D-RECs whose device or producer is suspended now.
    func suspendedSources(of range: DRECRange) throws -> [Standing.Fact] {
        try drecs(in: range, from: suspendedDevices()).map { .note(.deviceSuspended, $0) }
            + ofSuspendedProducers(in: range).map { .note(.producerSuspended, $0) }
    }

    private func ofSuspendedProducers(in range: DRECRange) throws -> [DRECRange] {
        func isSuspended(_ owner: UInt64?) throws -> Bool {
            try owner.flatMap { try account(AccountID($0)) }?.status == .suspended
        }
        guard try hasSuspendedAccounts(),
            let project = try message(ProtoProjectValue.self, for: .project(range.series.project))
        else { return [] }
        guard project.kind == .reservation else {
            return try isSuspended(project.owner) ? [range] : []
        }
        // A reservation's project belongs to the buyer, and may have many producers.
        let devices: [UInt64] = try self.devices(behind: range).map(\.rawValue)
        return try drecs(
            in: range,
            from: devices.filter { try isSuspended(lastRevision(of: DeviceID($0))?.value.owner) })
    }

    /// The D-RECs of a range that have any energy of some devices, in placements that pass a test.
    func drecs(
        in range: DRECRange, from devices: [UInt64],
        where isMeant: (PlacementRow) -> Bool = { _ in true }
    ) throws -> [DRECRange] {
        try energy(in: range, from: devices, where: isMeant).compactMap {
            DRECRange(series: range.series, touching: $0)
        }.merged
    }

    /// The same as watt-hours of the series' axis, ascending.
    func energy(in range: DRECRange, from devices: [UInt64], where isMeant: (PlacementRow) -> Bool)
        throws -> [Range<UInt64>]
    {
        guard !devices.isEmpty else { return [] }
        let rows: PlacementCursor = try placements(behind: range, from: Set(devices))
        // Joined while they are read, since a fleet has millions of them in a few runs.
        var energy: [Range<UInt64>] = []
        while let row = try rows.next() {
            guard isMeant(row) else { continue }
            var start: UInt64 = row.offset
            if energy.last?.upperBound == start { start = energy.removeLast().lowerBound }
            energy.append(start..<row.end)
        }
        return energy.map { $0.clamped(to: range.energy) }
    }
}
