import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The form that publishes or changes a project page.
struct ProjectEditorView {
    let state: FormState
    var published: MarketListing.Page?
    var drafts: [ProjectPresentation] = []
    var declared: ProtoDeclarationValue = .init()
    var offersIRECs: Bool = false
    /// Whether some of its clients do not let it sell.
    var lacksMandates: Bool = false
    /// Whether the user's roles allow answering the orders that the page brings.
    var mayAnswerOrders: Bool = true
    /// The number of devices without a page that the drafts leave out.
    var unsearchedDevices: Int = 0

    var searchesAll: Bool { state.values["all"] == "yes" }

    private var number: String? { published?.record.number.urlText }
    private var path: PortalURL { .project(published?.record.number) }

    var page: PortalPage {
        var form: ProcedureForm = ProcedureForm(
            .publish, at: path, state, fixed: number.map { [.page: $0] } ?? [:])
        let draft: ProjectPresentation? = drafts.dropFirst(Int(UInt16(state.values["draft"]) ?? 0))
            .first
        form.defaults =
            (published?.presentation ?? draft)?.texts ?? [.spot: "yes", .currency: "USD"]
        let goals: Set<DevelopmentGoal> = (try? DevelopmentGoal.set(form.text(.goals))) ?? []
        let main: HTML = form.html(
            tr("Publish"), isPrimary: true, form.required(.name, .devices),
            published.map { ShownPage($0.presentation).html } ?? .empty,
            form.optional(.story, .place, .peopleServed),
            .hidden("goals", ""), .goals("goals", chosen: goals), photos, form.files(),
            form.optional(.spot, .forward),
            .field(form.field(.price, hint: tr("Public. Leave it empty for “Price on request”."))),
            offersIRECs ? form.optional(.irecPrice) : .empty, form.required(.currency),
            form.optional(.minimumOrder), form.declaration(after: declared), form.required(.consent)
        )
        return PortalPage(
            published == nil ? Phrase("New project page") : Phrase("Project page"),
            menu: .projects,
            subtitle: tr("Everything on it is public, and shown as your own statement."),
            body: state.notice + warning + suggestions
                + (lacksMandates ? .notice(HTML(Sales.sellingAdvice), .neutral) : .empty)
                + "<section>\(main)</section>" + erasure)
    }

    private var warning: HTML {
        guard !mayAnswerOrders else { return .empty }
        return .notice(
            tr(
                """
                You cannot see or answer this page’s orders. Publish it only if somebody with \
                access to this account’s certificates can log in.
                """
            ), .waiting)
    }

    private var suggestions: HTML {
        guard published == nil else { return .empty }
        if drafts.isEmpty, lacksMandates {
            return .notice(
                tr(
                    """
                    None of the devices that you may sell for lacks a page. See your \
                    <a>clients</a>.
                    """,
                    link: .clients), .waiting)
        }
        guard !drafts.isEmpty else {
            return .notice(
                tr(
                    """
                    You have no <a>devices</a> without a page. A device belongs to the newest \
                    page that lists it.
                    """,
                    link: .devices), .waiting)
        }
        let links: [HTML] = drafts.enumerated().map { index, draft in
            let count: HTML = tr(
                "{count} device", plural: "{count} devices", count: draft.devices.count)
            return .linkButton(
                path.with([("draft", "\(index)"), ("all", searchesAll ? "yes" : nil)]),
                draft.name.isEmpty ? count : HTML(user: draft.name) + .small(count))
        }
        guard drafts.count > 1 || unsearchedDevices > 0 else { return .empty }
        let rest: HTML = tr(
            "Devices left out of these suggestions: {number}. <a>Include them</a>.",
            ["number": unsearchedDevices], link: path.with("all", "yes"))
        return .card(
            tr("Start from your device table"),
            .row("\(links)") + (unsearchedDevices > 0 ? .note(rest) : .empty))
    }

    private var photos: HTML {
        guard let published, !published.photos.isEmpty else { return .empty }
        let items: [HTML] = published.photos.map { photo in
            // A position would name another photo once a colleague has removed one.
            let box: HTML = .check(
                "removePhotos", photo.hex, tr("Remove"),
                isOn: state.values.all("removePhotos").contains(photo.hex))
            return "<div>\(published.image(photo, isSmall: true))\(box)</div>"
        }
        return "<div class=\"gallery\">\(items)</div>"
    }

    private var erasure: HTML {
        number.map {
            ProcedureForm(.withdraw, at: path, state, fixed: [.document: $0]).html(
                tr("Erase this page"), isGrave: true)
        } ?? .empty
    }
}
