import Gateway
import Ledger
import LedgerSchema
import Primitives
import Store
import Wire

/// The market in memory. It is derived from the chain and the stored pages at every start.
actor Marketplace {
    /// A page whose fields or photos may still be at another member.
    private struct Missing {
        let record: DocumentRecord
        var pause: Duration = .milliseconds(500)
        var due: ContinuousClock.Instant = .now
    }

    private static let pagesPerAuthor: Int = 16
    private static let longestPause: Duration = .seconds(600)

    let vault: DocumentVault
    var index: ListingIndex = ListingIndex()
    var generation: [LogIndex: (history: UInt64?, months: [CivilMonth: UInt64])] = [:]
    private(set) var pages: [AccountID: [LogIndex: MarketListing.Page]] = [:]
    private(set) var stocks: [AccountID: SellerStock] = [:]
    private var editedSellers: Set<AccountID> = []
    private var missing: [LogIndex: Missing] = [:]
    private var lastPeers: Set<PeerConnection> = []
    /// The sizes of the log that have been processed; nil before the first time.
    private var documentsRead: UInt64?
    private var refreshed: (logSize: UInt64, validUntil: UInt64)?
    private var offersRead: UInt64?
    private let documentLock: AsyncLock = AsyncLock()
    private var stockLocks: [AccountID: AsyncLock] = [:]

    init(_ vault: DocumentVault) { self.vault = vault }

    var store: ChainStore { vault.gateway.store }

    // MARK: Pages

    /// Applies new entries about documents. Every query does this first, so that a withdrawn page
    /// is never shown.
    func followDocuments() async throws {
        let logSize: UInt64 = vault.gateway.presentStatus.logSize
        guard documentsRead != logSize else { return }
        try await documentLock.run { try await readDocuments(upTo: logSize) }
    }

    private func readDocuments(upTo logSize: UInt64) async throws {
        let first: UInt64? = documentsRead
        let changed: [DocumentRecord] = try await store.read { access in
            try first.map { try access.documents(changedFrom: $0) }
                ?? access.documents([
                    .documentKind: .number(UInt64(ProtoDocumentKind.page.rawValue))
                ])
        }
        for record in changed where record.value.kind == .page {
            guard record.value != pages[record.author]?[record.number]?.record.value else {
                continue
            }
            remove(record)
            guard !record.value.withdrawn else { continue }
            missing[record.number] = Missing(record: record)
            guard let document = try await vault.stored(record.key) else { continue }
            add(document, record)
            if document.attachments.isEmpty { noteCopied(record) }
        }
        if first == nil || !changed.isEmpty {
            try await vault.reconcile(first == nil ? nil : changed.map(\.number))
        }
        documentsRead = max(first ?? 0, logSize)
    }

    private func remove(_ record: DocumentRecord) {
        (missing[record.number], generation[record.number]) = (nil, nil)
        guard pages[record.author]?.removeValue(forKey: record.number) != nil else { return }
        editedSellers.insert(record.author)
        for listing in stocks[record.author]?.listings ?? []
        where listing.page?.record.number == record.number {
            index[listing.number] = nil
        }
    }

    func add(_ document: Document, _ record: DocumentRecord) {
        guard missing[record.number]?.record.value == record.value, document.kind == .page,
            pages[record.author]?[record.number] == nil,
            let page = MarketListing.Page(record, document)
        else { return }
        pages[record.author, default: [:]][record.number] = page
        editedSellers.insert(record.author)
    }

    func noteCopied(_ record: DocumentRecord) {
        if missing[record.number]?.record.value == record.value { missing[record.number] = nil }
    }

    /// Authors take turns. The pause for each page doubles, but a member that has just connected
    /// is asked for all.
    func pagesToCopy(from peers: Set<PeerConnection>) -> [DocumentRecord] {
        if !peers.isSubset(of: lastPeers) {
            missing = missing.mapValues { Missing(record: $0.record) }
        }
        lastPeers = peers
        let due: [Missing] = missing.values.filter { $0.due <= .now }.sorted { $0.due < $1.due }
            .takingTurns(upTo: Self.pagesPerAuthor, by: \.record.author)
        for page in due {
            missing[page.record.number] = Missing(
                record: page.record, pause: min(page.pause * 2, Self.longestPause),
                due: .now + page.pause)
        }
        return due.map(\.record)
    }

    // MARK: Stocks

    var hasRefreshed: Bool { refreshed != nil }

    /// Updates the listings of every seller that something has happened to.
    func refresh() async throws {
        try await followDocuments()
        let (logSize, now) = (vault.gateway.presentStatus.logSize, vault.gateway.now)
        if let refreshed, refreshed.logSize == logSize, now.rawValue <= refreshed.validUntil,
            editedSellers.isEmpty
        {
            return
        }
        let (end, sellers) = try await store.read { [offersRead] access in
            let end: UInt64 = try access.end(of: [.offer])
            return (end, end == offersRead ? [] : try access.offerSellers())
        }
        try await refresh(editedSellers.union(stocks.keys).union(sellers))
        offersRead = end
        let expiry: UInt64 = stocks.values.map(\.nextExpiry).min() ?? .max
        refreshed = (logSize, min(expiry, now.rawValue + 3_600))
        // Sorts now, so that the next visitor need not wait for it.
        _ = index.search(MarketQuery())
    }

    func refresh(_ sellers: Set<AccountID>) async throws {
        guard !sellers.isEmpty else { return }
        let now: Timestamp = vault.gateway.now
        let (changes, ends) = try await store.read { [stocks] access in
            (
                try SellerStock.LatestChanges(access, at: now),
                try sellers.map {
                    ($0, try stocks[$0, default: SellerStock($0)].endOfHistory(in: access))
                }
            )
        }
        func isCurrent(_ seller: AccountID, _ end: UInt64) -> Bool {
            !editedSellers.contains(seller)
                && stocks[seller]?.isCurrent(history: end, changes, at: now) == true
        }
        for (seller, end) in ends where !isCurrent(seller, end) {
            let lock: AsyncLock = stockLocks[seller, default: AsyncLock()]
            stockLocks[seller] = lock
            try await lock.run { if !isCurrent(seller, end) { try await update(seller) } }
        }
    }

    private func update(_ seller: AccountID) async throws {
        let old: SellerStock = stocks[seller] ?? SellerStock(seller)
        let used: [LogIndex: MarketListing.Page] = pages[seller] ?? [:]
        let new: SellerStock = try await old.updated(
            with: Array(used.values), from: store, at: vault.gateway.now)
        // Pages may have changed while the store was read.
        let versions: [LogIndex: UInt64] = (pages[seller] ?? [:]).mapValues(\.record.value.entry)
        if versions == used.mapValues(\.record.value.entry) { editedSellers.remove(seller) }
        let current: [MarketListing] = new.listings.filter { listing in
            listing.page.map { versions[$0.record.number] == $0.record.value.entry } ?? true
        }
        for gone in Set(old.listings.map(\.number)).subtracting(current.map(\.number)) {
            index[gone] = nil
        }
        for listing in current { index[listing.number] = listing }
        stocks[seller] = new
    }
}
