import Client
import FormData
import HTTPTypes
import Hummingbird
package import PortalAutomation
package import PortalCore
package import PortalKit

/// The routes of logins, applications, people, settings, notifications and governance.
package struct AccountRoutes: Sendable {
    private let pages: PageContext
    private let webhooks: (any WebhookTransport)?
    private let scheduler: Scheduler

    /// The pages that the ``PageGate`` shows in place of others.
    package var entrance: any EntrancePages { logins }

    private var logins: LoginPages { LoginPages(pages: pages) }

    package init(_ pages: PageContext, webhooks: (any WebhookTransport)?, scheduler: Scheduler) {
        self.scheduler = scheduler
        self.pages = pages
        self.webhooks = webhooks
    }

    package func add(to router: PageRouter) {
        addLogins(to: router)
        addApplications(to: router)
        addRecovery(to: router)
        addAccounts(to: router)
        addNotifications(to: router)
    }

    private func addLogins(to router: PageRouter) {
        let gate: PageGate = router.gate
        router.open(.get, .help) { _, _ in
            var view: HelpView = HelpView(contact: pages.settings.contact)
            // Help must open even if the ledger cannot be read.
            view.showsRegistries = (try? await pages.node.usesRegistries()) ?? false
            return .page(view.page)
        }
        router.on(.get, .login) { request, visit in
            // Anybody can write a link, so it carries no form through the login.
            var values: FormValues = FormValues()
            values.add(FormValues(encoded: request.uri.query ?? "")["to"], as: "to")
            return visit == nil ? .page(logins.login(values)) : .redirect(.overview)
        }
        router.open(.post, .login) { form, request in
            try await logins.logIn(
                form, seen: gate.seenCookie(of: request), replacing: gate.cookie(of: request))
        }
        router.open(.get, .loginCode) { _, _ in .page(LoginView().code) }
        router.open(.post, .loginCode) { try await logins.confirm($0, gate.cookie(of: $1)) }
        router.open(.get, .join) { query, _ in try await logins.invitation(query) }
        router.open(.post, .join) { form, _ in try await logins.join(form) }
        router.open(.post, .logOut) { try await logins.logOut($0, gate.cookie(of: $1)) }
    }

    private func addApplications(to router: PageRouter) {
        let apply: ApplyPages = ApplyPages(pages: pages)
        router.open(.get, .register) { _, _ in try await apply.page() }
        router.on(.post, .register) { request, _ in
            guard pages.settings.sponsor != nil else { return .page(ApplicationView.closed) }
            return try await FileForm.receive(request, limit: CompanyPapers.byteLimit, apply.apply)
        }
        let move: MovePages = MovePages(pages: pages)
        router.open(.get, .move) { _, _ in move.page() }
        router.open(.post, .move) { form, _ in try await move.request(form) }
    }

    private func addRecovery(to router: PageRouter) {
        let recovery: RecoveryPages = RecoveryPages(pages: pages)
        router.open(.get, .recover) { _, _ in recovery.page() }
        router.open(.post, .recover) { form, _ in try await recovery.recover(form) }
        router.getSecret(.recoverySheet) { try await recovery.sheet($0.visitor) }
        router.post(.recoverySheet) {
            try await pages.context.store.forgetSheet(of: $0.visitor.login)
            return .redirect(.overview)
        }
        router.on(.get, .newSheet) { _, visit in
            .page(NewSheetView(key: try KeyFile.random(), visitor: visit?.visitor).page)
        }
        router.get(.keys) { try await KeysPage(visit: $0).page($0.form) }
        router.postFiles(.keys) { try await KeysPage(visit: $0).change($1) }
    }

    private func addAccounts(to router: PageRouter) {
        router.get(.people) { try await PeoplePage(visit: $0).page() }
        router.post(.people) { try await PeoplePage(visit: $0).change($0.values) }
        router.get(.restoredAccess) {
            try await RestoredAccessPage(visit: $0, scheduler: scheduler).page()
        }
        router.post(.restoredAccess) {
            try await RestoredAccessPage(visit: $0, scheduler: scheduler).confirm($0.values)
        }
        router.get(.activity) {
            let model: ActivityModel = try await .load(
                $0.values, of: $0.visitor.account, pages.context.store, pages.context.client)
            return .page(ActivityView(model: model).page)
        }
        router.get(.network) {
            try await NetworkPage(visit: $0).page($0.values, notice: $0.form.notice)
        }
        router.post(.network) { try await NetworkPage(visit: $0).change($0.values) }
        router.loggedIn(.get, .settings) { _, visit in try await settings(visit).page() }
        router.loggedIn(.post, .settings) { request, visit in
            let form: FormValues = try await FormValues(request)
            try FormOwner.check(form, visit.visitor, to: .form(request.page))
            return try await settings(visit).change(form)
        }
    }

    private func settings(_ visit: Visit) -> SettingsPage {
        SettingsPage(
            authenticator: pages.authenticator, visitor: visit.visitor, cookie: visit.cookie)
    }

    private func addNotifications(to router: PageRouter) {
        router.get(.notifications) { try await NotificationsPage(visit: $0).page($0.values) }
        router.get(.email) { try await EmailPage(visit: $0).page() }
        router.post(.email) { try await EmailPage(visit: $0).change($0.values) }
        router.get(.webhooks) { try await WebhooksPage(visit: $0, transport: webhooks).page() }
        router.post(.webhooks) {
            try await WebhooksPage(visit: $0, transport: webhooks).change($0.values)
        }
        for method: HTTPRequest.Method in [.get, .post] {
            router.open(method, .emailConfirmation) { values, _ in
                try await EmailPage.confirmation(
                    code: values["code"], isSent: method == .post, pages.context.store)
            }
        }
    }
}
