import GRDB
package import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// The ledger's facts behind the market.
extension ChainAccess {
    /// An account's D-RECs that can go into escrow, ascending.
    package func sellable(of owner: AccountID, at time: Timestamp) throws -> [DRECRange] {
        guard try !isRestricted(owner, at: time) else { return [] }
        return try ranges(available(to: owner, at: time)) { $0.kind != .attested }
    }

    /// An account's active D-RECs without a fault, ascending.
    func available(to owner: AccountID, at time: Timestamp) throws -> [DRECRange] {
        let query: ListQuery<LotRecord> = ListQuery([
            .lotOwner: .number(owner.rawValue),
            .lotStatus: .number(UInt64(ProtoLotStatus.active.rawValue)),
        ])
        return try list(query, limit: .max - 1, at: time, steps: ListSteps(.max))
            .items.flatMap(\.standing.parts).filter { $0.verdict == .available }.map(\.range).merged
    }

    func ranges(
        _ ranges: [DRECRange], ofProjects accepts: (ProtoProjectValue) -> Bool
    ) throws -> [DRECRange] {
        let projects: Set<PoolID> = try Set(ranges.map(\.series.project)).filter {
            try message(ProtoProjectValue.self, for: .project($0)).map(accepts) ?? false
        }
        return ranges.filter { projects.contains($0.series.project) }
    }

    package func stock(of ranges: [DRECRange]) throws -> MarketListing.Stock {
        var stock: MarketListing.Stock = MarketListing.Stock()
        for (series, parts) in Dictionary(grouping: ranges, by: \.series) {
            let pool: ProtoProjectValue? = try message(
                ProtoProjectValue.self, for: .project(series.project))
            stock.add(
                parts.reduce(0) { $0 + $1.count }, of: series.vintage,
                pool?.effectiveGrade ?? .declared)
        }
        return stock
    }

    /// The parts of ascending ranges that are wholly of accepted origins.
    package func parts(of ranges: [DRECRange], from origin: OriginFilter) throws -> [DRECRange] {
        let kinds: [Int] = origin.kinds.map(\.rawValue)
        let offTakers: [Int] = origin.offTakers.map(\.rawValue)
        let earlier: EarlierSources? = earlierSources(otherThan: kinds, offTakers: offTakers)
        return try self.ranges(ranges) {
            origin.accepts(CountryCode($0.country)) && origin.accepts($0.effectiveGrade)
        }
        .filter { origin.accepts(vintage: $0.series.vintage) }
        .flatMap { try wholly(kinds: kinds, offTakers: offTakers, in: $0, earlier) }
    }

    package func withoutSuspendedDevices(_ ranges: [DRECRange]) throws -> [DRECRange] {
        let devices: [UInt64] = try suspendedDevices()
        guard !devices.isEmpty else { return ranges }
        let suspended: Set<UInt64> = Set(devices)
        let earlier: EarlierSources = EarlierSources(self) { suspended.contains($0.rawValue) }
        return try ranges.flatMap { range in
            try [range].subtracting(drecs(in: range, from: devices))
                .subtracting(earlier.drecs(in: range))
        }
    }

    /// The parts of ascending ranges that have no energy of some devices.
    package func parts(of ranges: [DRECRange], without unwanted: DeviceRanges) throws -> [DRECRange]
    {
        let earlier: EarlierSources = EarlierSources(self) { unwanted.contains($0) }
        return try ranges.flatMap { range in
            let found: [UInt64] = try devices(behind: range).filter(unwanted.contains).map(
                \.rawValue)
            return try [range].subtracting(drecs(in: range, from: found))
                .subtracting(earlier.drecs(in: range))
        }
    }

    package func devices(behind range: DRECRange) throws -> [DeviceID] {
        var seen: Set<Int64> = []
        var found: [DeviceID] = []
        let rows: PlacementCursor = try placements(behind: range)
        while let row = try rows.next() {
            if row.device > 0, seen.insert(row.device).inserted { found.append(row.source) }
        }
        return found
    }

    /// Whether a client lets an aggregator sell its energy.
    package func sells(_ seller: AccountID, for client: AccountID, at time: Timestamp) throws
        -> Bool
    {
        guard try account(seller)?.kind.maySponsor == true,
            try rules(at: time).storesShareDocuments,
            let value = try message(
                ProtoDelegationValue.self, for: .delegation(from: client, to: seller))
        else { return false }
        return value.removedAt == 0 && KeyRoles(rawValue: value.roles).contains(.trading)
    }

    /// A client's sellable D-RECs of its own pools, by which its share is known later.
    package func ownProduction(of client: AccountID, at time: Timestamp) throws -> [DRECRange] {
        guard try account(client)?.status == .active else { return [] }
        return try ranges(sellable(of: client, at: time)) { $0.owner == client.rawValue }
    }

    /// - Parameter owner: devices of accounts other than it and `clients` are ignored; nil takes
    ///   all.
    package func facts(
        about devices: [DeviceID], of owner: AccountID?, clients: Set<AccountID> = [],
        at time: Timestamp
    ) throws -> MarketListing.Devices {
        var facts: MarketListing.Devices = MarketListing.Devices()
        var taken: [DeviceID] = []
        var promises: PromiseCheck = try PromiseCheck(self, at: time)
        // By the time from which the devices are free.
        var workingWatts: [UInt64: [CountryCode: UInt64]] = [:]
        for id in devices {
            guard let device = try (self.device(id, at: time) ?? lastRevision(of: id))?.value,
                owner?.rawValue ?? device.owner == device.owner
                    || clients.contains(AccountID(device.owner)),
                let country = CountryCode(device.details.country)
            else { continue }
            taken.append(id)
            facts.origins.countries.insert(country)
            facts.origins.kinds.insert(device.details.kind)
            facts.origins.offTakers.insert(device.details.offTaker)
            if !device.details.isOnGrid { facts.areOnGrid = false }
            if device.details.grid == .offGrid { facts.hasOffGrid = true }
            facts.firstYear = min(
                facts.firstYear, CivilDay(Timestamp(device.details.commissioned)).year)
            facts.watts += device.details.capacityWatts
            if clients.contains(AccountID(device.owner)) {
                facts.clients.insert(AccountID(device.owner))
            } else if try !facts.hasFacility && baseline(of: id).facility != nil {
                facts.hasFacility = true
            }
            if device.details.source == .paymentEvent { facts.hasEstimates = true }
            if try suspension(of: .device(id)) != nil {
                facts.suspended.insert(id)
            } else if device.status == .active {
                let free: UInt64 = try promises.freeFrom(id)
                if free == Timestamp.maximum.rawValue { facts.hasAttested = true }
                workingWatts[free, default: [:]][country, default: 0] +=
                    device.details.capacityWatts
            }
            guard let review = try validReview(of: .device(id)) else { continue }
            facts.reviewed += 1
            if review.time >= facts.reviews[review.reviewer]?.time ?? 0 {
                facts.reviews[review.reviewer] = review
            }
        }
        facts.all = DeviceRanges(taken)
        let horizon: UInt64 = time.rawValue + 366 * Timestamp.secondsPerDay
        guard let first = workingWatts.keys.min(), first <= horizon else { return facts }
        if first > time.rawValue { facts.freeFrom = Timestamp(first) }
        for (country, watts) in workingWatts[first] ?? [:] {
            facts.yearlyWattHours += try watts * yearlyYield(of: country, at: time)
        }
        return facts
    }

    package func offerSellers() throws -> Set<AccountID> {
        var sellers: Set<AccountID> = []
        try forEachLeaf(of: .offer) {
            sellers.insert(AccountID(try decode(ProtoOfferValue.self, $1, $0).seller))
        }
        return sellers
    }

    package func offers(of seller: AccountID, at time: Timestamp) throws -> [OfferRecord] {
        let query: ListQuery<OfferRecord> = ListQuery([.offerSeller: .number(seller.rawValue)])
        return try list(query, limit: .max, at: time, steps: ListSteps(.max)).items
    }

    /// The recorded watt-hours of some devices, by month.
    package func generation(of devices: DeviceRanges) throws -> [CivilMonth: UInt64] {
        var months: [CivilMonth: UInt64] = [:]
        for id in devices.devices {
            for leaf in try leaves(
                from: StateKey(.deviceMonth, id.rawValue),
                upTo: StateKey(.deviceMonth, id.rawValue, .max), limit: .max)
            {
                months[CivilMonth(ordinal: UInt32(clamping: leaf.key.word1)), default: 0] +=
                    try decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key).dayWattHours
                    .reduce(0, +)
            }
        }
        return months
    }

    /// The watt-hours that one owner's devices gave to a reservation, by the local month in which
    /// each reading starts. Withdrawn readings have a negative device, and so are left out. So is
    /// the energy of D-RECs that are in doubt, or recalled and not replaced, which must not be
    /// invoiced.
    package func deliveries(to reservation: LogIndex, by owner: AccountID) throws
        -> [CivilMonth: UInt64]
    {
        let recalled: [LotRecord] = try seriesWithRecalls().flatMap(recalled(in:))
            .flatMap(lots(meeting:))
        let reader: RecallReader = try recallsAsOfLastBlock()
        let undecided: [DRECRange] = try undecidedRuns(reader) + reader.namedRanges()
        let doubted: [DRECRange] = (undecided + recalled.map(\.range)).merged
            .subtracting(recalled.filter { $0.replacedBy != nil }.map(\.range))
        var months: [CivilMonth: UInt64] = [:]
        let value = try message(ProtoReservationValue.self, for: .reservation(reservation))
        var local: LocalMonths = LocalMonths(self)
        let own: Set<UInt64> = try UInt64.fetchSet(
            db, sql: "SELECT device FROM account_device WHERE account = ?", arguments: [owner.sql])
        for series in try (value?.projects ?? []).flatMap({ try seriesIDs(of: PoolID($0)) }) {
            let rows: PlacementCursor = try placements(of: series, from: own)
            var ahead: ArraySlice<DRECRange> = doubted.filter { $0.series == series }[...]
            while let row = try rows.next() {
                let energy: Range<UInt64> = row.energy
                ahead = ahead.drop { $0.energy.upperBound <= energy.lowerBound }
                let inDoubt: Int = ahead.prefix { $0.energy.lowerBound < energy.upperBound }.reduce(
                    0
                ) { $0 + $1.energy.clamped(to: energy).count }
                guard inDoubt < energy.count else { continue }
                let month: CivilMonth = try local.month(
                    of: row.source, at: row.start)
                months[month, default: 0] += UInt64(energy.count - inDoubt)
            }
        }
        return months
    }
}
