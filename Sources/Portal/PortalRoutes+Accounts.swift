import Client
import Hummingbird
import Localization
import Markup
import Primitives

/// Accounts, who acts for them, and what is done once.
extension PortalRoutes {
    func addAccounts(to router: Router<some RequestContext>) {
        get("/my/people", router) { try await PeoplePage($0).page() }
        post("/my/people", router) { try await PeoplePage($0).change($0.values) }
        get("/my/activity", router) {
            .page(
                ActivityView(
                    model: try await .load($0.values, of: $0.visitor.account, store, client)
                ).page)
        }
        get("/my/network", router) { try await NetworkPage($0).page($0.values) }
        post("/my/network", router) { try await NetworkPage($0).change($0.values) }
        get("/my/sheet", router) { try await RecoveryPages(routes: self).sheet($0.visitor) }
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
                try await SettingsPage(
                    authenticator: authenticator, visitor: visitor, cookie: cookie
                ).page()
            }
        }
        router.post("/my/you") { request, _ in
            try await answer(request) { visitor, cookie in
                let form = try await FormValues(request)
                try FormOwner.check(form, visitor, to: .form(request.uri.path))
                return try await SettingsPage(
                    authenticator: authenticator, visitor: visitor, cookie: cookie
                )
                .change(form)
            }
        }
    }

    /// Responds to a logged-in user, with the session's cookie.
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

    /// Switches to a client's account, or back to the user's own.
    private func act(
        _ visitor: Visitor, _ cookie: String, _ values: FormValues
    ) async throws -> PortalAnswer {
        let problem: String
        do {
            var account: AccountID?
            if let name = values.filled("account") {
                account = try await client.account(called: name)
            }
            if try await authenticator.act(for: account, visitor, cookie) {
                guard let form = KeptForm(in: values),
                    let visitor = try await authenticator.visitor(cookie)
                else {
                    let target = values["to"]
                    return .redirect(KeptForm.isOwn(target) ? target : "/my")
                }
                return leading(.page(form.page), at: "/my", visitor)
            }
            problem = Phrase("That account has not given you access.").localized
        } catch let unclear as UnclearName {
            problem = unclear.phrase.localized
        }
        return try await ClientsPage(self, visitor).page(values, problems: ["account": problem])
    }

    /// Runs a form's work once, however often the form is sent.
    ///
    /// - Returns: the notice for the page.
    func once(_ values: FormValues, _ make: () async throws -> HTML) async throws -> HTML {
        guard let number = [UInt8](hex: values["number"]), number.count == 16 else {
            return try await make()
        }
        var notice: HTML = .empty
        let outcome: Outbox.Outcome<FormResult> = try await context.outbox.once(
            Outbox.Operation(number: number), recovered: { _ in .done },
            work: {
                notice = try await make()
                return .done
            })
        switch outcome {
        case .done: return notice
        case .doneBefore(.done, _): return .done(tr("That was already done and was not repeated."))
        case .doneBefore(.pending(let transaction), _):
            throw ClientFailure.unsettled(transaction: transaction)
        case .running:
            return .notice(
                tr(
                    """
                    This form was sent before, and the outcome is not known yet. Check the lists \
                    below before you send it again.
                    """
                ), .waiting)
        }
    }

    /// The field that identifies one rendering of a form.
    static var number: HTML { HTML.hidden("number", Seal.random(16).hex) }

    /// Keeps the number, so that going back and confirming twice counts once.
    static func number(in values: FormValues) -> HTML {
        values.filled("number").map { HTML.hidden("number", $0) } ?? number
    }
}
