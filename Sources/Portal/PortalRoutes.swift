import Client
import Foundation
import HTTPTypes
package import Hummingbird
import Ledger
import Localization
import Markup
package import Primitives

/// The pages that people work on, below `/my`.
package struct PortalRoutes: Sendable {
    let authenticator: Authenticator
    let context: PortalContext
    let node: HostNode
    let jobs: JobService
    let claims: ClaimService
    let connections: ConnectionService
    /// Where browsers reach the portal: `https://portal.example`.
    var address: String { channels.address }
    let channels: NotificationChannels
    /// Who decides about accounts that people ask for; nil where nobody may ask.
    let sponsor: AccountID?
    /// How users reach the operator.
    let contact: String?
    let summaries: ReadSummaries
    let answers: KeptAnswers
    private var isSecure: Bool { address.hasPrefix("https:") }

    private var pages: LoginPages {
        LoginPages(authenticator: authenticator, takesApplications: sponsor != nil)
    }

    var store: PortalStore { authenticator.store }
    var client: NodeClient { authenticator.client }

    package init(_ services: PortalServices, sponsor: AccountID?, contact: String?) {
        context = services.context
        node = services.node
        authenticator = services.authenticator
        jobs = services.jobs
        connections = services.connections
        claims = services.claims
        channels = services.channels
        answers = KeptAnswers(context.clock)
        summaries = ReadSummaries(context.client)
        self.sponsor = sponsor
        self.contact = contact
    }

    package func add(to router: Router<some RequestContext>) {
        addLogins(to: router)
        PartnerRoutes(authenticator: authenticator, jobs: jobs, claims: claims, address: address)
            .add(to: router)
        addFleet(to: router)
        addUploads(to: router)
        router.post("/my/upload") { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return loginWithoutFile(request) }
                return try await Upload(self, visitor).take(request)
            }
        }
        addTrading(to: router)
        addSales(to: router)
        addClaims(to: router)
        addSources(to: router)
        addReviews(to: router)
        addAccounts(to: router)
        addNotifications(to: router)
        get("/my/**", router) { _ in
            .problem(
                Phrase("No such page"), tr("Continue from the <a>overview</a>.", link: "/my"),
                .notFound)
        }
    }

    private func addReviews(to router: Router<some RequestContext>) {
        get("/my/reviews", router) { try await ReviewsPage($0).list($0.values) }
        post("/my/reviews", router) { try await ReviewsPage($0).decideAll($0.values) }
        get("/my/reviews/{id}", router) { try await ReviewsPage($0).page(of: $0.id, $0.values) }
        post("/my/reviews/{id}", router) { try await ReviewsPage($0).decide($0.id, $0.values) }
        get("/my/attestations", router) { try await AttestationsPage($0).list($0.values) }
        post("/my/attestations", router) { try await AttestationsPage($0).issueAll() }
        get("/my/attestations/{id}", router) { try await AttestationsPage($0).page(of: $0.id) }
        post("/my/attestations/{id}", router) {
            try await AttestationsPage($0).revoke($0.id, $0.values)
        }
    }

    private func addLogins(to router: Router<some RequestContext>) {
        let (apply, recovery) = (ApplyPages(routes: self), RecoveryPages(routes: self))
        open(.get, RouterPath(HelpView.path), router) { _, _ in
            .page(HelpView(contact: contact).page)
        }
        open(.get, "/my/code", router) { _, _ in .page(LoginView().code) }
        open(.post, "/my/code", router) { try await pages.confirm($0, cookie(of: $1)) }
        open(.get, "/my/register", router) { _, _ in try await apply.page() }
        router.post("/my/register") { request, _ in
            try await answer(request) { _ in
                try await FileForm.receive(request, limit: CompanyPapers.byteLimit, apply.apply)
            }
        }
        let move: MovePages = MovePages(routes: self)
        open(.get, RouterPath(MovePages.path), router) { _, _ in move.page() }
        open(.post, RouterPath(MovePages.path), router) { form, _ in try await move.request(form) }
        open(.get, "/my/recover", router) { _, _ in recovery.page() }
        open(.post, "/my/recover", router) { form, _ in try await recovery.recover(form) }
        router.get("/my/login") { request, _ in
            try await answer(request) { visitor in
                // Anybody can write a link, so it carries no form through the login.
                var values = FormValues()
                values.add(FormValues(encoded: request.uri.query ?? "")["to"], as: "to")
                return visitor == nil ? .page(pages.login(values)) : .redirect("/my")
            }
        }
        open(.post, "/my/login", router) {
            try await pages.logIn($0, seen: cookie(PortalAnswer.seenName(isSecure), of: $1))
        }
        open(.get, "/my/join", router) { query, _ in try await pages.invitation(query) }
        open(.post, "/my/join", router) { form, _ in try await pages.join(form) }
        open(.post, "/my/leave", router) { form, request in
            let asksAgain = form["again"] == "yes"
            if let cookie = cookie(of: request) {
                if asksAgain, let application = try await authenticator.application(cookie) {
                    try await store.withdraw(application.id)
                }
                try await authenticator.logOut(cookie)
            }
            return .redirect(asksAgain ? "/my/register" : "/my/login", cookie: "")
        }
    }

    // MARK: Who may do what

    /// A page that needs no login; `make` gets the query, or the form that was sent.
    func open(
        _ method: HTTPRequest.Method, _ path: RouterPath, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (FormValues, Request) async throws -> PortalAnswer
    ) {
        router.on(path, method: method) { request, _ in
            try await answer(request) { _ in
                let query = FormValues(encoded: request.uri.query ?? "")
                return try await make(method == .get ? query : FormValues(request), request)
            }
        }
    }

    func get(
        _ path: RouterPath, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (Visit) async throws -> PortalAnswer
    ) {
        router.get(path) { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return PortalRoutes.toLogin(request) }
                let query = FormValues(encoded: request.uri.query ?? "")
                if let page = answers.page(query, for: visitor) { return .page(page) }
                try FormOwner.check(query, visitor, to: .question(request.uri.string))
                let id = context.parameters.get("id") ?? ""
                return try await make(Visit(routes: self, visitor: visitor, values: query, id: id))
            }
        }
    }

    func post(
        _ path: RouterPath, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (Visit) async throws -> PortalAnswer
    ) {
        router.post(path) { request, context in
            try await answer(request) { visitor in
                let form = try await FormValues(request)
                guard let visitor else {
                    var values = FormValues()
                    let kept = KeptForm(form, to: request.uri.path)
                    for field in kept.fields { values.add(field.value, as: field.name) }
                    return .page(
                        pages.login(
                            values, problem: Phrase("Your session has expired. Log in to continue.")
                        ))
                }
                try FormOwner.check(form, visitor, to: .form(request.uri.path))
                let id = context.parameters.get("id") ?? ""
                let visit = Visit(routes: self, visitor: visitor, values: form, id: id)
                return leading(try await make(visit), at: request.uri.path, visitor)
            }
        }
    }

    /// What a form did has an address of its own. What is wrong with it stays the form's answer.
    func leading(_ answer: PortalAnswer, at path: String, _ visitor: Visitor) -> PortalAnswer {
        guard case .page(let page, nil, nil) = answer, page.status == .ok, page.refresh == nil
        else { return answer }
        return .redirect(answers.keep(page, at: path, for: visitor))
    }

    /// A file does not go through the login: it is chosen again, on the page where it was.
    private func loginWithoutFile(_ request: Request) -> PortalAnswer {
        let page = request.headers[.referer].flatMap { URLComponents(string: $0)?.path } ?? "/my"
        var values = FormValues()
        values.add(page, as: "to")
        return .page(
            pages.login(
                values,
                problem: Phrase("Your session has expired. Log in and choose the file again."))
        )
    }

    static func toLogin(_ request: Request) -> PortalAnswer {
        guard request.method == .get else { return .redirect("/my/login?to=/my") }
        let query = request.uri.query.flatMap { PageURL.escaped("?\($0)") } ?? ""
        return .redirect("/my/login?to=\(request.uri.path)\(query)")
    }

    /// Responds in the user's language. A refusal or failure becomes a page that explains it.
    func answer(
        _ request: Request, _ make: (Visitor?) async throws -> PortalAnswer
    ) async throws -> Response {
        var choice = LanguageChoice(
            query: request.uri.query, cookies: request.headers[values: .cookie],
            acceptLanguage: request.headers[.acceptLanguage])
        // A form's target may have no page of its own.
        if request.method == .post { choice.path = "/my" }
        return try await choice.apply {
            try await RequestCounter.$current.withValue(RequestCounter()) {
                try await authenticate(request, make)
            }
        }
    }

    private func authenticate(
        _ request: Request, _ make: (Visitor?) async throws -> PortalAnswer
    ) async throws -> Response {
        var visitor: Visitor?
        let answer: PortalAnswer
        do {
            guard request.method != .post || isOwnForm(request) else {
                return PortalAnswer.problem(
                    Phrase("Form from another site"),
                    tr("This form was sent by another site, so nothing was done."),
                    .forbidden
                ).response(for: nil, isSecure: isSecure)
            }
            let cookie = cookie(of: request)
            let isAlwaysOpen = [
                "/my/leave", HelpView.path, EmailPage.confirmationPath, ReportPage.path,
            ]
            .contains(request.uri.path)
            if let cookie { visitor = try await self.visitor(cookie) }
            if visitor == nil, let cookie, !isAlwaysOpen,
                let application = try await authenticator.application(cookie)
            {
                answer = try await ApplyPages(routes: self).status(
                    of: application, cookie, at: request.uri.path)
            } else if let visitor, visitor.needsSecond, !visitor.hasSecond,
                !isAlwaysOpen, request.uri.path != SettingsModel.path
            {
                answer = .redirect("/my/you")
            } else {
                let known = visitor
                answer = try await HTML.$everyForm.withValue(FormOwner.field(known)) {
                    try await make(known)
                }
            }
        } catch let other as FormOwner.Other {
            let number = other.account?.description ?? ""
            let names = try? await client.names(of: [other.account].compactMap(\.self))
            let name = other.account.flatMap { names?[$0] }
            answer =
                visitor.map { .page(other.page(for: $0, name: name ?? number)) }
                ?? .redirect("/my")
        } catch {
            guard let problem = PortalAnswer(error) else { throw error }
            answer = problem
        }
        return answer.response(for: visitor, isSecure: isSecure)
    }

    private func visitor(_ cookie: String) async throws -> Visitor? {
        guard var visitor = try await authenticator.visitor(cookie) else { return nil }
        // A busy node must not fail a page for the sake of its banner and menu.
        visitor.isNetworkStalled = (try? await node.ledger.isStalled()) ?? false
        if !visitor.isClient, visitor.roles.contains(.admin) {
            visitor.isMember =
                (try? await node.ledger.members())?.contains(visitor.own) == true
        }
        return visitor
    }

    /// Whether a form came from a page of this portal: another site could use the session.
    private func isOwnForm(_ request: Request) -> Bool {
        if let name = HTTPField.Name("Sec-Fetch-Site"), let site = request.headers[name] {
            return site == "same-origin"
        }
        guard let origin = request.headers[.origin]?.lowercased() else { return false }
        // A proxy may pass on another host, or requests for other sites.
        if origin == address.lowercased() { return true }
        // Without HTTPS the portal is local, and may be reached through a tunnel at any port.
        return !isSecure && request.head.authority.map { origin == "http://\($0)" } ?? false
    }

    func cookie(of request: Request) -> String? {
        cookie(PortalAnswer.cookieName(isSecure), of: request)
    }

    func cookie(_ name: String, of request: Request) -> String? {
        let name = name + "="
        return request.headers[values: .cookie].flatMap { $0.split(separator: ";") }
            .map { $0.drop { $0 == " " } }.first { $0.hasPrefix(name) }
            .map { String($0.dropFirst(name.count)) }
    }
}
