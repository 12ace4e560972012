import Client
import Foundation
import HTTPTypes
package import Hummingbird
import Ledger
import Markup
package import Primitives

/// The pages that people work on, below `/my`.
package struct PortalRoutes: Sendable {
    let entrance: Entrance
    let jobs: JobService
    /// Where browsers reach the portal: `https://portal.example`.
    let address: String
    /// Who decides about accounts that people ask for; nil where nobody may ask.
    let sponsor: AccountID?
    let origins: Origins
    let periods: ReadPeriods
    private let answers = KeptAnswers()
    private var isSecure: Bool { address.hasPrefix("https:") }

    var store: PortalStore { entrance.store }
    var client: NodeClient { entrance.client }

    func deed(_ values: FormValues, of account: AccountID) async throws -> CertificateDeed {
        try await CertificateDeed(values, of: account, client, origins)
    }

    package init(
        _ entrance: Entrance, jobs: JobService, address: String, sponsor: AccountID?
    ) {
        self.entrance = entrance
        origins = Origins(entrance.client)
        periods = ReadPeriods(entrance.client)
        self.sponsor = sponsor
        self.jobs = jobs
        self.address = address
    }

    package func add(to router: Router<some RequestContext>) {
        addEntrance(to: router)
        MachineRoutes(routes: self).add(to: router)
        get("/my", router) { visitor, _, _ in try await TodayPage(self, visitor).page() }
        get("/my/devices", router) { visitor, query, _ in
            try await DevicesPage(self, visitor).page(finding: query["q"], after: query["after"])
        }
        get("/my/devices/template.xlsx", router) { _, _, _ in
            try DevicesPage.template(jobs.folder)
        }
        post("/my/devices", router) { visitor, form, _ in
            try await DevicesPage(self, visitor).register(form)
        }
        get("/my/devices/{id}", router) { visitor, _, id in
            try await DevicePage(self, visitor).page(id)
        }
        post("/my/devices/{id}", router) { visitor, form, id in
            try await DevicePage(self, visitor).change(id, form)
        }
        get("/my/readings", router) { visitor, _, _ in
            try await ReadingsPage(self, visitor).page()
        }
        post("/my/readings", router) { visitor, form, _ in
            try await ReadingsPage(self, visitor).take(form)
        }
        router.post("/my/upload") { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return loginWithoutFile(request) }
                return try await Upload(self, visitor).take(request)
            }
        }
        get("/my/jobs/{id}", router) { visitor, query, id in
            try await JobPage(self, visitor).page(id, query)
        }
        post("/my/jobs/{id}", router) { visitor, form, id in
            try await JobPage(self, visitor).start(id, form)
        }
        get("/my/jobs/{id}/refused.csv", router) { visitor, _, id in
            try await JobPage(self, visitor).refused(id)
        }
        addCertificates(to: router)
        addReservations(to: router)
        addReviews(to: router)
        addMarket(to: router)
        addAccounts(to: router)
        get("/my/**", router) { _, _, _ in
            .page(
                .problem(
                    "No such page", "<p>Go on from <a href=\"/my\">Today</a>.</p>", .notFound))
        }
    }

    private func addCertificates(to router: Router<some RequestContext>) {
        get("/my/certificates", router) { visitor, query, _ in
            try await CertificatesPage(self, visitor).page(query)
        }
        get("/my/orders", router) { visitor, query, _ in
            try await OrdersPage(self, visitor).page(query)
        }
        get("/my/orders/review", router) { visitor, query, _ in
            try await OrdersPage(self, visitor).review(query)
        }
        post("/my/orders", router) { visitor, form, _ in
            try await OrdersPage(self, visitor).change(form)
        }
        get("/my/certificates/review", router) { visitor, query, _ in
            try await CertificatesPage(self, visitor).review(query)
        }
        get("/my/statements", router) { visitor, _, _ in
            try await StatementsPage(self, visitor).page()
        }
        get("/my/statements/sheet", router) { visitor, query, _ in
            try await StatementsPage(self, visitor).sheet(query)
        }
        get("/my/receipts/{id}", router) { visitor, query, id in
            try await ReceiptPages(client, visitor).receipt(id, isOld: query["before"] == "yes")
        }
        get("/my/sent/{id}", router) { visitor, _, id in
            try await ReceiptPages(client, visitor).sent(id)
        }
        post("/my/certificates/sign", router) { visitor, form, _ in
            try await CertificatesPage(self, visitor).sign(form)
        }
    }

    private func addReservations(to router: Router<some RequestContext>) {
        get("/my/reservations", router) { visitor, query, _ in
            try await ReservationsPage(self, visitor).page(query)
        }
        get("/my/reservations/review", router) { visitor, query, _ in
            try await ReservationsPage(self, visitor).review(query)
        }
        post("/my/reservations", router) { visitor, form, _ in
            try await ReservationsPage(self, visitor).ask(form)
        }
        get("/my/reservations/{id}", router) { visitor, _, id in
            try await ReservationPage(routes: self, visitor: visitor).page(of: id)
        }
        post("/my/reservations/{id}", router) { visitor, form, id in
            try await ReservationPage(routes: self, visitor: visitor).change(id, form)
        }
    }

    private func addMarket(to router: Router<some RequestContext>) {
        get("/my/market", router) { visitor, query, _ in
            try await MarketPage(self, visitor).page(query)
        }
        post("/my/market", router) { visitor, form, _ in
            try await MarketPage(self, visitor).change(form)
        }
        get(RouterPath(OfficialPage.place), router) { visitor, query, _ in
            try await OfficialPage(self, visitor).page(query)
        }
        post(RouterPath(OfficialPage.place), router) { visitor, form, _ in
            try await OfficialPage(self, visitor).ask(form)
        }
        get(RouterPath(RegistrarPage.place), router) { visitor, _, _ in
            try await RegistrarPage(self, visitor).page()
        }
        get(RouterPath(RegistrarPage.place + "/{id}"), router) { visitor, _, id in
            try await RegistrarPage(self, visitor).page(of: id)
        }
        router.post(RouterPath(RegistrarPage.place + "/{id}")) { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return PortalRoutes.toLogin(request) }
                return leading(
                    try await RegistrarPage(self, visitor)
                        .take(context.parameters.get("id") ?? "", request),
                    at: request.uri.path, visitor)
            }
        }
        get("/my/market/{id}", router) { visitor, query, id in
            try await MarketPage(self, visitor).page(of: id, query)
        }
        post("/my/market/{id}", router) { visitor, form, id in
            try await MarketPage(self, visitor).change(id, form)
        }
    }

    private func addReviews(to router: Router<some RequestContext>) {
        get("/my/reviews", router) { visitor, _, _ in try await ReviewsPage(self, visitor).page() }
        get("/my/reviews/{id}", router) { visitor, _, id in
            try await ReviewsPage(self, visitor).page(of: id)
        }
        post("/my/reviews/{id}", router) { visitor, form, id in
            try await ReviewsPage(self, visitor).judge(id, form)
        }
        get("/my/attestations", router) { visitor, _, _ in
            try await AttestationsPage(self, visitor).page()
        }
        get("/my/attestations/{id}", router) { visitor, _, id in
            try await AttestationsPage(self, visitor).page(of: id)
        }
        post("/my/attestations/{id}", router) { visitor, form, id in
            try await AttestationsPage(self, visitor).revoke(id, form)
        }
    }

    private func addEntrance(to router: Router<some RequestContext>) {
        let pages = EntrancePages(entrance: entrance, takesApplications: sponsor != nil)
        let (apply, recovery) = (ApplyPages(routes: self), RecoveryPages(routes: self))
        router.get("/my/code") { request, _ in
            try await answer(request) { _ in .page(pages.code(FormValues())) }
        }
        router.post("/my/code") { request, _ in
            try await answer(request) { _ in
                try await pages.confirm(try await FormValues(request), cookie(of: request))
            }
        }
        router.get("/my/register") { request, _ in
            try await answer(request) { _ in try await apply.page() }
        }
        router.post("/my/register") { request, _ in
            try await answer(request) { _ in try await apply.apply(try await FormValues(request)) }
        }
        router.get("/my/recover") { request, _ in
            try await answer(request) { _ in recovery.page() }
        }
        router.post("/my/recover") { request, _ in
            try await answer(request) { _ in
                try await recovery.recover(try await FormValues(request))
            }
        }
        router.get("/my/login") { request, _ in
            try await answer(request) { visitor in
                visitor == nil
                    ? .page(pages.login(FormValues(encoded: request.uri.query ?? "")))
                    : .redirect("/my")
            }
        }
        router.post("/my/login") { request, _ in
            try await answer(request) { _ in
                try await pages.logIn(
                    try await FormValues(request),
                    seen: cookie(PortalAnswer.seenName(isSecure), of: request))
            }
        }
        router.get("/my/join") { request, _ in
            try await answer(request) { _ in
                try await pages.join(FormValues(encoded: request.uri.query ?? ""))
            }
        }
        router.post("/my/join") { request, _ in
            try await answer(request) { _ in try await pages.take(try await FormValues(request)) }
        }
        router.post("/my/leave") { request, _ in
            try await answer(request) { _ in
                let asksAgain = try await FormValues(request)["again"] == "yes"
                if let cookie = cookie(of: request) {
                    if asksAgain, let application = try await entrance.application(cookie) {
                        try await store.withdraw(application.id)
                    }
                    try await entrance.logOut(cookie)
                }
                return .redirect(asksAgain ? "/my/register" : "/my/login", cookie: "")
            }
        }
    }

    // MARK: Who may do what

    func get(
        _ path: RouterPath, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (Visitor, FormValues, String) async throws -> PortalAnswer
    ) {
        router.get(path) { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return PortalRoutes.toLogin(request) }
                let query = FormValues(encoded: request.uri.query ?? "")
                if let page = answers.page(query, for: visitor) { return .page(page) }
                try FormOwner.check(query, visitor, to: .question(request.uri.string))
                return try await make(visitor, query, context.parameters.get("id") ?? "")
            }
        }
    }

    func post(
        _ path: RouterPath, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (Visitor, FormValues, String) async throws -> PortalAnswer
    ) {
        router.post(path) { request, context in
            try await answer(request) { visitor in
                let form = try await FormValues(request)
                guard let visitor else {
                    var values = FormValues()
                    let kept = KeptForm(form, to: request.uri.path)
                    for field in kept.fields { values.add(field.value, as: field.name) }
                    return .page(
                        EntrancePages(entrance: entrance, takesApplications: sponsor != nil)
                            .login(values, problem: "Your session is over. Log in, and go on."))
                }
                try FormOwner.check(form, visitor, to: .form(request.uri.path))
                return leading(
                    try await make(visitor, form, context.parameters.get("id") ?? ""),
                    at: request.uri.path, visitor)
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
            EntrancePages(entrance: entrance, takesApplications: sponsor != nil).login(
                values, problem: "Your session is over. Log in, and choose the file again."))
    }

    static func toLogin(_ request: Request) -> PortalAnswer {
        guard request.method == .get else { return .redirect("/my/login?to=/my") }
        let query = request.uri.query.flatMap { NodeClient.query("?\($0)") } ?? ""
        return .redirect("/my/login?to=\(request.uri.path)\(query)")
    }

    /// Answers a request; what the ledger or the node says no to becomes a page that says so.
    func answer(
        _ request: Request, _ make: (Visitor?) async throws -> PortalAnswer
    ) async throws -> Response {
        var visitor: Visitor?
        let answer: PortalAnswer
        do {
            guard request.method != .post || PortalRoutes.isOwnForm(request) else {
                return PortalAnswer.page(
                    .problem(
                        "Not from here",
                        "<p>This form was sent by another site, so nothing was done.</p>",
                        .forbidden)
                ).response(for: nil, isSecure: isSecure)
            }
            let cookie = cookie(of: request)
            if let cookie { visitor = try await entrance.visitor(cookie) }
            if visitor == nil, let cookie, request.uri.path != "/my/leave",
                let application = try await entrance.application(cookie)
            {
                answer = ApplyPages.waiting(application)
            } else {
                let known = visitor
                answer = try await HTML.$everyForm.withValue(FormOwner.field(known)) {
                    try await make(known)
                }
            }
        } catch let other as FormOwner.Other {
            let number = other.account?.description ?? ""
            let name = try? await client.name(of: number)
            answer =
                visitor.map { .page(other.page(for: $0, name: name ?? number)) }
                ?? .redirect("/my")
        } catch ClientFailure.refused(let reason) {
            answer = .page(
                .problem("The ledger said no", "<p>\(user: reason)</p>", .conflict))
        } catch ClientFailure.unsettled(let transaction, _) {
            answer = .redirect("/my/sent/\(transaction)")
        } catch ClientFailure.failed(let reason) {
            answer = .page(
                .problem(
                    "That did not work now",
                    "<p>\(user: reason)</p><p>Try again in a minute.</p>", .serviceUnavailable))
        }
        return answer.response(for: visitor, isSecure: isSecure)
    }

    /// Whether a form came from a page of this portal: another site could use the session.
    private static func isOwnForm(_ request: Request) -> Bool {
        if let name = HTTPField.Name("Sec-Fetch-Site"), let site = request.headers[name] {
            return site == "same-origin"
        }
        guard let origin = request.headers[.origin], let host = request.head.authority else {
            return false
        }
        return origin == "http://\(host)" || origin == "https://\(host)"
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
