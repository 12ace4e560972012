import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Applications, the list of clients, and the forms that add a client or switch to one.
struct ClientsView {
    let model: ClientsModel
    var values = FormValues()
    var problems: [String: String] = [:]
    var notice = HTML.empty

    var page: PortalPage {
        let forms = model.maySponsor ? .split(registration, aside: switching) : switching
        let add = HTML.linkButton("#register", tr("Add client"), icon: .plus)
        return PortalPage(
            Phrase("Clients"), menu: .clients,
            subtitle: model.clients.contains { $0.roles != nil }
                ? tr("Select a client’s name to act for it.") : .empty,
            actions: model.maySponsor
                ? .linkButton(.keys, tr("Request files and recovery"))
                    + (model.clients.isEmpty ? .empty : add) : .empty,
            hasProblems: !problems.isEmpty,
            body: notice + applications + ClientTable(model.clients, values).card + forms)
    }

    private var registration: HTML {
        let mandates = ClientMandate.allCases.map { ($0.rawValue, $0.phrase.localized) }
        let fields: [HTML.FormField] = [
            .init(
                "person", tr("Name of the first user"),
                hint: tr("You get an invitation link to pass on.")),
            .init(
                "lent", tr("You manage"), .choice(mandates),
                hint: tr("To sell for the client, include its certificates."), isRequired: false),
        ]
        return .card(
            tr("Register a client"), id: "register",
            .form(
                .clients, tr("Register client"),
                HTML.formNumber + AccountForm.fields(values, problems, isOwn: false)
                    + values.html(fields, problems)))
    }

    private var switching: HTML {
        .card(
            tr("Act for another account"),
            note: tr(
                "The account must have authorised {account} to act for it.",
                ["account": model.own.description]),
            .form(
                .switchAccount, tr("Act for it"), isPrimary: false,
                values.html([.account()], problems)))
    }

    private var applications: HTML {
        guard !model.applicants.isEmpty else { return .empty }
        return .card(
            tr("Applications"), note: tr("You are responsible for the accounts that you admit."),
            .tasks(model.applicants.map(application)))
    }

    private func application(_ applicant: ClientsModel.Applicant) -> HTML {
        let facts: [HTML] = [
            HTML(user: applicant.person), HTML(applicant.kind.phrase),
            HTML(Language.current.country(applicant.country)), .date(applicant.applied),
        ]
        let answer: HTML = .hidden("application", "\(applicant.id)") + .hidden("answer", "accept")
        let actions: HTML = .row(
            .linkButton(.application(applicant.id), tr("Decide"))
                + HTML.form(.clients, tr("Admit"), isPrimary: false, answer))
        return .task(
            .people, .waiting, HTML(user: applicant.company), facts.joined(by: " · "),
            action: actions)
    }
}
