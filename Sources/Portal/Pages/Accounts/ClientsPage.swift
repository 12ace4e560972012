import Catalogue
import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives
import Wire

/// Accounts that others ask for, and those that one has registered or acts for.
struct ClientsPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// Whether applications are for this person to decide.
    private var decides: Bool { visitor.maySponsor && visitor.own == routes.sponsor }

    private static let lent: [(value: String, name: String, roles: KeyRoles)] = [
        ("site", "Its devices and readings", [.devices, .metering]),
        ("all", "Everything, certificates too", [.devices, .metering, .trading]),
        ("none", "Nothing: it works alone", []),
    ]

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let fields = [
            HTML.FormField("person", "Who logs in first"),
            HTML.FormField(
                "lent", "What \(visitor.own.description) may do for it",
                .choice(ClientsPage.lent.map { ($0.value, $0.name) }), isRequired: false),
        ]
        let register = HTML.form(
            "/my/clients", "Register it",
            PortalRoutes.number + AccountForm.fields(values, problems, isOwn: false)
                + values.html(fields, problems))
        let sections: HTML =
            visitor.maySponsor
            ? """
            \(try await applications())\(try await clients())<div class="grid">
            <section class="w6"><h2>Register a client</h2>
            \(register)</section>
            \(work(values, problems))</div>

            """ : try await clients() + work(values, problems)
        return .page(
            title: "Clients", place: "/my/clients", problems: problems, body: notice + sections)
    }

    private func work(_ values: FormValues, _ problems: [String: String]) -> HTML {
        """
        <section class="w6"><h2>Act for another account</h2>
        <p class="note">The account must have authorised \(visitor.own.description) to act for \
        it.</p>
        \(HTML.form("/my/act", "Act for it", values.html([.account()], problems)))</section>

        """
    }

    private func applications() async throws -> HTML {
        let waiting = decides ? try await routes.store.applications() : []
        guard !waiting.isEmpty else { return .empty }
        let cards = waiting.map { application -> HTML in
            let id = HTML.hidden("application", "\(application.id)")
            let country = Country.named(application.country)?.name ?? application.country
            return """
                <section class="w6"><h2>\(user: application.name)</h2>
                <p>\(user: application.applicant) asks for an account: \(application.kind.label),
                \(country), \(HTML.ago(Timestamp(application.made))). You are responsible for the \
                accounts you admit.</p>
                \(HTML.form(
                    "/my/clients", "Let them in", id + HTML.hidden("answer", "accept")))
                <details><summary>Decline</summary>
                \(HTML.form(
                    "/my/clients", "Decline",
                    id + HTML.hidden("answer", "decline")
                        + HTML.fields(
                            [.init("reason", "Reason (they see it)")],
                            of: "a\(application.id)")))
                </details></section>

                """
        }
        return "<div class=\"grid\">\(cards)</div>\n"
    }

    /// Leads there who has no such entry in the menu.
    func news() async throws -> [HTML] {
        guard !visitor.maySponsor, visitor.own == visitor.account else { return [] }
        var news: [HTML] = []
        for id in try await lending() {
            let name = try await routes.client.name(of: id)
            news.append(
                "<a href=\"/my/clients\">Act for \(user: name)</a>, which has authorised you.")
        }
        return news
    }

    /// Accounts that have let this one act for them by themselves.
    private func lending() async throws -> [String] {
        let own = "\(visitor.own)"
        let entries = try await routes.client.all(
            "/v1/transactions?account=\(own)&action=changeDelegation", limit: 200)
        var found: [String] = []
        for id in entries.map({ $0.text("account") }) where id != own && !found.contains(id) {
            let account = try await routes.client.json("/v1/accounts/\(id)")
            if account.texts("delegates").contains(own) { found.append(id) }
        }
        return found
    }

    /// The newest accounts that this one has registered.
    private func registered() async throws -> [String] {
        try await routes.client.all(
            "/v1/transactions?account=\(visitor.own)&action=registerAccount", limit: 200
        ).filter { $0.text("account") == "\(visitor.own)" }.compactMap { entry in
            EntrySentences.event(.accountRegistered, of: entry)?.text("account")
        }
    }

    private func clients() async throws -> HTML {
        let own = try await registered()
        var rows: [[HTML]] = []
        for id in own + (try await lending()).filter({ !own.contains($0) }) {
            let account = try await routes.client.json("/v1/accounts/\(id)")
            rows.append([
                HTML.link("/accounts/\(id)", HTML(id)),
                HTML(user: try await name(of: account, id)),
                HTML(ProtoAccountStatus(word: account.text("status"))?.label ?? ""),
                try await work(for: account, id),
            ])
        }
        guard !rows.isEmpty else { return .empty }
        return HTML.section(
            "Accounts that \(visitor.own.description) looks after",
            HTML.table(
                "Those that it has registered, and those that let it act for them",
                [.text("Account"), .text("Name"), .text("State"), .text("Work")], rows))
    }

    /// The legal name. An individual has none on the ledger: the name of who logs in for it here.
    private func name(of account: CanonicalJSON, _ id: String) async throws -> String {
        let name = account.text("legalName")
        guard name.isEmpty, let number = AccountID(argument: id) else { return name }
        let people = try await routes.store.names(in: number)
        let keys = account.texts("keys")
        return keys.lazy.compactMap { PublicKey(hex: $0) }.compactMap { people[$0] }.first
            ?? "An individual"
    }

    /// Working for it, where it lets one; a new link, where nobody has joined yet.
    private func work(for account: CanonicalJSON, _ id: String) async throws -> HTML {
        var forms = HTML.empty
        if account.texts("delegates").contains("\(visitor.own)") {
            forms += HTML.button("Act for it", "/my/act", ["account": id])
        }
        for key in account.texts("keys") {
            guard let key = PublicKey(hex: key), try await routes.store.firstPerson(key) != nil
            else { continue }
            forms += HTML.button("Make a new link", "/my/clients", ["link": key.hex])
        }
        return forms
    }

    // MARK: Changes

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.maySponsor else {
            return .problem(
                "Your account cannot register others",
                "<p>The member who runs this portal does.</p>", .forbidden)
        }
        if let id = Int64(values["application"]) { return try await answer(id, values) }
        if let key = PublicKey(hex: values["link"]) {
            guard let (name, code) = try await routes.entrance.newLink(key, for: visitor.own) else {
                return try await page(
                    notice: "<p class=\"notice\">That person has already joined.</p>\n")
            }
            return try await page(notice: link(name, code))
        }
        var problems: [String: String] = [:]
        if values["person"].isEmpty { problems["person"] = "Who gets the link?" }
        guard let wish = AccountForm.request(values, &problems) else {
            return try await page(values, problems: problems)
        }
        let roles = ClientsPage.lent.first { $0.value == values["lent"] }?.roles ?? []
        let name = String(values["person"].prefix(100))
        do {
            let notice = try await routes.once(values) {
                let (account, code) = try await routes.entrance.register(
                    wish, for: name, lending: roles, by: ownSigner)
                return .done("\(account.description) is registered.") + link(name, code)
            }
            return try await page(notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["legalName": reason.localized])
        }
    }

    private func link(_ name: String, _ code: String) -> HTML {
        InvitationView(name: name, code: code, address: routes.address).notice
    }

    private func tell(_ application: Application, _ subject: String) async {
        guard let login = try? await routes.store.login(of: application.publicKey) else { return }
        routes.jobs.mailer.tell(login, subject, "/my")
    }

    private func answer(_ id: Int64, _ values: FormValues) async throws -> PortalAnswer {
        guard decides, let application = try await routes.store.application(of: id),
            application.declined == nil
        else {
            return .problem(
                "Somebody has already answered",
                "<p><a href=\"/my/clients\">Other requests</a></p>", .conflict)
        }
        if values["answer"] == "accept" {
            let account = try await routes.entrance.accept(application, by: ownSigner)
            await tell(application, "Your account is ready")
            return try await page(
                notice: .done(
                    """
                    \(user: application.applicant) can now start working, as \(account.description).
                    """))
        }
        guard values["answer"] == "decline", let reason = values.filled("reason") else {
            return try await page(
                notice: """
                    <p class=\"notice bad\" role=\"alert\">Give a reason: the applicant will see \
                    it.</p>\n
                    """)
        }
        try await routes.store.decline(id, because: String(reason.prefix(500)))
        await tell(application, "Your account was declined")
        return try await page(notice: .done("It is declined."))
    }
}
