import Client
import FormData
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// A sale with the ledger's facts that its page needs.
struct SaleModel: Sendable {
    let deal: Deal
    let account: AccountID
    let parties: [AccountID: V1.Account]
    let now: Timestamp
    var warnings: [Phrase] = []
    var forward: ForwardState?
    var deliveries: [V1.Delivery] = []
    /// For a seller who has yet to answer.
    var allocation: Allocation?
    /// Its MWh whose I-RECs are not even requested.
    var unrequested: [DRECRange] = []
    /// Those of them that are due, with the other MWh of their periods.
    var toRequest: [DRECRange] = []
    /// The asking prices that a request does not meet, in their currency or at all.
    var unmetPrices: [(project: String, price: Money)] = []
    var draft: SaleTerms?
    /// Why future energy is not delivered yet.
    var waiting: Phrase?
    var irecs: [IRECNumbers.Run] = []
    var hasRegistrySteps: Bool = false
    /// The name of the reviewer who checked the seller's papers.
    var checkedBy: String?
    var lastInvoice: Invoice?
    /// Whether that invoice may have the address and bank of a former sponsor or delegate.
    var isLastInvoiceOutdated: Bool = false
    var owesClients: Bool = false
    /// The delivered D-RECs, while the buyer has yet to redeem them.
    var redeemable: [DRECRange] = []
    /// The D-RECs that went into escrow, also after it has closed.
    var ranges: [DRECRange] = []
    var pools: [PoolID: V1.Project] = [:]
    var offTakers: [(name: Phrase, kilowattHours: UInt64)] = []
    var isAfterOutage: Bool = false
    /// Whether the D-RECs of a sale that is not settled are doubted.
    var isDoubted: Bool = false

    var isSeller: Bool { deal.seller == account }
    var names: AccountNames { AccountNames(parties.compactMapValues(\.legalName)) }
    var path: PortalURL { .sale(deal.thread.number) }
}

/// Handles purchases and sales, their invoices, and earnings.
struct SalesPage: VisitorPage {
    private static let pageSize: Int = 25
    private static let unansweredStages: Set<Deal.Stage> = [.requested, .withdrawn, .expired]

    let visit: Visit

    func list(_ form: FormState) async throws -> PortalAnswer {
        try require(.trading)
        let stage: Deal.Stage? = Deal.Stage(rawValue: form.values["stage"])
        let buyer: AccountID? = AccountID(argument: form.values["buyer"])
        var end: LogIndex? = LogIndex(argument: form.values["cursor"])
        var deals: [Deal] = []
        var counted: [AccountID: Int] = [:]
        // The stage is known only from the documents, so its filter reads on until a page is full.
        repeat {
            let page: HostNode.SalesList = try await pages.node.salesList(
                visitor.account, buyer, end, Self.pageSize)
            let found: [Deal] = try await business.readableOutlines(page.threads)
                .compactMap { Deal($0, at: context.clock.now) }
            deals += found.filter { stage == nil || $0.stage == stage }
            counted.merge(page.counted, uniquingKeysWith: +)
            end = page.next
        } while stage != nil && end != nil && deals.count < Self.pageSize
        deals = try await client.holdingInvoices(of: deals)
        if let stage, !Self.unansweredStages.contains(stage) { counted = [:] }
        let parties: [AccountID] = deals.flatMap { [$0.buyer, $0.seller] }
        let names: AccountNames = try await client.names(of: parties + Array(counted.keys))
        let links: PageLinks = PageLinks(
            .sales, form.values, keeping: ["stage", "buyer"], next: end?.urlText)
        return .page(
            SalesView(
                deals: deals, counted: counted, links: links, account: visitor.account,
                names: names, form: form, now: context.clock.now,
                recalled: try await recalled(among: deals)
            ).page)
    }

    private func recalled(among deals: [Deal]) async throws -> Set<LogIndex> {
        let sold: [Deal] = deals.filter { $0.sale != nil && $0.stage != .cancelled }
        guard !sold.isEmpty else { return [] }
        let named: [DRECRange] = try await client.all(.recalls()).filter(\.status.isInForce)
            .flatMap(\.ranges).merged
        guard !named.isEmpty else { return [] }
        var found: Set<LogIndex> = []
        for deal in sold
        where try await !business.sales.ranges(of: deal).intersecting(named).isEmpty {
            found.insert(deal.thread.number)
        }
        return found
    }

    func request(_ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: .sales, next: { $1.map { .sale($0) } }, again: list
        )
    }

    func page(_ number: LogIndex, _ form: FormState) async throws -> PortalAnswer {
        var model: SaleModel = try await model(number)
        model.offTakers = try await business.sales.offTakers(in: model.deal)
        model.waiting = try await business.sales.waiting(in: model.deal)
        let hasIRECs: Bool = model.deal.terms?.hasIRECs == true
        if hasIRECs {
            let sold: [DRECRange] =
                (model.ranges
                + model.deal.validInvoices.flatMap { $0.document.sale.serials.joined() }).merged
            model.irecs = try await IRECNumbers(of: sold, client).runs
            let open: [DRECRange] = try await business.registry.steps().filter {
                $0.unpaidSale == nil
            }.map(\.task.range).merged
            model.hasRegistrySteps = !open.intersecting(
                (sold + (model.allocation?.ranges ?? [])).merged
            ).isEmpty
        }
        if !model.isSeller, model.deal.stage == .delivered {
            var query: SupplyQuery = .init(of: model.deal.buyer, page: nil, OriginFilter())
            query.irecs = hasIRECs ? .issued : nil
            let held: V1.Supply = try await client.get(.supply(query))
            model.redeemable = model.ranges.intersecting(held.ranges.sorted())
        }
        return .page(
            SaleView(model: model, mayDispute: visitor.roles.contains(.admin), form: form).page)
    }

    func change(_ number: LogIndex, _ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: .sale(number),
            next: { $0 == .dispute ? $1.map { .caseThread($0) } : nil },
            again: { try await page(number, $0) })
    }

    func invoice(_ number: LogIndex, _ form: FormState) async throws -> PortalAnswer {
        var model: SaleModel = try await model(number)
        model.pools = try await client.projects(model.ranges.map(\.series.project))
        if let reviewer = model.parties[model.deal.seller]?.review?.reviewer {
            model.checkedBy = try await client.names(of: [reviewer])[reviewer]
        }
        for invoice in model.deal.invoices + model.deal.account.deposits {
            let credit: Invoice.CreditNote? = invoice.creditNotes.first {
                $0.document.header.number == number
            }
            guard credit != nil || invoice.document.header.number == number else { continue }
            let view: InvoiceView = InvoiceView(
                invoice: invoice, credit: credit, model: model, form: form,
                address: pages.settings.address)
            return .page(view.page)
        }
        return .redirect(model.path)
    }

    func change(invoice number: LogIndex, _ form: FileForm) async throws -> PortalAnswer {
        try await perform(
            form, at: InvoiceView.path(number),
            next: { _, _ in .sale(number) },
            again: { try await invoice(number, $0) })
    }

    func earnings(format: String) async throws -> PortalAnswer {
        try require(.trading)
        let earnings: Earnings = try await business.sales.earnings()
        if format == "shares" {
            return .file(DelimitedText.bytes(of: earnings.statements.table), name: "shares.csv")
        }
        guard format == "csv" else {
            return .page(EarningsView(earnings: earnings, account: visitor.account).page)
        }
        return .file(DelimitedText.bytes(of: earnings.table), name: "earnings.csv")
    }

    private func model(_ number: LogIndex) async throws -> SaleModel {
        try require(.trading)
        let business: Business = business
        let deal: Deal = try await business.sales.deal(number)
        var model: SaleModel = SaleModel(
            deal: deal, account: visitor.account,
            parties: try await client.accounts(deal.thread.parties),
            now: context.clock.now)
        model.forward = try await business.sales.forwardState(of: deal)
        if model.isSeller { model.owesClients = try await business.sales.owesClients(in: deal) }
        model.deliveries = try await business.sales.deliveries(of: deal)
        let warnings: SaleWarnings = try await business.sales.warnings(
            about: deal, seller: model.parties[deal.seller], model.deliveries)
        model.warnings = warnings.sentences
        model.isDoubted = warnings.stopsSale
        model.ranges = try await business.sales.ranges(of: deal)
        return model.isSeller ? try await addingSellersFacts(to: model) : model
    }

    private func addingSellersFacts(to common: SaleModel) async throws -> SaleModel {
        var model: SaleModel = common
        let business: Business = business
        let deal: Deal = model.deal
        if !model.isDoubted {
            model.draft = try await business.sales.draft(for: deal, model.deliveries)?.terms
        }
        if deal.isNegotiating, !deal.isForward, let terms = deal.terms {
            model.allocation = try await business.sales.allocate(terms, of: deal.seller)
            model.unrequested = try await client.standing(of: model.allocation?.uncertified ?? [])
                .filter { $0.use != .requested }.map(\.range).merged
            model.toRequest = try await trading.dueInPeriods(of: model.unrequested)
        }
        if deal.stage == .requested, !deal.hasSellersTerms, let terms = deal.terms {
            for line in terms.lines {
                guard let page = line.page, let offered = line.price,
                    let listing = try await pages.node.ledger.page(page),
                    let asked = line.hasIRECs ? listing.irecPrice : listing.price,
                    asked.currency != terms.currency || asked.minor > offered
                else { continue }
                model.unmetPrices.append((line.name, asked))
            }
        }
        if model.draft != nil || model.allocation != nil || deal.stage == .agreed {
            model.lastInvoice = try await business.sales.recentInvoices(of: deal.seller).first
        }
        if let last = model.lastInvoice?.document.header {
            model.isLastInvoiceOutdated = try await hasChangedAccess(
                model.parties[deal.seller], since: last)
        }
        // The buyer could not mark the sale as paid during an outage.
        if let sale = deal.sale, sale.status.isOpen, sale.sellerBoundUntil < model.now {
            model.isAfterOutage = try await store.hadOutage(
                since: model.now.rawValue - Timestamp.secondsPerDay)
        }
        return model
    }

    /// Whether the seller has changed its sponsor or a delegate's access since a document.
    private func hasChangedAccess(_ seller: V1.Account?, since document: V1.DocumentHeader)
        async throws -> Bool
    {
        if let changed = seller?.sponsorChanged, changed >= document.time { return true }
        let delegations: [DelegationRecord] = try await pages.node.chain.read {
            try $0.delegations(of: document.author, after: nil, limit: .max)
        }
        return delegations.contains {
            max($0.value.addedAt, $0.value.removedAt) > document.entry.rawValue
        }
    }
}
