import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// A sponsor's work on an application.
struct Admission: VisitorPage {
    let visit: Visit

    private var clients: ClientsPage { ClientsPage(visit: visit) }

    /// The decision, or with `file` one of its papers.
    func page(of id: String, _ form: FormState) async throws -> PortalAnswer {
        guard form.values.filled("file") == nil else { return try await paper(of: id, form.values) }
        guard let application = try await open(Int64(id)) else { return answered }
        let applicant: ClientsModel.Applicant = ClientsModel.Applicant(
            application, papers: try await store.paperNames()[application.id] ?? [])
        return .page(
            ApplicationView(
                applicant: applicant, namesakes: try await application.namesakes(store, client),
                form: form
            ).page)
    }

    func answer(_ id: Int64, _ values: FormValues) async throws -> PortalAnswer {
        guard let application = try await open(id) else { return answered }
        let admits: Bool = (values.filled("choice") ?? values["answer"]) == "accept"
        let reason: String = values["reason"].limited(to: 500)
        guard admits || !reason.isEmpty else {
            let problem: String = Phrase("Give a reason: the applicant will see it.").localized
            return try await refused(
                page(of: "\(id)", FormState(values: values, problems: ["reason": problem])))
        }
        // The list's button admits in one step, unless the name is in use.
        var isConfirmed: Bool = ConfirmationPage.isConfirmed(values)
        if !isConfirmed, values["answer"] == "accept", values.filled("choice") == nil {
            isConfirmed = try await application.namesakes(store, client).isEmpty
        }
        guard isConfirmed else {
            return try await confirmation(
                of: application, declinedFor: admits ? nil : reason, values)
        }
        guard admits else {
            try await store.decline(id, because: reason)
            return try await clients.page(notice: .done(tr("The application is declined.")))
        }
        let account: AccountID = try await admit(application, verifies: values["verified"] == "yes")
        let status: ProtoAccountStatus? = try await client.find(.account(account))?.status
        if status == .pending {
            let pending: HTML = tr(
                "{name} is registered as {account}, and can work once the network has approved it.",
                ["name": HTML(user: application.name), "account": account.description])
            return try await clients.page(notice: .done(pending))
        }
        let text: HTML = tr(
            "{name} can now start working, as {account}.",
            ["name": HTML(user: application.name), "account": account.description])
        return try await clients.page(notice: .done(text))
    }

    /// Nil unless it awaits this user's answer.
    private func open(_ id: Int64?) async throws -> Application? {
        guard clients.decidesApplications, let id,
            let application = try await store.application(of: id)
        else { return nil }
        return application.declined == nil && !application.isMove ? application : nil
    }

    private var answered: PortalAnswer {
        .problem(
            Phrase("This application is already answered"),
            "<p>\(HTML.link(.clients, tr("Review applications")))</p>", .conflict)
    }

    private func confirmation(
        of application: Application, declinedFor reason: String?, _ values: FormValues
    )
        async throws -> PortalAnswer
    {
        func ask(
            _ sentence: HTML, _ yes: HTML, title: Phrase = ConfirmationPage.title, isGrave: Bool
        )
            -> PortalAnswer
        {
            ConfirmationPage.page(
                sentence, values, to: .clients, yes, place: .clients,
                back: .application(application.id), title: title, isGrave: isGrave)
        }
        let name: PhraseValue = .user(application.name)
        if let reason {
            let sentences: [HTML] = [
                tr("You decline the application of {name}.", ["name": name]),
                tr("Your reason: “{note}”", ["note": HTML(user: reason)]),
            ]
            return ask(.sentences(sentences), tr("Yes, decline"), isGrave: true)
        }
        let namesakes: [Phrase] = try await application.namesakes(store, client)
        guard !namesakes.isEmpty else {
            let sentence: HTML = tr(
                "You register {name} on the public ledger. An account cannot be deleted.",
                ["name": name])
            return ask(sentence, tr("Yes, admit"), isGrave: false)
        }
        let advice: Phrase = Phrase(
            "Admit {name} only if you have checked that the applicant may use this name.",
            ["name": name])
        return ask(
            HTML(Phrase(sentences: namesakes + [advice])), tr("Admit anyway"),
            title: Phrase("This name is already in use"), isGrave: true)
    }

    private func paper(of id: String, _ query: FormValues) async throws -> PortalAnswer {
        guard clients.decidesApplications else {
            throw UnreadableDocument(.forbidden)
        }
        guard let person = Int64(id), let position = UInt8(query["file"]),
            let file = try await store.papers(of: person).dropFirst(Int(position)).first
        else { throw UnreadableDocument(.unknown) }
        return .file(file.bytes, name: file.safeName)
    }

    /// Registers the account, shares its papers with it as a case, and approves them.
    ///
    /// The application stays open until all is done, so admitting it again finishes after a kill.
    func admit(_ application: Application, verifies: Bool) async throws -> AccountID {
        let account: AccountID = try await pages.authenticator.register(application, by: ownSigner)
        if !application.details.isEmpty {
            var fields: [String: String] = application.details
            fields["subject"] =
                Phrase("Application of {name}", ["name": application.name]).localized
            let key: PublicKey = application.publicKey
            let number: LogIndex = try await business.openCase(
                fields, files: store.papers(of: application.id), to: [account],
                as: operation("case", key: "papers \(key)", roles: .admin))
            if verifies {
                _ = try await business.perform(
                    .approve, { $0 == .document ? number.urlText : nil },
                    as: operation("approve", key: "approval \(key)", roles: Procedure.approve.roles)
                )
            }
        }
        try await store.accept(application, as: account)
        return account
    }
}
