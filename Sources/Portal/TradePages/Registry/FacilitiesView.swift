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

/// The facilities that the registry knows, and the account's public statements.
struct FacilitiesView {
    let facilities: [V1.Project]
    let links: PageLinks
    let declared: ProtoDeclarationValue
    let visitor: Visitor
    let form: FormState
    /// Nil if the network cannot sell I-RECs.
    var programme: V1.Programme?
    /// Those of the project page that led here.
    var devices: String = ""

    var page: PortalPage {
        guard visitor.generates else {
            return PortalPage(
                Phrase("Trade account"), menu: .certificates,
                subtitle: tr("Without one, the seller redeems your I-RECs in your name."),
                body: form.notice + declaration)
        }
        return PortalPage(
            Phrase("Facilities"), menu: .certificates,
            subtitle: tr(
                "An I-REC has the energy of one facility: a plant, or a group of small devices."),
            hasProblems: form.hasProblems,
            body: form.notice + .split(list + newFacility, aside: declaration))
    }

    private var list: HTML {
        guard !facilities.isEmpty || !links.html.isEmpty else { return .empty }
        let rows: [[HTML]] = facilities.map { pool in
            let issued: UInt64 = pool.series.compactMap(\.certifiedWattHours).reduce(0, +)
            return [
                .link("/projects/\(pool.id)", HTML(user: pool.facility ?? "")),
                HTML(value: pool.country.phraseValue), HTML((pool.grade ?? .attested).phrase),
                "\(grouped: issued / WattHours.perDREC)",
            ]
        }
        let table: HTML = .table(
            tr("Facilities"),
            [.text(tr("Facility")), .text(tr("Country")), .text(tr("Grade")), .number("kWh")], rows,
            showsCaption: false)
        return "<section>\(table)\(links.html)</section>"
    }

    private var newFacility: HTML {
        guard programme != nil else {
            return .notice(
                tr("This network does not offer I-RECs yet. Ask the initiative."), .neutral)
        }
        guard visitor.roles.contains(.devices) else { return .empty }
        var open: ProcedureForm = .init(.openFacility, at: .facilities, form)
        open.defaults = [.devices: devices, .tradeAccount: declared.tradeAccount]
        let first: HTML = .field(
            open.field(.from, hint: tr("If empty: all energy that is not issued yet.")))
        return .card(
            tr("Add a facility, or devices to one"),
            note: tr(
                "Register it at the registry first. Its energy is issued only with an approval."),
            open.html(
                tr("Save the facility"), isPrimary: true, open.required(.facility, .devices), first,
                open.optional(.attested, .tradeAccount),
                declared.isComplete ? .empty : open.declaration(after: .init())))
    }

    private var declaration: HTML {
        var declare: ProcedureForm = .init(.declare, at: .facilities, form)
        declare.defaults[.ownAttributes] = declared.ownAttributes.isYes.map { $0 ? "yes" : "no" }
        declare.defaults[.notTraded] = declared.notTraded.isYes.map { $0 ? "yes" : "no" }
        declare.defaults[.tradeAccount] = declared.tradeAccount
        let code: HTML = .field(
            declare.field(.tradeAccount, hint: tr("It is public. Enter “none” to remove it.")))
        let mayChange: Bool = !visitor.roles.isDisjoint(with: Procedure.declare.roles)
        let current: HTML = .paragraph(
            .small(tr("Trade account")) + "<br>"
                + (declared.tradeAccount.isEmpty ? tr("None") : HTML(user: declared.tradeAccount)))
        guard visitor.generates else {
            return .narrow(mayChange ? declare.html(tr("Save"), isPrimary: true, code) : current)
        }
        let change: HTML = declare.folded(
            tr("Change"), tr("Save"),
            visitor.roles.contains(.devices) ? declare.declaration(after: .init()) : .empty, code)
        return .card(
            tr("Declaration"),
            .paragraph(HTML(declared.sentences)) + current + (mayChange ? change : .empty))
    }
}
