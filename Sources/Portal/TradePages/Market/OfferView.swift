import Client
import FormData
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// One offer, with the forms of its buyer or its seller.
struct OfferView {
    let model: OfferModel
    let mayTrade: Bool
    var form = FormState()

    private var offer: V1.Offer { model.offer }

    static var ended: PortalPage {
        .problem(
            Phrase("This offer has ended"),
            tr("It was sold or withdrawn. See the <a>current offers</a>.", link: .market),
            .notFound)
    }

    var page: PortalPage {
        let suspension =
            offer.isSellerSuspended ? HTML.notice(tr("The seller is suspended."), .bad) : .empty
        let converted = offer.convertedPrice.map { HTML.paragraph(HTML($0.sentence)) } ?? .empty
        let forms = !mayTrade ? .empty : model.isOwn ? sellersForms : purchase
        return PortalPage(
            Phrase("Offer {number}", ["number": String(offer.entry.rawValue)]),
            menu: .market,
            subtitle: HTML(user: model.seller.name),
            actions: .linkButton(
                "/offers/\(offer.entry.rawValue)", tr("Facility and attestations")),
            hasProblems: form.hasProblems,
            body: "\(HTML.warning(offer.parts))\(suspension)\(figures)\(converted)"
                + (forms.isEmpty ? details : .split(details, aside: forms)))
    }

    private var figures: HTML {
        .stats([
            .stat(tr("Amount"), "\(grouped: offer.units)", unit: HTML(offer.unitSymbol)),
            .stat(
                tr("Price"),
                "\(decimal: offer.price.description)", unit: "EDM/\(offer.unitSymbol)"),
            .stat(model.hasExpired ? tr("Expired") : tr("Until"), .date(offer.until)),
        ])
    }

    private var details: HTML {
        let facts = HTML.facts([
            (tr("Seller"), .party(model.seller.id, model.seller.legalName)),
            (tr("Facility"), model.project.facility.map { HTML(user: $0) } ?? .empty),
            (tr("Origin"), .origin(of: offer.range.series, model.project)),
            (
                tr("Declaration"),
                .lines([
                    HTML(model.owner.declared.sentences),
                    HTML(Phrase.companyCheck(by: model.checkedBy)),
                ])
            ),
            (tr("Certificates"), .link("/drecs/\(offer.range)", HTML(offer.name))),
            (
                tr("Minimum purchase"),
                "\(grouped: min(offer.least, offer.units)) \(offer.unitSymbol)"
            ),
        ])
        return .card(tr("Details"), facts + (model.band.map { "<p>\($0)</p>" } ?? .empty))
    }

    private var purchase: HTML {
        guard let (quote, balance) = model.purchase else { return .empty }
        if let minimum = model.unaffordableMinimum { return shortage(balance, of: minimum) }
        let amount: HTML = "\(grouped: quote.units) \(offer.unitSymbol)"
        let field = HTML.FormField(
            "units", tr("Amount, {unit}", ["unit": offer.unitSymbol]),
            value: form.hasProblems ? form.values["units"] : String(quote.units),
            problem: form.problems["units"])
        // The field and the button never share a page: an edit would not reach the button.
        guard !form.hasProblems, let wanted = model.wanted else {
            return .card(
                tr("Buy"), .form(offer.path, tr("Show the price"), isQuestion: true, .field(field)))
        }
        let adjusted = tr(
            "The nearest amount that this offer allows is {amount}.", ["amount": amount])
        let notice = wanted == quote.units ? .empty : HTML.notice(adjusted, .waiting)
        let back = HTML.link(offer.path, tr("Change the amount"))
        let price = HTML.amounts(
            [(amount, .edm(quote.gross.micro)), (tr("Fee"), .edm(quote.buyerFee.micro))],
            total: (tr("Total"), .edm(quote.total.micro)))
        let fields: [HTML] = [
            HTML.formNumber, .hidden("do", "buy"), .hidden("units", String(quote.units)),
            .hidden("total", quote.total.description),
        ]
        let tooMany = tr(
            "You have only {balance}. Buy fewer, or ask the initiative for EDM.",
            ["balance": HTML.edm(balance.micro)])
        let button: HTML =
            balance < quote.total
            ? .notice(tooMany, .waiting)
            : .form(offer.path, tr("Buy {amount} now", ["amount": amount]), "\(fields)")
        return .card(
            tr("Buy"), note: tr("A purchase cannot be undone."),
            "<div class=\"stack\">\(notice)\(price)\(button)<p>\(back)</p></div>")
    }

    private func shortage(_ balance: V1.Units, of minimum: V1.Units) -> HTML {
        let text = tr(
            "You have only {balance}, and the smallest purchase costs {total}.",
            ["balance": HTML.edm(balance.micro), "total": HTML.edm(minimum.micro)])
        let advice = tr(
            """
            Offers are paid in EDM, this network’s unit of account. Ask the initiative for EDM, or \
            <a>request certificates from a project</a> and pay its invoice.
            """, link: .market)
        return .card(tr("Buy"), .notice(text, .waiting) + .paragraph(advice))
    }

    private var sellersForms: HTML {
        func change(_ name: String, _ button: HTML, _ fields: [HTML.FormField]) -> HTML {
            let hidden = HTML.hidden("do", name) + .hidden("offer", String(offer.entry.rawValue))
            return .form(
                offer.path, button, isPrimary: false,
                HTML.formNumber + hidden + form.html(fields.filter { $0.name != "offer" }))
        }
        let parts: [HTML] = [
            offer.parts.faults.isEmpty || form.problems["until"] != nil
                ? change("extend", tr("Extend the offer"), MarketActions.extend.formFields)
                : "<p>\(tr("It cannot be extended while its energy cannot be sold."))</p>\n",
            change("reduce", tr("Reduce the offer"), MarketActions.reduce.formFields),
            .button(tr("End this offer"), offer.path, ["do": "withdraw"], isGrave: true),
        ]
        return .card(tr("Change your offer"), "<div class=\"stack\">\(parts)</div>")
    }
}
