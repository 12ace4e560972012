import AccountPages
import Client
import FleetPages
import FormData
import Ledger
import LedgerSchema
import Localization
import PortalAutomation
import PortalCore
import PortalImports
import PortalKit
import Primitives
import TradePages
import Wire
import Workflows

/// The state of an account and its clients, and the work that awaits the user.
struct OverviewModel: Sendable {
    /// The whole network's figures, for its administrators.
    struct Network: Sendable {
        let certifiedWattHours: UInt64
        let accounts: UInt64
        let devices: UInt64
    }

    let now: Timestamp
    /// With only its own totals.
    var account: FleetAccount
    /// Of the account and ``clients`` together.
    var totals: AccountTotals
    var clients: [FleetAccount] = []
    /// The kinds of work that this user does for others.
    var duties: [OpenWork] = []
    var network: Network?
    var hasUnprintedSheet = false
    var applications = 0
    var offersFacilities: Bool = false
    /// Entries that follow from neither the totals nor the uploads.
    var reminders: [Attention] = []
    /// The results of standing orders' latest runs.
    var orders: [(note: Phrase, hasFailed: Bool)] = []
    /// The account's recent reservations that ended before their time.
    var endedReservations: [(entry: LogIndex, state: Phrase)] = []
    var unconfirmedAddress: String?
    var news: NoticeList?
    var files: JobListModel?
    var activity: ActivityModel?

    var generates: Bool { account.kind.mayOwnDevices || !totals.devices.counts.isEmpty }
}

/// Loads the overview and its export.
struct OverviewPage: VisitorPage {
    private static let recentItems = 5

    let visit: Visit

    func page(_ query: FormValues) async throws -> PortalAnswer {
        var model = try await accounts(query, at: context.clock.now)
        model.offersFacilities = visitor.networkUsesRegistries
        model.hasUnprintedSheet = visitor.sheet != nil && !visitor.isClient
        if visitor.isReviewer || visitor.isInitiative { model.duties += [.recallsToDecide] }
        if visitor.isAttestor { model.duties += [.verificationsToAttest, .attestationsGiven] }
        if visitor.isReviewer { model.duties += [.reviewsToDecide, .papersToReview] }
        if visitor.isRegistry { model.duties += [.registryRequests, .certificatesToRetire] }
        if visitor.isInitiative {
            model.duties += [.pendingAccounts]
            let network = try await client.get(.totals)
            model.network = .init(
                certifiedWattHours: network.certifiedWattHours ?? network.issuedWattHours,
                accounts: network.accounts, devices: network.devices)
        } else {
            model.endedReservations = try await endedReservations(at: model.now)
        }
        if ClientsPage(visit: visit).decidesApplications {
            model.applications = try await store.applications().count
        }
        if CasesPage(visit: visit).handlesReports, try await store.reportCount() > 0 {
            model.reminders.append(.reports)
        }
        if isTrader,
            try await store.basket(of: visitor.account).contains(where: \.isConfirmed)
        {
            model.reminders.append(.unsentRequests)
        }
        if isTrader, let count = model.account.totals.work[.reservationsToAnswer], count > 0 {
            // A forward sale has a task of its own.
            let rest: UInt64 = count - min(count, try await business.reservationsOfOpenSales())
            model.account.totals.work[.reservationsToAnswer] = rest > 0 ? rest : nil
        }
        model.reminders += try await energyReminders(for: model.account)
        let connections: [Connection] =
            visitor.maySeeSources ? try await store.connections(of: visitor.own) : []
        for connection in connections {
            model.reminders += Attention.items(
                of: connection, try await store.siteCounts(of: connection.id))
        }
        model.orders = try await store.orders(of: visitor.account).compactMap { order in
            order.result.map { ($0.phrase, order.hasFailed) }
        }
        model.files = try await JobListModel(
            JobQuery(account: visitor.account, roles: visitor.roles), limit: Self.recentItems,
            store)
        model.unconfirmedAddress = try await pages.unconfirmedAddress(of: visitor.key.publicKey)
        model.news = try await NotificationsPage(visit: visit).news()
        model.activity = try await ActivityModel.recent(visitor, store, client)
        return .page(OverviewView(model: model).page)
    }

    private func energyReminders(for account: FleetAccount) async throws -> [Attention] {
        var reminders: [Attention] = []
        if account.totals.work[.waitingReadings] != nil {
            reminders += try await client.pausingRecalls(of: account.id).map(Attention.pause)
        }
        guard visitor.networkUsesRegistries else { return reminders }
        var query: MarketQuery = .init()
        query.sellers = [account.id]
        query.limit = Int(Int32.max)
        if account.totals.devices.active > 0,
            try await pages.node.ledger.search(query).listings.contains(where: \.lacksFacility)
        {
            reminders.append(.missingFacility)
        }
        return try await reminders + Attention.items(of: business.registrySteps())
    }

    func generationFile(_ query: FormValues) async throws -> PortalAnswer {
        let totals = try await totals(query)
        return .file(GenerationChart.csv(totals), name: "generation-\(totals.year).csv")
    }

    private func totals(_ query: FormValues) async throws -> AccountTotals {
        var scope = FleetLoader(visit: visit).scope
        scope.year = query.totalsYear
        return try await client.totals(scope)
    }

    private func accounts(_ query: FormValues, at now: Timestamp) async throws -> OverviewModel {
        let loader = FleetLoader(visit: visit)
        let totals = try await totals(query)
        let clients = totals.clients == 0 ? [] : try await loader.managedClients(year: totals.year)
        let account: V1.Account = try await client.get(.account(visitor.account))
        var own = FleetAccount(
            account, roles: visitor.roles,
            totals: totals)
        if let author = account.suspension?.by {
            own.suspendedBy = try await client.names(of: [author])[author]
        }
        if !clients.isEmpty {
            own.totals = try await client.totals(TotalsQuery(own.id, year: totals.year))
        }
        let all = try await loader.withUploads([own] + clients, at: now)
        let recovery: Attention = .pendingRecovery(
            mayCancel: !visitor.isClient && visitor.roles.contains(.admin))
        var reminders: [Attention] = account.recovery?.due == nil ? [] : [recovery]
        if !own.totals.devices.counts.isEmpty,
            let due = try await client.approvalDeadline(of: own.id, at: now)
        {
            reminders.append(.approvalsDue(from: due))
        }
        return OverviewModel(
            now: now, account: all[0], totals: totals, clients: Array(all.dropFirst()),
            reminders: reminders)
    }

    private func endedReservations(
        at now: Timestamp
    ) async throws -> [(entry: LogIndex, state: Phrase)] {
        let recent = try await client.page(.reservations(buyer: visitor.account))
        return recent.items.compactMap { reservation in
            let value = ProtoReservationValue(reservation)
            let isEarly = now.rawValue <= value.terms.end + value.terms.lateSeconds
            return value.isOver(at: now) && isEarly
                ? (reservation.entry, value.state(at: now)) : nil
        }
    }
}
