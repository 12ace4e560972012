import Ledger
import LedgerSchema
import Primitives
import Store
import Wire

/// The listings of one account, and the state of the ledger that they were computed from.
struct SellerStock: Sendable {
    /// The ends of the log's entries that can change listings, by their effect.
    struct LatestChanges: Equatable, Sendable {
        var devices: UInt64 = 0
        /// These are not in the history of every account that they affect.
        var sanctions: [UInt64] = []
        var evidence: UInt64 = 0
        /// Scheduled revisions and yields take effect without an entry.
        var day: UInt64 = 0

        init() {}

        init(_ access: ChainAccess, at time: Timestamp) throws {
            devices = try access.end(of: [
                .registerDevices, .updateDevice, .closeDevice, .handOverMeter, .replaceMeter,
                .commitProfile, .reviewDocument, .suspendDevice, .answerReservation,
                .changeReservation, .assignDevices, .changeDelegation, .changeSponsor, .takeOver,
            ])
            sanctions =
                try [access.end(of: [.suspendAccount, .approveAccount, .setAttestor, .recall])]
                + access.proposalsVersion()
            evidence = try access.end(of: [
                .revokeAttestation, .submitEvidence, .issue, .anchorCertificates, .anchorRetirement,
            ])
            day = time.rawValue / Timestamp.secondsPerDay
        }
    }

    let seller: AccountID
    private(set) var listings: [MarketListing] = []
    private(set) var energy: PageEnergy = PageEnergy()
    private(set) var sellable: [DRECRange] = []
    private var irecs: [DRECRange] = []
    /// The other owners of its pages' devices, and those of them that let it sell.
    private var owners: Set<AccountID> = []
    private(set) var clients: Set<AccountID> = []
    /// The end of the account's history; nil before the first update.
    private(set) var history: UInt64?
    private(set) var nextExpiry: UInt64 = .max
    private var changes: LatestChanges = LatestChanges()
    private var versions: [UInt64] = []
    private var devices: [LogIndex: MarketListing.Devices] = [:]
    private var hasOffers: Bool = false

    init(_ seller: AccountID) { self.seller = seller }

    func endOfHistory(in access: ChainAccess) throws -> UInt64 {
        try owners.union([seller]).reduce(0) { max($0, try access.endOfHistory(of: $1)) }
    }

    func isCurrent(history end: UInt64, _ now: LatestChanges, at time: Timestamp) -> Bool {
        history == end && changes.sanctions == now.sanctions && changes.day == now.day
            && (!hasOffers && irecs.isEmpty || changes == now) && time.rawValue <= nextExpiry
    }

    func updated(
        with pages: [MarketListing.Page], from store: ChainStore, at time: Timestamp
    ) async throws -> SellerStock {
        let pages: [MarketListing.Page] = pages.sorted {
            $0.record.value.entry > $1.record.value.entry
        }
        var stock: SellerStock = try await store.read { try readingState(pages, $0, at: time) }
        let doubted: [DRECRange] = try await store.read { try $0.doubtedEarlierDRECs() }
        try await stock.scan(stock.sellable + stock.irecs + doubted, in: store)
        return try await store.read { [stock] in try stock.withListings(pages, $0, at: time) }
    }

    /// Brings the pages' energy up to date on the axes of some ranges.
    mutating func scan(_ ranges: [DRECRange], in store: ChainStore) async throws {
        guard !energy.pages.isEmpty else { return }
        for series in Set(ranges.map(\.series)) {
            var isDone: Bool = false
            while !isDone {
                (isDone, energy) = try await store.read { [energy] access in
                    var energy: PageEnergy = energy
                    return (try energy.advance(series, in: access), energy)
                }
            }
        }
    }

    /// - Parameter pages: the newest first, since a device belongs to the newest that lists it.
    private func readingState(
        _ pages: [MarketListing.Page], _ access: ChainAccess, at time: Timestamp
    ) throws -> SellerStock {
        var stock: SellerStock = self

        stock.changes = try LatestChanges(access, at: time)
        stock.versions = pages.map(\.record.value.entry)
        if stock.versions != versions, try access.account(seller)?.kind.maySponsor == true {
            stock.owners = Set(
                try pages.flatMap { try access.devicesByOwner($0.presentation.devices).keys }
            ).subtracting([seller])
        }
        stock.history = try stock.endOfHistory(in: access)
        stock.clients = try stock.owners.filter { try access.sells(seller, for: $0, at: time) }
        stock.sellable = pages.isEmpty ? [] : try access.sellable(of: seller, at: time)
        if try !stock.clients.isEmpty && !access.isRestricted(seller, at: time) {
            stock.sellable = try
                (stock.sellable
                + stock.clients.flatMap { try access.ownProduction(of: $0, at: time) }).merged
        }
        stock.irecs = pages.isEmpty ? [] : try access.irecs(.possible, of: seller, at: time)
        let areFactsCurrent: Bool =
            stock.changes.devices == changes.devices && stock.changes.sanctions == changes.sanctions
            && stock.changes.day == changes.day
        if areFactsCurrent, stock.versions == versions { return stock }
        var taken: Set<DeviceID> = []
        var members: [UInt64: LogIndex] = [:]
        stock.devices = [:]
        for page in pages {
            let listed: [DeviceID] = page.presentation.devices.devices.filter {
                !taken.contains($0)
            }
            let facts: MarketListing.Devices
            if areFactsCurrent, let known = devices[page.record.number],
                known.all.devices.elementsEqual(listed)
            {
                facts = known
            } else {
                facts = try access.facts(
                    about: listed, of: seller, clients: stock.clients, at: time)
            }
            stock.devices[page.record.number] = facts
            taken.formUnion(facts.all.devices)
            for device in facts.all.devices where !facts.suspended.contains(device) {
                members[device.rawValue] = page.record.number
            }
        }
        if members != energy.pages { stock.energy = PageEnergy(pages: members) }
        return stock
    }

    private func withListings(
        _ pages: [MarketListing.Page], _ access: ChainAccess, at time: Timestamp
    ) throws -> SellerStock {
        guard let account: AccountRecord = try access.item(seller.rawValue, at: time) else {
            return self
        }
        var stock: SellerStock = self
        let doubted: [DRECRange] = try access.doubtedEarlierDRECs()
        stock.listings = try pages.map { page in
            let number: LogIndex = page.record.number
            var listing: MarketListing = MarketListing(
                number, seller: account, page: page, devices: devices[number] ?? .init())
            if page.presentation.sellsSpot, account.value.status == .active {
                listing.available = try access.stock(
                    of: energy.drecs(of: number).intersecting(sellable))
                listing.irecs = try access.stock(
                    of: access.parts(of: irecs, on: number, energy).wholeMegawattHours)
                listing.isStockUnknown =
                    energy.isUnknown(for: number, among: sellable + doubted)
                    || !energy.drecs(of: number).intersecting(doubted).isEmpty
            }
            return listing
        }
        let offers: [OfferRecord] = try access.offers(of: seller, at: time)
            .filter { $0.value.terms.until >= time.rawValue }
        stock.hasOffers = !offers.isEmpty
        stock.nextExpiry = offers.map(\.value.terms.until).min() ?? .max
        for offer in offers where !offer.parts.contains(where: \.verdict.isFault) {
            guard let range = DRECRange(offer.value.terms.range) else { continue }
            let sources: [DeviceID] = try access.devices(behind: range)
            let facts: MarketListing.Devices = try access.facts(about: sources, of: nil, at: time)
            guard facts.suspended.isEmpty else { continue }
            let owners: Set<LogIndex?> = Set(sources.map { energy.pages[$0.rawValue] })
            var listing: MarketListing = MarketListing(
                offer.entry, seller: account, page: pages.first { owners == [$0.record.number] },
                devices: facts)
            listing.offer = offer
            listing.available = try access.stock(of: [range])
            stock.listings.append(listing)
        }
        try stock.addRecalls(access, at: time)
        if let review = account.oversight.review {
            let name: String? = try access.account(AccountID(review.reviewer))?.legalName
            for index in stock.listings.indices { stock.listings[index].checkedBy = name }
        }
        return stock
    }

    private mutating func addRecalls(_ access: ChainAccess, at time: Timestamp) throws {
        let recalls: [RecallRecord] = try ([seller] + clients.sorted()).flatMap {
            try access.recalls(of: $0, at: time)
        }.filter(\.isLive)
        let isRestricted: Bool = try access.isRestricted(seller, at: time)
        for index in listings.indices {
            let own: [RecallRecord] = recalls.filter {
                $0.devices.overlaps(listings[index].devices.all)
            }
            listings[index].recall = own.first(where: \.status.isInForce) ?? own.first
            listings[index].isRestricted = isRestricted
        }
        nextExpiry = recalls.compactMap { $0.restrictsUntil ?? $0.deadline }.map(\.rawValue).reduce(
            nextExpiry, min)
    }
}
