import AccountPages
import Client
import FleetPages
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalImports
import PortalKit
import Primitives
import TradePages
import Wire
import Workflows

/// Loads the overview and its export.
struct OverviewPage: VisitorPage {
    private static let recentItems = 5
    private static let deviceRows: Int = 8
    private static let shortThread: Int = 20

    let visit: Visit
    let claims: ClaimService

    func page(_ form: FormState) async throws -> PortalAnswer {
        let isAdministrator: Bool = visitor.roles.contains(.admin) && !visitor.isClient
        if isAdministrator, try await store.awaitsAccessReview(visitor.own) {
            return .redirect(.restoredAccess)
        }
        var model = try await accounts(form.values, at: context.clock.now)
        model.isClient = visitor.isClient
        model.offersFacilities = visitor.networkUsesRegistries
        model.hasUnprintedSheet = visitor.sheet != nil && !visitor.isClient
        if visitor.isReviewer || visitor.isInitiative { model.duties += [.recallsToDecide] }
        if visitor.isAttestor { model.duties += [.verificationsToAttest, .attestationsGiven] }
        if visitor.isReviewer { model.duties += [.reviewsToDecide, .papersToReview] }
        if visitor.isRegistry { model.duties += [.registryRequests, .certificatesToRetire] }
        if visitor.isInitiative {
            model.duties += [.pendingAccounts]
        } else {
            model.endedReservations = try await endedReservations(at: model.now)
        }
        if visitor.isInitiative || visitor.isMember { try await addNetwork(to: &model) }
        try await addProgress(to: &model)
        if visitor.isClient { model.otherWaitingClients = try await otherWaitingClients(of: model) }
        try await addSales(to: &model)
        if model.isAboutToPublish { model.possibleSeller = try await possibleSeller() }
        if ClientsPage(visit: visit).decidesApplications {
            model.applications = try await store.applications().count
        }
        if CasesPage(visit: visit).handlesReports, try await store.reportCount() > 0 {
            model.reminders.append(Attention.reports.asStep)
        }
        if isTrader,
            try await store.basket(of: visitor.account).contains(where: \.isConfirmed)
        {
            model.reminders.append(.unsentRequests)
        }
        if isTrader, let count = model.account.totals.work[.reservationsToAnswer], count > 0 {
            // A forward sale has a task of its own.
            let rest: UInt64 =
                count - min(count, try await business.sales.reservationsOfOpenSales())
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
        return .page(OverviewView(model: model, notice: form.notice).page)
    }

    /// The one step that needs no page of its own.
    func issue(_ form: FileForm) async throws -> PortalAnswer {
        guard form.values["do"] == Procedure.issue.rawValue else { return .redirect(.overview) }
        return try await perform(form, at: .overview, again: page)
    }

    private func otherWaitingClients(of model: OverviewModel) async throws -> Int {
        var others: OverviewModel = model
        others.clients = try await FleetLoader(visit: visit).clients().filter {
            $0.roles != nil && $0.id != visitor.account
        }
        guard !others.clients.isEmpty else { return 0 }
        others.progress = try await progress(of: others.clients.map(\.id))
        let due: [WaitingGroup] = others.waitingGroups.filter {
            $0.group.wattHours > 0 && $0.step != nil && $0.isAllowed
        }
        return Set(due.map(\.group.owner)).count
    }

    private func possibleSeller() async throws -> String? {
        guard !visitor.isClient, visitor.roles.contains(.admin) else { return nil }
        let all: [V1.Delegation] = try await client.all(.delegations(of: visitor.account))
        let manager: V1.Delegation? = all.first {
            $0.validUntilEntry == nil && $0.roles.contains(.devices) && !$0.roles.contains(.trading)
        }
        guard let id = manager?.delegate else { return nil }
        return try await client.names(of: [id])[id]
    }

    private func addNetwork(to model: inout OverviewModel) async throws {
        let network = try await client.get(.totals)
        model.network = .init(
            certifiedWattHours: network.certifiedWattHours ?? network.issuedWattHours,
            accounts: network.accounts, devices: network.devices)
        model.isMember = visitor.isMember
        guard visitor.isMember else { return }
        let now: Timestamp = model.now
        model.votes = try await client.all(.openProposals).count { proposal in
            proposal.opens <= now && !proposal.approvals.contains(visitor.account)
                && proposal.comments?.contains { $0.account == visitor.account && $0.against }
                    != true
        }
    }

    private func addProgress(to model: inout OverviewModel) async throws {
        if visitor.isReviewer { model.reviewed = try await progressOfReviewedOwners() }
        guard model.generates else { return }
        let found: FleetProgress = try await progress(
            of: [visitor.account] + model.clients.map(\.id))
        model.progress = found
        let open: [DeviceProgress] = found.devices.filter {
            $0.obstacle != nil || $0.waiting > 0 || found.devices.count <= Self.deviceRows
        }
        model.listedDevices = Self.withMostWaiting(open)
        model.deviceNames = try await deviceNames(
            model.listedDevices.map(\.id) + found.groups.map { $0.devices[0] })
        if found.approvalsFrom > model.now,
            found.groups.contains(where: { $0.reason.needsPapers && $0.owner == visitor.account })
        {
            model.reminders.append(Attention.approvalsDue(from: found.approvalsFrom).asStep)
        }
    }

    private static func withMostWaiting(_ devices: [DeviceProgress]) -> [DeviceProgress] {
        var largest: [DeviceProgress] = []
        for device in devices
        where largest.count < deviceRows || device.waiting > largest[deviceRows - 1].waiting {
            largest.insert(device, at: largest.count { $0.waiting >= device.waiting })
            if largest.count > deviceRows { largest.removeLast() }
        }
        return largest
    }

    /// Reads short threads from this node's own copies, which saves two requests.
    private func threads(_ numbers: [LogIndex]) async throws -> [DocumentThread] {
        guard !numbers.isEmpty else { return [] }
        var found: [DocumentThread?] = []
        for thread in try await client.all(.threads(numbers)) {
            var opened: [OpenedDocument] = []
            for header in thread.documents {
                guard thread.documents.count <= Self.shortThread,
                    let copy = try await pages.node.heldDocument(header.number)
                else {
                    return try await business.outlines(numbers)
                }
                opened.append(
                    OpenedDocument(header, copy.profile.json, network: pages.node.chain.network))
            }
            found.append(DocumentThread(opened, sales: thread.sales))
        }
        return try await client.markingImposedDeliveries(
            in: found.compactMap(\.self).sorted { $0.number > $1.number })
    }

    private func addSales(to model: inout OverviewModel) async throws {
        let account: AccountID = visitor.account
        model.milestones = try await pages.node.chain.read { [now = model.now] in
            try $0.milestones(of: account, at: now)
        }
        if isTrader, model.account.status == .active {
            let open: [LogIndex] = model.milestones.openSales
            let numbers: [LogIndex] =
                open + model.milestones.invoicedPurchases.filter { !open.contains($0) }
            let deals: [Deal] = try await threads(numbers).compactMap {
                Deal($0, at: context.clock.now)
            }
            model.sales = deals.filter { open.contains($0.thread.number) }.compactMap {
                OpenSale($0, of: account)
            }
            model.reminders += try await payments(in: deals, model.account.totals)
            for deal in deals
            where model.milestones.unreturnedSales.contains(deal.thread.number)
                && deal.terms?.lines.contains(where: \.isBundle) == true
            {
                model.reminders.append(
                    Attention(
                        .transfer, .waiting, Phrase("Return your clients’ certificates"),
                        Phrase("A sale was cancelled, so they are in your account."),
                        Phrase("Open the sale"), to: .sale(deal.thread.number)
                    ).asStep)
            }
        }
        for sale in model.sales.reversed() {
            if let work = sale.work { model.account.sales[work] = sale.number }
        }
        let others: Set<AccountID> = .init(
            model.sales.map(\.other) + model.reviewed.groups.map(\.owner))
        model.names = try await pages.node.chain.read { chain in
            let names: [AccountID: String] = try others.reduce(into: [:]) {
                $0[$1] = try chain.ledgerState.account($1)?.legalName
            }
            return AccountNames(names.filter { !$0.value.isEmpty })
        }
    }

    /// The open invoices that the ledger does not count, since no unpaid escrow stands for them.
    private func payments(in deals: [Deal], _ totals: AccountTotals) async throws -> [Attention] {
        let holdsDoubted: Bool = totals.held(.doubted) + totals.held(.redeemedDoubted) > 0
        var steps: [Attention] = []
        let payable: [Deal] = deals.filter {
            $0.buyer == visitor.account && [.paid, .delivered, .agreed].contains($0.stage)
                && !$0.isReportedPaid && !$0.account.payable.isEmpty
        }
        for deal in try await client.holdingInvoices(of: payable).reversed() {
            guard !deal.hasHeldInvoice, let outlook = deal.outlook else { continue }
            // The totals spare a request for each delivered sale.
            let mayBeDoubted: Bool = deal.stage == .paid || deal.stage == .delivered && holdsDoubted
            if mayBeDoubted, try await business.sales.isDoubted(deal) { continue }
            let isOverdue: Bool = deal.payment(at: context.clock.now) == .overdue
            steps.append(
                Attention(
                    .money, isOverdue ? .bad : .waiting, Phrase("Pay the invoice"), outlook,
                    Phrase("Open the sale"), to: .sale(deal.thread.number)
                ).asStep)
        }
        return steps
    }

    private func energyReminders(for account: FleetAccount) async throws -> [Attention] {
        var reminders: [Attention] = []
        if account.totals.held(.redeemedFrozen) > 0 {
            reminders += try await ClaimsPage(visit: visit, service: claims).outdatedReports()
                .map(Attention.outdatedReport)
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
        return try await reminders + Attention.items(of: business.registry.steps())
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
        let missingSheet: Attention = Attention(
            .document, .waiting, Phrase("Your account has no recovery sheet"),
            Phrase("It lets you in when all passwords are lost."), Phrase("Make a new sheet"),
            to: .newSheet)
        let lacksSheet: Bool =
            account.takeoverKey == nil && visitor.roles.contains(.admin) && !visitor.isClient
        let reminders: [Attention] =
            account.recovery?.due != nil ? [recovery] : lacksSheet ? [missingSheet] : []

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
