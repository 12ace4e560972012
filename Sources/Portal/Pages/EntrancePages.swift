import Client
import Foundation
import HTTPTypes
import Markup
import Primitives

/// Logging in, and taking an invitation up.
struct EntrancePages: Sendable {
    let entrance: Entrance
    /// Whether accounts are given by form.
    let takesApplications: Bool

    private var register: HTML {
        takesApplications ? " · <a href=\"/my/register\">Open an account</a>" : .empty
    }

    // MARK: Logging in

    func login(_ values: FormValues, problem: String? = nil) -> PortalPage {
        let notice = problem.map { "<p class=\"problem\" role=\"alert\">\(user: $0)</p>\n" as HTML }
        return PortalPage(
            title: "Log in", heading: "Log in",
            body: """
                <section class="narrow">
                \(notice ?? .empty)\
                \(HTML.form(
                    "/my/login", "Log in",
                    onward(values)
                        + HTML.field(
                            .init(
                                "login", "Name or email address", value: values["login"],
                                completion: "username"))
                        + HTML.field(
                            .init(
                                "password", "Password", .input("password"),
                                completion: "current-password"))))\
                <p><a href="/my/recover">Password lost</a>\(register)</p>
                <p class="note">Does your company have an account already? Then one of its \
                administrators can invite you.</p></section>

                """, status: problem == nil ? .ok : .unauthorized)
    }

    func logIn(_ values: FormValues, seen: String?) async throws -> PortalAnswer {
        let login = values["login"].lowercased()
        let result = try await entrance.logIn(login, values.exact("password"), seen: seen)
        switch result {
        case .in(let cookie):
            return goOn(values, cookie: cookie, seen: entrance.mark(of: login))
        case .code(let cookie):
            return .page(code(values), cookie: cookie, seen: entrance.mark(of: login))
        case .wrong:
            return .page(
                self.login(values, problem: "Incorrect name or password."))
        case .wait(let seconds):
            return .page(
                self.login(values, problem: "Too many attempts. Wait \(seconds) s, and try again."))
        case .busy:
            return .page(
                self.login(
                    values, problem: "Too many people are logging in right now. Please try again."))
        }
    }

    /// Asks for the code of the person's app.
    func code(_ values: FormValues, problem: String? = nil) -> PortalPage {
        PortalPage(
            title: "Code", heading: "The code of your app",
            body: """
                <section class="narrow">
                \(HTML.form(
                    "/my/code", "Log in",
                    onward(values)
                        + HTML.field(
                            .init("code", "Code", problem: problem, completion: "one-time-code"))))
                <p class="note">Lost your phone? A colleague can invite you again, under \
                People.</p></section>

                """, status: problem == nil ? .ok : .unauthorized)
    }

    func confirm(_ values: FormValues, _ cookie: String?) async throws -> PortalAnswer {
        guard let cookie else { return .redirect("/my/login") }
        switch try await entrance.confirm(cookie, code: values["code"]) {
        case .right: return goOn(values)
        case .wrong:
            return .page(
                code(values, problem: "That code is wrong or expired. Try the next one."))
        case .wait(let seconds):
            return .page(
                code(values, problem: "Too many attempts. Wait \(seconds) s, and try again."))
        }
    }

    /// Carries along what somebody was about to do.
    private func onward(_ values: FormValues) -> HTML {
        KeptForm(in: values)?.hidden ?? HTML.hidden("to", values["to"])
    }

    /// Leads who is logged in now to what ``onward(_:)`` has carried.
    private func goOn(
        _ values: FormValues, cookie: String? = nil, seen: String? = nil
    ) -> PortalAnswer {
        if let form = KeptForm(in: values) { return .page(form.page, cookie: cookie, seen: seen) }
        let target = values["to"]
        return .redirect(KeptForm.isOwn(target) ? target : "/my", cookie: cookie, seen: seen)
    }

    // MARK: Invitations

    func join(_ values: FormValues, problems: [String: String] = [:]) async throws -> PortalAnswer {
        guard let invitation = try await entrance.invitation(values["code"]) else {
            return .problem(
                "This invitation does not work",
                """
                <p>Have you already joined? Then <a href="/my/login">log in</a>. Otherwise the \
                link is incomplete, withdrawn or more than a week old: ask the sender for a new
                one.</p>
                """, .notFound)
        }
        guard try await entrance.client.find("/v1/keys/\(invitation.key.publicKey)") != nil else {
            return .problem(
                "Not yet",
                """
                <p>The network has not confirmed this invitation. Open the link again in a few \
                minutes; if it still fails after an hour, ask for another one.</p>
                """, .notFound)
        }
        let account = invitation.key.account
        let name = try await entrance.client.name(of: account.description)
        return .page(
            title: "Welcome", heading: "Welcome to \(user: name)", problems: problems,
            body: """
                <section class="narrow">
                <p>Choose how you log in. After that, this link stops working.</p>
                \(HTML.form(
                    "/my/join", "Begin",
                    HTML.hidden("code", values["code"])
                        + CredentialFields.html(
                            values, problems, name: invitation.name)))</section>

                """)
    }

    func take(_ values: FormValues) async throws -> PortalAnswer {
        let form = CredentialFields(values)
        guard form.problems.isEmpty else {
            return try await join(values, problems: form.problems)
        }
        do {
            let cookie = try await entrance.join(values["code"], as: form.credentials)
            return .redirect(
                "/my", cookie: cookie, seen: entrance.mark(of: form.credentials.login))
        } catch Entrance.Refusal.codeUnknown {
            return try await join(FormValues())
        } catch let refusal as Entrance.Refusal {
            return try await join(values, problems: CredentialFields.problem(refusal))
        }
    }
}
