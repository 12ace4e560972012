import Client
import Hummingbird
import Markup
import Primitives

/// Accounts, who acts for them, and what is done once.
extension PortalRoutes {
    func addAccounts(to router: Router<some RequestContext>) {
        get("/my/people", router) { try await PeoplePage($0).page() }
        post("/my/people", router) { try await PeoplePage($0).change($0.values) }
        get("/my/activity", router) { try await ActivityPage($0).page($0.values) }
        get("/my/clients", router) { try await ClientsPage($0).page() }
        post("/my/clients", router) { try await ClientsPage($0).change($0.values) }
        get("/my/network", router) { try await GovernancePage($0).page() }
        post("/my/network", router) { try await GovernancePage($0).change($0.values) }
        get("/my/sheet", router) { RecoveryPages.sheet($0.visitor) }
        post("/my/sheet", router) {
            try await store.forgetSheet(of: $0.visitor.login)
            return .redirect("/my")
        }
        router.post("/my/act") { request, _ in
            try await answer(request) { visitor, cookie in
                try await act(visitor, cookie, try await FormValues(request))
            }
        }
        router.get("/my/you") { request, _ in
            try await answer(request) { visitor, cookie in
                try await YouPage(entrance: entrance, visitor: visitor, cookie: cookie).page()
            }
        }
        router.post("/my/you") { request, _ in
            try await answer(request) { visitor, cookie in
                let form = try await FormValues(request)
                try FormOwner.check(form, visitor, to: .form(request.uri.path))
                return try await YouPage(entrance: entrance, visitor: visitor, cookie: cookie)
                    .change(form)
            }
        }
    }

    /// Answers who is logged in, by the session itself.
    private func answer(
        _ request: Request, _ make: (Visitor, String) async throws -> PortalAnswer
    ) async throws -> Response {
        try await answer(request) { visitor in
            guard let visitor, let cookie = cookie(of: request) else {
                return PortalRoutes.toLogin(request)
            }
            return try await make(visitor, cookie)
        }
    }

    /// Works for another account from now on, or for the own one.
    private func act(
        _ visitor: Visitor, _ cookie: String, _ values: FormValues
    ) async throws -> PortalAnswer {
        let problem: String
        do {
            var account: AccountID?
            if let name = values.filled("account") {
                account = try await client.account(called: name)
            }
            if try await entrance.act(for: account, visitor, cookie) {
                guard let form = KeptForm(in: values),
                    let visitor = try await entrance.visitor(cookie)
                else {
                    let target = values["to"]
                    return .redirect(KeptForm.isOwn(target) ? target : "/my")
                }
                return leading(.page(form.page), at: "/my", visitor)
            }
            problem = "It does not let \(visitor.own) act for it."
        } catch let unclear as UnclearName {
            problem = unclear.description
        }
        return try await ClientsPage(self, visitor).page(values, problems: ["account": problem])
    }

    /// Does what a form asks for once, however often its page is loaded again.
    ///
    /// - Returns: what the page says of it.
    func once(_ values: FormValues, _ make: () async throws -> HTML) async throws -> HTML {
        guard let number = [UInt8](hex: values["number"]), number.count == 16 else {
            return try await make()
        }
        var notice: HTML?
        let answer = try await entrance.outbox.once(
            Outbox.Operation(number: number), recovered: { _ in "done" },
            work: {
                notice = try await make()
                return "done"
            })
        if let notice { return notice }
        if let answer, answer != "done" {
            // Version 0.6.0 stored the id of a pending transaction.
            throw ClientFailure.unsettled(transaction: answer)
        }
        return answer == nil
            ? """
            <p class="notice" role="status">It was sent before, and the outcome is not known yet. \
            Check the lists below before you do it again.</p>

            """
            : .done("That was already done and was not repeated.")
    }

    /// Says that a form is this one and no other.
    static var number: HTML { HTML.hidden("number", Seal.random(16).hex) }

    /// The same one again for who comes back to a question and says yes twice.
    static func number(in values: FormValues) -> HTML {
        values.filled("number").map { HTML.hidden("number", $0) } ?? number
    }

    /// Where somebody takes an invitation up.
    func link(toJoin code: String) -> HTML {
        let path = "/my/join?code=\(code)"
        return "<p><a href=\"\(path)\">\(address)\(path)</a></p>"
    }

    /// What is said of something that works later.
    static func late(_ granted: Entrance.Granted) -> HTML {
        granted.transaction.map {
            """
            <p><strong>It does not work yet:</strong> too few members are online to confirm it. See
            <a href="/my/sent/\($0)">its status</a>.</p>

            """
        } ?? .empty
    }
}
