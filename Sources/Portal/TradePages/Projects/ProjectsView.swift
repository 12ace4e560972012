import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// An owner's project pages, as buyers see them.
struct ProjectsView {
    let pages: [MarketListing]
    let visitor: Visitor
    let notice: HTML

    private var withoutDevices: PortalPage {
        let steps: HTML = tr(
            """
            Give your buyer your account number, {account}. Its request appears under \
            <a>Purchases and sales</a>, where you answer it and send the invoice.
            """,
            ["account": "\(visitor.account)"], link: .sales)
        return PortalPage(
            Phrase("Sell certificates"), menu: .sales, body: .narrow(.paragraph(steps)))
    }

    var page: PortalPage {
        guard visitor.generates else { return withoutDevices }
        let mayEdit: Bool = visitor.roles.contains(.devices) && visitor.generates
        let cards: [HTML] = pages.map { listing in
            let number: UInt64 = listing.number.rawValue
            let review: HTML = .linkButton(
                .papers.with("page", "\(number)"), tr("Ask for a review"))
            let actions: HTML =
                .linkButton(.project(listing.number), tr("Edit"))
                + (listing.devices.areReviewed ? .empty : review)
                + (visitor.networkUsesRegistries && !listing.devices.hasFacility
                    && !listing.devices.hasAttested
                    ? .linkButton(.facilities.with("page", "\(number)"), tr("Set up I-RECs"))
                    : .empty)
            return listing.card(listing.terms(.empty) + (mayEdit ? .row(actions) : .empty))
        }
        let help: HTML = .paragraph(
            tr(
                """
                A project page lists the certificates of its devices on the market. It locks \
                nothing.
                """
            ),
            tr(
                "Buyers can also send a request to your number, {account}.",
                ["account": "\(visitor.account)"]))
        return PortalPage(
            Phrase("Projects"), menu: .projects,
            actions: mayEdit
                ? .linkButton(
                    .project(nil), tr("New project page"), icon: .plus, isPrimary: true
                ) : .empty,
            body: "\(notice)\(help)<div class=\"listings\">\(cards)</div>")
    }
}
