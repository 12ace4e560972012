import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// A company's application, as a decision for its sponsor.
struct ApplicationView {
    let applicant: ClientsModel.Applicant
    /// Accounts and other applications of the same name.
    let namesakes: [Phrase]
    var form: FormState = FormState()

    var page: PortalPage {
        var view: DecisionView = DecisionView(
            Phrase("Admit {name}?", ["name": PhraseValue.user(applicant.company)]), menu: .clients)
        view.subtitle = tr("You are responsible for the accounts that you admit.")
        view.notice = form.notice
        view.figures = [
            .stat(tr("Applied"), .date(applicant.applied)),
            .stat(tr("Papers"), "\(applicant.papers.count)"),
            .stat(tr("With the same name"), "\(namesakes.count)"),
        ]
        view.items = [company]
        view.evidence = papers
        let check: HTML = .check(
            "verified", "yes",
            tr("I have checked these papers: say so on the account’s public page"),
            isOn: form.values["verified"] == "yes")
        let fields: HTML =
            .hidden("application", "\(applicant.id)") + (applicant.papers.isEmpty ? .empty : check)
            + DecisionView.reason(
                form, name: "reason", hint: tr("Needed to decline. The applicant reads it."))
        let buttons: [DecisionView.Button] = [
            .init("accept", tr("Admit"), isPrimary: true),
            .init("decline", tr("Decline"), isGrave: true),
        ]
        view.decision = (
            tr("Your decision"), tr("Admitting a company says nothing about its devices."),
            DecisionView.form(at: .clients, fields, buttons)
        )
        return view.page
    }

    private var company: DecisionView.Item {
        func stated(_ name: String) -> HTML {
            applicant.details[name].map { .prose($0) } ?? tr("Not stated")
        }
        var item: DecisionView.Item = DecisionView.Item(
            HTML(user: applicant.company), detail: HTML(applicant.kind.phrase))
        item.findings = namesakes.map { HTML($0) }
        let accepted: Timestamp? = applicant.details["termsAccepted"].flatMap {
            Timestamp(jsonText: $0)
        }
        item.facts = [
            (tr("Applicant"), HTML(user: applicant.person)),
            (tr("Country"), HTML(Language.current.country(applicant.country))),
            (tr("Registration number"), stated("registration")), (tr("Address"), stated("address")),
            (tr("Contact"), stated("contact")),
            (tr("Terms accepted"), accepted.map { .minute($0) } ?? .empty),
        ]
        return item
    }

    private var papers: HTML {
        let links: [HTML] = applicant.papers.enumerated().map {
            .link(.application(applicant.id).with("file", "\($0)"), HTML(user: $1))
        }
        return .card(tr("Papers"), links.isEmpty ? .paragraph(tr("No papers.")) : .lines(links))
    }
}
