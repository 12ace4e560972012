import Gateway
import Ledger
import LedgerSchema
import Primitives
import Store
import Wire

extension Marketplace: MarketGateway {
    /// Up to this size a search updates the market first. A larger one lags by a few seconds.
    private static let small: (sellers: Int, devices: Int) = (100, 2_000)

    private var isSmall: Bool {
        stocks.count <= Self.small.sellers
            && stocks.values.reduce(0) { $0 + $1.energy.pages.count } <= Self.small.devices
    }

    func search(_ query: MarketQuery) async throws -> MarketResults {
        try await vault.gateway.awaitErasures()
        try await followDocuments()
        if !hasRefreshed || isSmall {
            try await refresh()
        } else {
            try await refresh(query.sellers.filter { pages[$0] != nil })
        }
        var results: MarketResults = index.search(query)
        for (position, listing) in results.listings.enumerated() where listing.offer == nil {
            results.listings[position].available = try await available(listing, query.origin)
            results.listings[position].irecs = listing.irecs.accepted(by: query.origin)
        }
        return results
    }

    /// A card of a mixed project shows only the energy that the filters accept.
    private func available(_ listing: MarketListing, _ origin: OriginFilter) async throws
        -> MarketListing.Stock
    {
        var common: OriginFilter? = origin.narrowing(listing.devices.origins)
        common?.vintages = []
        common?.minGrade = nil
        guard common != listing.devices.origins, listing.kilowattHours > 0,
            let stock = stocks[listing.seller.id]
        else { return listing.available.accepted(by: origin) }
        return try await vault.gateway.read { access in
            let all: [DRECRange] = stock.energy.drecs(of: listing.number).intersecting(
                stock.sellable)
            return try access.stock(of: access.parts(of: all, from: origin))
        }
    }

    func page(_ number: LogIndex) async throws -> MarketListing? {
        try await vault.gateway.awaitErasures()
        try await followDocuments()
        guard let record: DocumentRecord = try await vault.gateway.item(number.rawValue),
            pages[record.author]?[number] != nil
        else { return nil }
        try await refresh([record.author])
        return index[number]
    }

    func pages(of devices: [DeviceRecord]) async throws -> [DeviceID: MarketListing.Page] {
        // A device's own page can be shown without its project.
        guard vault.gateway.restoreGate.isOpen else { return [:] }
        try await followDocuments()
        var found: [DeviceID: MarketListing.Page] = [:]
        for (owner, own) in Dictionary(grouping: devices, by: \.value.owner) {
            let newestFirst: [MarketListing.Page] = (pages[AccountID(owner)] ?? [:]).values.sorted {
                $0.record.value.entry > $1.record.value.entry
            }
            let bundles: [MarketListing.Page] = stocks.values.filter {
                $0.clients.contains(AccountID(owner))
            }.flatMap { pages[$0.seller, default: [:]].values }.sorted {
                $0.record.value.entry > $1.record.value.entry
            }
            let all: [MarketListing.Page] = newestFirst + bundles
            for device in own {
                found[device.id] = all.first { $0.presentation.devices.contains(device.id) }
            }
        }
        return found
    }

    func generation(of page: MarketListing) async throws -> [CivilMonth: UInt64] {
        let history: UInt64? = stocks[page.seller.id]?.history
        if let known = generation[page.number], known.history == history { return known.months }
        let months: [CivilMonth: UInt64] = try await vault.gateway.read {
            try $0.generation(of: page.devices.all)
        }
        generation[page.number] = (history, months)
        return months
    }

    func supply(_ query: SupplyQuery) async throws -> [DRECRange]? {
        let candidates: [DRECRange]? = try await vault.gateway.readNow { access, time in
            guard let entry = query.sale else {
                if let kind = query.irecs {
                    return try access.irecs(kind, of: query.seller, at: time)
                }
                return try access.sellable(of: query.seller, at: time)
            }
            let sale: SaleRecord? = try access.item(entry.rawValue, at: time)
            if let sale, sale.value.certified != (query.irecs != nil) { return [] }
            return sale?.parts.filter { !$0.verdict.isFault }.map(\.range).merged
        }
        guard var ranges = candidates else { return nil }
        if let number = query.page {
            guard try await page(number)?.seller.id == query.seller,
                var stock = stocks[query.seller]
            else { return nil }
            if query.sale == nil, query.irecs == nil, !stock.clients.isEmpty {
                ranges = stock.sellable
            }
            try await stock.scan(ranges, in: store)
            guard !stock.energy.isUnknown(for: number, among: ranges) else {
                throw GatewayError.beforeHistory("which of the seller's D-RECs are from this page")
            }
            ranges = try await vault.gateway.read { [ranges, energy = stock.energy] in
                try $0.parts(of: ranges, on: number, energy)
            }
        }
        return try await vault.gateway.read { [ranges] access in
            var parts: [DRECRange] = try access.parts(of: ranges, from: query.origin)
            if let devices = query.without { parts = try access.parts(of: parts, without: devices) }
            // A page's energy already leaves out its suspended devices.
            if query.page == nil { parts = try access.withoutSuspendedDevices(parts) }
            return (query.irecs == nil ? parts : parts.wholeMegawattHours).oldestFirst
        }
    }

    func deliveries(to reservation: LogIndex, by owner: AccountID) async throws
        -> [CivilMonth: UInt64]
    {
        // Too little would be invoiced.
        guard store.base?.header.logSize ?? 0 <= reservation.rawValue else {
            throw GatewayError.unavailable("this node's history starts after the reservation")
        }
        return try await vault.gateway.read { try $0.deliveries(to: reservation, by: owner) }
    }

    func registryTasks(of account: AccountID?) async throws -> [RegistryTask] {
        try await vault.gateway.readNow { try $0.registryTasks(of: account, at: $1) }
    }

    func waiting(for reservation: LogIndex, of owner: AccountID?) async throws -> ReservationWaiting
    {
        try await vault.gateway.readNow { try $0.waiting(for: reservation, of: owner, at: $1) }
    }

    func thread(of document: LogIndex) async throws -> ThreadRecord? {
        try await vault.gateway.read { try $0.thread(of: document) }
    }
}
