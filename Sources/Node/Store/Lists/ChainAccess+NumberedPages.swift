import GRDB
package import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess: NumberedPages {
    // MARK: Devices

    package func devices(matching filter: DeviceFilter, at time: Timestamp) throws -> [DeviceID] {
        // Only numbers are written into the SQL.
        var conditions: [String] = [
            filter.country.map { "country = \($0.word)" },
            filter.mostWatts.map { "watts <= \($0)" },
            filter.commissioned.map {
                "commissioned BETWEEN \($0.lowerBound.sql) AND \($0.upperBound.sql)"
            },
            filter.isUnreserved ? "NOT closed" : nil,
        ].compactMap(\.self)
        var tables: String = "device_summary"
        if let scope = filter.scope {
            tables =
                "account_device"
                + (conditions.isEmpty ? "" : " CROSS JOIN \(tables) USING (device)")
            conditions.append("account IN (\(try numbers(in: scope)))")
        }
        let matches: String = (conditions + ["TRUE"]).joined(separator: " AND ")
        var found: [DeviceID] = try Int64.fetchAll(
            db, sql: "SELECT device FROM \(tables) WHERE \(matches) ORDER BY device DESC"
        ).map { DeviceID(unsigned($0)) }
        if filter.isUnreserved {
            found.removeAll(where: try takenDevices(at: time).contains)
        }
        guard
            filter.isOnGrid != nil || !filter.offTakers.isEmpty
                || !(filter.fuelCodes + filter.typeCodes).isEmpty
        else { return found }
        // In ascending order the store reads the devices ahead.
        return try found.reversed().filter { id in
            guard let details = try lastRevision(of: id)?.value.details else { return false }
            return filter.isOnGrid != !details.isOnGrid
                && (filter.offTakers.isEmpty || filter.offTakers.contains(details.offTaker))
                && (filter.fuelCodes.isEmpty || filter.fuelCodes.contains(details.fuelCode))
                && (filter.typeCodes.isEmpty || filter.typeCodes.contains(details.typeCode))
        }.reversed()
    }

    private func takenDevices(at time: Timestamp) throws -> Set<DeviceID> {
        var assigned: Set<DeviceID> = []
        try forEachLeaf(of: .assignment) { key, _ in assigned.insert(DeviceID(key.word0)) }
        var promises: PromiseCheck = try PromiseCheck(self, at: time)
        return try assigned.filter { try promises.has($0, from: time, until: .maximum) }
            .union(suspendedDevices().map { DeviceID($0) })
    }

    package func devicesVersion() throws -> [UInt64] {
        let actions: [ActionName] = [
            .registerDevices, .updateDevice, .closeDevice, .suspendDevice, .assignDevices,
            .answerReservation, .changeReservation, .changeDelegation, .takeOver,
        ]
        return try [end(of: actions)] + proposalsVersion()
    }

    package func unavailable(_ devices: [DeviceID], in period: Range<Timestamp>, at time: Timestamp)
        throws -> [DeviceID]
    {
        var promises: PromiseCheck = try PromiseCheck(self, at: time)
        let suspended: Set<UInt64> = Set(try suspendedDevices())
        return try devices.filter {
            try DeviceSummary.read($0.rawValue, from: self)?.isClosed != false
                || suspended.contains($0.rawValue)
                || promises.has($0, from: period.lowerBound, until: period.upperBound)
        }
    }

    private func numbers(in scope: TotalsQuery) throws -> String {
        try accounts(in: scope).map { "\($0.sql)" }.joined(separator: ",")
    }

    // MARK: Readings

    package func reads(of device: DeviceID, ending period: ClosedRange<Timestamp>, rows: Range<Int>)
        throws -> (items: [ReadRecord], total: Int)
    {
        let first: Timestamp =
            try reads(of: device, before: period.lowerBound, limit: 1).first?.window.start
            ?? period.lowerBound
        var items: [ReadRecord] = []
        var total: Int = 0
        let all: ReadingCursor = readings(
            of: device, starting: first.rawValue..<period.upperBound.rawValue, .oldestFirst)
        while let reading = try all.next() {
            guard period.contains(reading.window.end) else { continue }
            if rows.contains(total) { items.append(reading) }
            total += 1
        }
        return (items, total)
    }

    package func isIssued(_ read: ReadRecord) throws -> Bool {
        try unissuedRows(of: read.entry)?.contains(Int(read.row)) == false
    }

    /// Nil if no row is issued.
    private func unissuedRows(of entry: LogIndex) throws -> RowMarks? {
        if let value = try message(ProtoVerificationValue.self, for: .verification(entry)) {
            return value.standing.isEmpty ? nil : RowMarks()
        }
        guard let value = try evidence(entry)?.value else { return RowMarks() }
        return value.mintedAt == 0 ? nil : RowMarks(value.waiting)
    }

    package func unissuedEnergy(of scope: TotalsQuery) throws -> [DeviceID: UInt64] {
        let owners: Set<UInt64> = Set(try accounts(in: scope).map(\.rawValue))
        var entries: [UInt64] = try postings([.verificationOwner], of: scope)
        try forEachLeaf(of: .evidence) { key, value in
            if owners.contains(try decode(ProtoEvidenceValue.self, value, key).account) {
                entries.append(key.word0)
            }
        }
        var energy: [DeviceID: UInt64] = [:]
        for entry in Set(entries).map({ LogIndex($0) }) {
            let rows: RowMarks? = try unissuedRows(of: entry)
            if rows?.isEmpty == true { continue }
            let recorded: [ReadRecord]? = try reads(
                by: entry, from: 0, limit: LedgerLimits.readsPerTransaction
            )?.filter { rows?.contains(Int($0.row)) ?? true }
            // Withdrawn and corrected readings are not in the device's total either.
            for window in recorded?.map(\.window) ?? []
            where try reading(of: window.device, at: window.start.rawValue)?.entry == entry {
                energy[window.device, default: 0] += window.energy.rawValue
            }
        }
        return energy
    }

    // MARK: Reservations

    package func reservations(of scope: TotalsQuery, rows: Range<Int>) throws
        -> (items: [LogIndex], total: Int)
    {
        let all: [UInt64] = try postings([.reservationBuyer, .reservationOwner], of: scope)
        return (all[rows.clamped(to: all.indices)].map { LogIndex($0) }, all.count)
    }

    private func postings(_ facets: [Facet], of scope: TotalsQuery) throws -> [UInt64] {
        let list: String = facets.map { "\($0.rawValue)" }.joined(separator: ",")
        return try Int64.fetchAll(
            db,
            sql: """
                SELECT DISTINCT item FROM posting
                WHERE facet IN (\(list)) AND value IN (\(try numbers(in: scope))) ORDER BY item DESC
                """
        ).map { unsigned($0) }
    }

    /// The energy that one entry added to a series.
    private struct Stretch {
        let entry: LogIndex
        let series: SeriesID
        let energy: Range<UInt64>
    }

    package func deliveries(to projects: [PoolID], rows: Range<Int>) throws
        -> (items: [(entry: LogIndex, devices: [ReadWindow])], total: Int)
    {
        let stretches: [LogIndex: [Stretch]] = Dictionary(
            grouping: try projects.flatMap(stretches), by: \.entry)
        let entries: [LogIndex] = stretches.keys.sorted(by: >)
        return (
            try entries[rows.clamped(to: entries.indices)].map {
                ($0, try windows(in: stretches[$0] ?? []))
            }, entries.count
        )
    }

    /// Receipts say where an entry's energy ends, so only one placement of each entry is read.
    private func stretches(of project: PoolID) throws -> [Stretch] {
        var found: [Stretch] = []
        for series in try seriesIDs(of: project) {
            var end: UInt64 = 0
            while let row = try placements(of: series, in: end..<UInt64.max).first(where: {
                $0.device > 0
            }) {
                end =
                    try transaction(at: row.entry)?.receipt.events.flatMap(\.issues).first {
                        $0.project == project.rawValue && $0.vintage == series.vintage
                            && ($0.offset..<$0.offset + $0.length).contains(row.offset)
                    }.map { $0.offset + $0.length } ?? row.end
                found.append(Stretch(entry: row.entry, series: series, energy: row.offset..<end))
            }
        }
        return found
    }

    private func windows(in stretches: [Stretch]) throws -> [ReadWindow] {
        let rows: [PlacementRow] = try stretches.flatMap {
            try Array(placements(of: $0.series, in: $0.energy).filter { $0.device > 0 })
        }
        return try Dictionary(grouping: rows, by: \.source).sorted { $0.key < $1.key }.map {
            device, rows in
            let first: Timestamp = rows.map(\.start).reduce(.maximum, min)
            let last: Timestamp = rows.map(\.start).reduce(first, max)
            return ReadWindow(
                device: device, start: first,
                end: try reading(of: device, at: last.rawValue)?.window.end ?? first,
                energy: WattHours(rows.reduce(0) { $0 + $1.length }), kind: .unspecified)
        }
    }
}
