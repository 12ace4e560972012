import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Finding what can be reserved, and D-RECs that are wholly of some kind.
extension ChainAccess {
    /// Looks into an index or at a leaf for one answer: a tenth of a second. Enough for as many
    /// devices of a country as one reservation takes, and to see that there is no other.
    private static let looks = 2 * Int(LedgerLimits.devicesPerReservation) + 1

    /// Months of devices that are read for one answer.
    private static let months = 20_000

    /// Of lots, for one answer.
    private static let pages = 100

    /// Devices that are read ahead: what a search for a country's looks at, 6 MB of the 8 that a
    /// reader keeps.
    private static let firstDevices = 50_000

    /// Reads pages of devices into memory, so that the first search after a start need not.
    package func readDevicesAhead() throws {
        _ = try Int.fetchOne(
            db,
            sql: """
                SELECT sum(length(value)) FROM (
                    SELECT value FROM state WHERE key BETWEEN ? AND ? LIMIT ?)
                """,
            arguments: [
                Data(StateKey(.device).bytes), Data(StateKey(.device, .max, .max, .max).bytes),
                ChainAccess.firstDevices,
            ])
    }

    package func selection(
        _ criteria: DeviceCriteria, at time: Timestamp
    ) throws -> DeviceSelection {
        var selection = try selection(criteria, looks: ChainAccess.looks, at: time)
        guard selection.devices.isEmpty, criteria.after == nil else { return selection }
        for (name, wider) in criteria.wider {
            let found = try self.selection(wider, looks: ChainAccess.looks / 10, at: time)
            if !found.devices.isEmpty {
                selection.nearest.append(
                    DeviceSelection.Nearest(
                        without: name, count: UInt64(found.devices.count), isCut: found.isCut))
            }
        }
        return selection
    }

    private func selection(
        _ criteria: DeviceCriteria, looks: Int, at time: Timestamp
    ) throws -> DeviceSelection {
        var runs: [ItemRun] = []
        if let country = criteria.country { runs.append(try run(.deviceCountry, country.word)) }
        if let kind = criteria.kind { runs.append(try run(.deviceKind, UInt64(kind.rawValue))) }
        if let offTaker = criteria.offTaker {
            runs.append(try run(.deviceOffTaker, UInt64(offTaker.rawValue)))
        }
        if let owner = criteria.owner { runs.append(try run(.deviceAfter, of: owner.rawValue)) }
        if runs.isEmpty {
            let counters = try message(ProtoCountersValue.self, for: .counters)
            runs = [run(from: 1, to: counters?.nextDevice ?? 1)]
        }
        var promises = try PromiseCheck(self, at: time)
        let suspended: Set<UInt64> = Set(try suspendedDevices())
        var promised: [UInt64] = []
        var search = ListSearch(runs: runs, isDescending: false, steps: ListSteps(looks))
        // One more tells that they are too many.
        let most = Int(LedgerLimits.devicesPerReservation) + 1
        let page = try search.page(behind: criteria.after, limit: most) {
            number -> (number: UInt64, device: DeviceOutline)? in
            let id = DeviceID(number)
            guard let device = try outline(of: id, at: time), criteria.takes(device),
                !suspended.contains(number), criteria.among?.contains(id) ?? true,
                try !criteria.isReviewed || validReview(of: .device(id)) != nil
            else {
                return nil
            }
            if let from = criteria.freeFrom, let until = criteria.freeUntil,
                try promises.has(id, from: from, until: until)
            {
                promised.append(number)
                return nil
            }
            return (number, device)
        }
        var selection = try self.selection(of: page.items, criteria, at: time)
        let last = selection.devices.last?.rawValue
        selection.next = selection.devices.count < page.items.count ? last : page.next
        // What lies behind is the next answer's.
        let end = selection.next ?? .max
        selection.promised = UInt64(promised.count { $0 <= end })
        return selection
    }

    /// The first of some devices, as many and in as many runs as one reservation asks for.
    private func selection(
        of found: [(number: UInt64, device: DeviceOutline)], _ criteria: DeviceCriteria,
        at time: Timestamp
    ) throws -> DeviceSelection {
        var selection = DeviceSelection()
        var yields: [CountryCode?: UInt64] = [:]
        var runs = 0
        var months = 0
        for (number, device) in found {
            guard months < ChainAccess.months else { break }
            if selection.devices.last?.rawValue != number - 1 { runs += 1 }
            guard runs <= LedgerLimits.deviceRuns,
                selection.devices.count < LedgerLimits.devicesPerReservation
            else {
                selection.isFull = true
                break
            }
            let country = device.country
            if yields[country] == nil { yields[country] = try yearlyYield(of: country, at: time) }
            selection.devices.append(DeviceID(number))
            selection.owners.insert(device.owner)
            selection.capacity += device.capacityWatts
            let yearly = device.capacityWatts * (yields[country] ?? 0)
            selection.yearWattHours += yearly
            guard let from = criteria.freeFrom, let until = criteria.freeUntil,
                from < min(until, time)
            else { continue }
            let seconds = try recordedSeconds(
                of: DeviceID(number), from..<min(until, time), &months)
            selection.recordedWattHours += UInt64(
                clamping: UInt128(yearly) * UInt128(seconds)
                    / UInt128(365 * Timestamp.secondsPerDay))
        }
        return selection
    }

    /// - Parameter months: grows by the number of leaves that are read.
    private func recordedSeconds(
        of device: DeviceID, _ period: Range<Timestamp>, _ months: inout Int
    ) throws -> UInt64 {
        let found = try leaves(
            from: .deviceMonth(device, CivilMonth(period.lowerBound)),
            upTo: .deviceMonth(device, CivilMonth(period.upperBound)), limit: ChainAccess.months)
        months += found.count
        return try found.reduce(0) { sum, leaf in
            let month = CivilMonth(ordinal: UInt32(truncatingIfNeeded: leaf.key.word1))
            return try sum
                + decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key)
                .coveredSeconds(of: month, within: period)
        }
    }

    func outline(of id: DeviceID, at time: Timestamp) throws -> DeviceOutline? {
        try stored.withLast(
            atOrBefore: .device(id, effective: time.rawValue), downTo: .device(id, effective: 0)
        ) { DeviceOutline(leaf: $0) }
    }

    /// kWh for each kWp, which is Wh for each W.
    package func yearlyYield(of country: CountryCode?, at time: Timestamp) throws -> UInt64 {
        let own = try country.flatMap { try yield(of: $0, at: time) }
        return try own?.kwhPerKwp ?? parameters(at: time)?.defaultYieldKwhPerKwp ?? 0
    }

    // MARK: D-RECs

    /// Available D-RECs of an account that are wholly from devices of a kind, or for an off-taker:
    /// the oldest first, `count` at most. A page has no more runs than one transaction takes.
    package func matching(
        _ origin: EnergyOrigin, of owner: AccountID, atMost count: UInt64, after: LotPosition?,
        at time: Timestamp
    ) throws -> ListPage<DRECRange, LotPosition> {
        var filter = LotFilter(ListQuery<LotRecord>())
        (filter.owner, filter.status) = (owner, .active)
        filter.country = origin.country
        filter.deviceKind = origin.kind?.rawValue
        filter.offTaker = origin.offTaker?.rawValue
        let kinds: [Int] = filter.deviceKind.map { [$0] } ?? []
        let offTakers: [Int] = filter.offTaker.map { [$0] } ?? []
        let earlier: EarlierSources? = earlierSources(otherThan: kinds, offTakers: offTakers)
        var runs = MatchingRuns(wanted: count, after: after)
        var pages = 0
        let standing = StandingReader(self, at: time)
        for vintage in try origin.vintage.map({ [$0] }) ?? vintages(of: owner)
        where vintage >= after?.series.vintage ?? 0 {
            filter.vintage = vintage
            var position = try after.flatMap {
                try $0.series.vintage == vintage ? positionBeforeLot(at: $0) : nil
            }
            repeat {
                var search = LotSearch(self, filter, after: position, steps: .page)
                let page = try search.page(limit: 100)
                let available = try standing.assessed(page.items)
                    .filter { $0.grade ?? .declared >= origin.minGrade ?? .declared }
                    .flatMap(\.standing.parts).filter { $0.verdict == .available }.map(\.range)
                    .merged
                for part in try available.flatMap({
                    try wholly(kinds: kinds, offTakers: offTakers, in: $0, earlier)
                }) {
                    guard runs.add(part) else { return runs.page }
                }
                position = page.next
                pages += 1
                if let position, pages >= ChainAccess.pages {
                    return runs.page(searchedTo: position, in: vintage)
                }
            } while position != nil
        }
        return ListPage(items: runs.found, next: nil)
    }

    private func vintages(of owner: AccountID) throws -> [UInt32] {
        try Int64.fetchAll(
            db,
            sql: """
                SELECT DISTINCT vintage FROM lot_owner WHERE owner = ? AND status = ?
                ORDER BY vintage
                """,
            arguments: [owner.sql, ProtoLotStatus.active.rawValue]
        ).map { UInt32(truncatingIfNeeded: $0) }
    }

    /// A page may end inside a lot, so the next one starts with that lot again.
    private func positionBeforeLot(at position: LotPosition) throws -> LotPosition {
        let leaf = try last(
            atOrBefore: .lot(position.series, first: position.serial),
            downTo: .lot(position.series, first: DRECSerial(0)))
        let first = leaf?.key.word2 ?? 0
        return LotPosition(series: position.series, serial: DRECSerial(max(first, 1) - 1))
    }

    /// Nil if all kinds and off-takers are wanted.
    func earlierSources(otherThan kinds: [Int], offTakers: [Int]) -> EarlierSources? {
        guard !kinds.isEmpty || !offTakers.isEmpty else { return nil }
        return EarlierSources(self) { device in
            guard let details = try lastRevision(of: device)?.value.details else { return true }
            let hasKind: Bool = kinds.isEmpty || kinds.contains(details.kind.rawValue)
            return !hasKind || !(offTakers.isEmpty || offTakers.contains(details.offTaker.rawValue))
        }
    }

    /// The parts of a range that have no energy of others.
    func wholly(kinds: [Int], offTakers: [Int], in range: DRECRange, _ earlier: EarlierSources?)
        throws -> [DRECRange]
    {
        var others: [ClosedRange<UInt64>] = []
        let wishes: [(Facet, [Int], [Int])] = [
            (.deviceKind, kinds, ProtoDeviceKind.allCases.map(\.rawValue)),
            (.deviceOffTaker, offTakers, ProtoOffTaker.allCases.map(\.rawValue)),
        ]
        for (facet, wanted, all) in wishes where !wanted.isEmpty {
            for value in all where !wanted.contains(value) && value > 0 {
                others += try runs(facet, value, in: range)
            }
        }
        for part in try earlier?.drecs(in: range) ?? [] {
            others.append(part.first.rawValue...part.last.rawValue)
        }
        var parts: [DRECRange] = []
        var first = range.first.rawValue
        for other in others.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if other.lowerBound > first,
                let part = DRECRange(
                    series: range.series, first: DRECSerial(first),
                    last: DRECSerial(min(other.lowerBound - 1, range.last.rawValue)))
            {
                parts.append(part)
            }
            first = max(first, other.upperBound + 1)
        }
        if first <= range.last.rawValue,
            let part = DRECRange(series: range.series, first: DRECSerial(first), last: range.last)
        {
            parts.append(part)
        }
        return parts
    }

    private func runs(
        _ facet: Facet, _ value: Int, in range: DRECRange
    ) throws -> [ClosedRange<UInt64>] {
        // The run before the range may reach into it.
        try Row.fetchAll(
            db,
            sql: """
                SELECT first, last FROM source_run
                WHERE facet = ?1 AND value = ?2 AND project = ?3 AND vintage = ?4 AND first <= ?6
                AND first >= ifnull((
                    SELECT max(first) FROM source_run
                    WHERE facet = ?1 AND value = ?2 AND project = ?3 AND vintage = ?4
                    AND first <= ?5), 0)
                AND last >= ?5
                """,
            arguments: [
                facet.rawValue, value, range.series.project.sql, Int64(range.series.vintage),
                Int64(range.first.rawValue), Int64(range.last.rawValue),
            ]
        ).map { unsigned($0[0])...unsigned($0[1]) }
    }
}
