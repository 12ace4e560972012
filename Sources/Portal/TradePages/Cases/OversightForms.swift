import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The measures that a sponsor or the initiative can take.
struct OversightForms {
    let visitor: Visitor
    let path: PortalURL
    let form: FormState
    var subject: ReportSubject?

    var card: HTML {
        guard visitor.maySponsor else { return .empty }
        var suspend = ProcedureForm(.suspend, at: path, form)
        var reinstate = ProcedureForm(.reinstate, at: path, form)
        if case .device(let id) = subject {
            suspend.defaults = [.device: "\(id)"]
            reinstate.defaults = [.device: "\(id)"]
        }
        let note: HTML = .field(
            suspend.field(.note, hint: tr("A private explanation, which the owner can answer.")))
        return .card(
            tr("Measures"),
            note: tr("A suspended device gets no certificates, and leaves the market."),
            suspend.folded(
                tr("Suspend a device"), tr("Suspend"), suspend.required(.device, .reason), note)
                + reinstate.folded(
                    tr("Reinstate a device"), tr("Reinstate"), reinstate.required(.device))
                + (visitor.isInitiative ? ofInitiative : .empty))
    }

    private var ofInitiative: HTML {
        let withdraw: ProcedureForm = ProcedureForm(.withdraw, at: path, form)
        var page: HTML.FormField = .init(
            "document", tr("The number at the end of its URL"),
            problem: withdraw.state.problems["document"])
        if case .page(let number) = subject { page.value = number.urlText }
        return withdraw.folded(tr("Erase a project page"), tr("Erase"), .field(page))
            + .paragraph(.link(.network, tr("Suspend or reactivate an account")))
    }
}
