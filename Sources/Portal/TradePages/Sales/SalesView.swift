import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The list of an account's purchases and sales.
struct SalesView {
    let deals: [Deal]
    /// The number of unanswered requests of each buyer who has too many to list.
    let counted: [AccountID: Int]
    let links: PageLinks
    let account: AccountID
    let names: AccountNames
    let form: FormState
    let now: Timestamp
    /// The sales with recalled D-RECs.
    var recalled: Set<LogIndex> = []

    var page: PortalPage {
        let stages: [(String, String)] =
            [("", Phrase("Any status").localized)]
            + Deal.Stage.allCases.map { ($0.rawValue, $0.phrase.localized) }
        let filter: HTML = .filterBar(
            .sales,
            [.init("stage", tr("Status"), .choice(stages), value: form.values["stage"])])
        let table: HTML = .table(
            tr("Purchases and sales"),
            [
                .text(tr("Sale")), .text(tr("Date")), .number("kWh"),
                .number(tr("Total before tax")), .text(tr("Status")),
            ],
            counted.sorted { $0.key < $1.key }.map { sum($0.value, from: $0.key) } + deals.map(row),
            showsCaption: false,
            empty: tr("Nothing yet. Purchases start on the <a>market</a>.", link: .market))
        let sells: Bool = deals.contains { $0.seller == account }
        return PortalPage(
            Phrase("Purchases and sales"), menu: .sales,
            actions: sells ? .linkButton(.earnings, tr("Earnings"), icon: .money) : .empty,
            body: "\(form.notice)<section>\(filter)\(table)\(links.html)</section>\(direct)")
    }

    private func sum(_ count: Int, from buyer: AccountID) -> [HTML] {
        let title: Phrase = Phrase(
            "{number} requests from {name}",
            ["number": count, "name": PhraseValue.user(names[buyer])])
        let list: PortalURL = PortalURL.sales.with([
            ("stage", form.values.filled("stage")), ("buyer", buyer.description),
        ])
        return [
            .link(list, HTML(title)), .empty, .empty, .empty, .status(tr("Not answered"), .waiting),
        ]
    }

    private func row(_ deal: Deal) -> [HTML] {
        let terms: SaleTerms? = deal.counterOffer ?? deal.terms
        let projects: [HTML] = Set(terms?.lines.map(\.name) ?? []).subtracting([""]).sorted().map {
            HTML(user: $0)
        }
        return [
            .cell(
                .link(
                    .sale(deal.thread.number),
                    HTML(deal.title(for: account, names))), detail: projects.joined(by: ", ")),
            .date(deal.thread.first.header.time),
            (deal.sale?.kilowattHours ?? terms?.kilowattHours).map { "\(grouped: $0)" } ?? .empty,
            terms.map { .money($0.total) } ?? tr("Unavailable"),
            deal.badges(at: now)
                + (recalled.contains(deal.thread.number)
                    ? " " + .status(tr("Recalled"), .bad) : .empty),
        ]
    }

    private var direct: HTML {
        let request: ProcedureForm = ProcedureForm(.request, at: .sales, form)
        return .card(
            tr("Ask a holder without a project page"),
            request.folded(
                tr("New request"), tr("Send the request"),
                request.required(.seller, .kilowattHours, .currency),
                request.optional(.price, .vintage, .irec), request.required(.billing),
                request.optional(.orderNumber, .note)))
    }
}

extension Deal {
    func title(for account: AccountID, _ names: AccountNames) -> Phrase {
        let number: String = thread.number.urlText
        let name: PhraseValue = .user(names[account == seller ? buyer : seller])
        return account == seller
            ? Phrase("Sale {number} to {name}", ["number": number, "name": name])
            : Phrase("Sale {number} from {name}", ["number": number, "name": name])
    }

    /// The stage and the state of the money. Until the delivery, the money is the stage.
    func badges(at now: Timestamp) -> HTML {
        guard let payment = payment(at: now) else { return badge }
        if isReportedPaid, stage == .paid { return badge }
        let tone: Tone =
            switch payment {
            case .open, .partlyPaid, .refundDue: .waiting
            case .overdue, .onHold: .bad
            case .paid, .advance: .good
            }
        let money: HTML = .status(HTML(payment.phrase), tone)
        return stage == .unpaid || stage == .paid ? money : badge + " " + money
    }

    var badge: HTML {
        let tone: Tone =
            switch stage {
            case .requested, .countered, .unpaid, .paid: .waiting
            case .delivered, .agreed: .good
            case .declined, .withdrawn, .expired, .cancelled: .neutral
            }
        return .status(HTML(stage.phrase), tone)
    }
}

extension HTML {
    static func money(_ amount: Money?) -> HTML {
        amount.map { HTML(value: $0.phraseValue) } ?? tr("Price on request")
    }
}

extension SaleTerms {
    func title(of line: Line) -> HTML {
        let name: HTML = line.name.isEmpty ? tr("Certificates") : HTML(user: line.name)
        let title: HTML = line.page.map { .link("/pages/\($0.rawValue)", name) } ?? name
        return line.hasIRECs ? "\(title) · \(tr("With I-RECs"))" : title
    }

    /// `5,000 kWh × EUR 24.50/MWh`
    func amount(of line: Line) -> HTML {
        let energy: HTML = "\(decimal: line.wattHours.thousandth)\u{A0}kWh"
        return line.price.map { "\(energy) × \(HTML.money(Money($0, currency)))/MWh" } ?? energy
    }

    /// The lines and their total.
    var html: HTML {
        let table: HTML = .amounts(
            lines.map { (.cell(title(of: $0), detail: HTML($0.origin.summary)), amount(of: $0)) },
            total: (tr("Total before tax"), .money(total)))
        guard reservation != nil, hasIRECs, let price = lines[0].plain.price else { return table }
        return table
            + .note(
                tr(
                    "Energy that does not become an I-REC costs {price} per MWh.",
                    ["price": Money(price, currency)]))
    }
}
