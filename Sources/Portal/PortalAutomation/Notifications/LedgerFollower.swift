import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire

/// Turns new ledger entries into notices for the accounts that use this portal.
actor LedgerFollower: Chore {
    /// Entries without a notice after which the position is stored anyway.
    private static let silentEntries: UInt64 = 1_000

    nonisolated let schedule: Schedule = Schedule(
        "notifications", step: "ledger", every: .seconds(1),
        pauses: Duration.seconds(1)...Duration.seconds(60), waitsForNode: false)
    private let context: PortalContext
    private let node: HostNode
    /// The next entry to read, and the one that the file has.
    private var position: (next: UInt64, stored: UInt64)?
    private var store: PortalStore { context.store }
    private var client: NodeClient { context.client }

    init(_ context: PortalContext, _ node: HostNode) {
        self.context = context
        self.node = node
    }

    func run(at now: Timestamp) async throws { while try await advance() {} }

    /// - Returns: whether there were new entries.
    private func advance() async throws -> Bool {
        let start: (next: UInt64, stored: UInt64) = try await start()
        var stored: UInt64 = start.stored
        let entries: [TransactionRecord] = try await node.ledger.entries(from: start.next)
        guard let last = entries.last else { return false }
        let notices: [Notice] = try await notices(of: entries)
        let next: UInt64 = last.index.rawValue + 1
        if !notices.isEmpty || next - stored >= Self.silentEntries {
            try await store.add(notices, nextEntry: next)
            stored = next
        }
        position = (next, stored)
        return true
    }

    private func start() async throws -> (next: UInt64, stored: UInt64) {
        if let position { return position }
        if try await store.nextNoticeEntry() == nil {
            // The history before the first start is not news.
            try await node.waitUntilCaughtUp()
            try await store.add([], nextEntry: client.get(.status).logSize)
        }
        let stored: UInt64 = try await store.nextNoticeEntry() ?? 0
        position = (stored, stored)
        return (stored, stored)
    }

    private func notices(of entries: [TransactionRecord]) async throws -> [Notice] {
        let local: Set<AccountID> = try await store.accountsInUse()
        guard !local.isEmpty else { return [] }
        var notices: [Notice] = []
        for entry in entries {
            for (number, news) in LedgerNews.of(entry.body, entry.receipt).enumerated() {
                for (account, amount) in try await recipients(news) where account != news.party {
                    var notice: Notice = Notice(
                        kind: news.kind, account: account,
                        source: "E\(entry.index.rawValue).\(number)",
                        time: Timestamp(entry.receipt.time), amount: amount, party: news.party,
                        entry: entry.index, page: news.page)
                    if let key = news.key {
                        guard local.contains(account) else { continue }
                        let holder: KeyHolder? = try await store.keyHolders(in: account)[key]
                        guard holder?.isUploadKey != true else { continue }
                        notice.name =
                            holder?.title ?? Phrase("Key {key}", ["key": key.abbreviation])
                    }
                    notices.append(notice)
                }
            }
        }
        notices += try await ApprovalNews(client: client, node: node).notices(of: entries)
        return try await addressed(notices, to: local)
    }

    private func recipients(_ news: LedgerNews) async throws -> [AccountID: UInt64] {
        let accounts: [AccountID]
        switch news.audience {
        case .holders(let range): return try await node.ledger.holdings(of: range)
        case .affected(let subject):
            return try await node.ledger.accountsAffected(by: subject, isLifted: false)
        case .relieved(let subject):
            let warned: Set<AccountID> = try await store.accounts(notifiedOf: .certificatesDoubted)
            guard !warned.isEmpty else { return [:] }
            return try await node.ledger.accountsAffected(by: subject, isLifted: true)
                .filter { warned.contains($0.key) }
        case .relying(let ranges, let producer):
            return try await node.ledger.accounts(relyingOn: ranges).filter { $0.key != producer }
        case .account(let account): accounts = [account]
        case .members: accounts = Array(try await node.ledger.members())
        case .sellers(let reservation):
            let ranges: [ProtoDeviceRange] = try await client.get(.reservation(reservation)).devices
            accounts = Array(try await client.survey.byOwner(DeviceRanges(kept: ranges)).keys)
        case .deviceOwners(let ranges):
            accounts = Array(try await client.survey.byOwner(DeviceRanges(kept: ranges)).keys)
        }
        return Dictionary(accounts.map { ($0, news.amount) }) { first, _ in first }
    }

    /// Adds names, and copies for the accounts that act for a recipient.
    private func addressed(_ notices: [Notice], to local: Set<AccountID>) async throws -> [Notice] {
        guard !notices.isEmpty else { return [] }
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            Set(notices.map(\.account) + notices.compactMap(\.party)))
        var delegations: [AccountID: [V1.Delegation]] = [:]
        for (id, account) in accounts where !local.isDisjoint(with: account.delegates) {
            delegations[id] = try await client.all(.delegations(of: id))
                .filter { $0.validUntilEntry == nil && local.contains($0.delegate) }
        }
        let delegates: [AccountID: V1.Account] = try await client.accounts(
            Set(delegations.values.joined().map(\.delegate)))
        return notices.flatMap { notice -> [Notice] in
            var notice: Notice = notice
            if let party = notice.party {
                notice.name = Phrase(value: .user(accounts[party]?.name ?? "\(party)"))
            }
            let copies: [Notice] = delegations[notice.account, default: []]
                .filter { !$0.roles.isDisjoint(with: notice.kind.rule.roles) }
                .filter { $0.delegate != notice.party }
                .filter { delegates[$0.delegate]?.mayActForClients == true }
                .map { notice.copy(for: $0.delegate, name: accounts[notice.account]?.name ?? "") }
            return (local.contains(notice.account) ? [notice] : []) + copies
        }
    }
}

extension Notice {
    /// The issuance of all clients is one sum.
    fileprivate func copy(for delegate: AccountID, name: String) -> Notice {
        var copy: Notice = self
        copy.account = delegate
        if kind == .issued {
            copy.kind = .issuedToClients
        } else {
            copy.client = account
            copy.clientName = name
        }
        return copy
    }
}
