import Client
import FormData
import Localization
import PortalCore
import PortalKit
import Primitives

/// Handles logins and invitations.
struct LoginPages: EntrancePages {
    let pages: PageContext

    private var authenticator: Authenticator { pages.authenticator }

    func login(_ values: FormValues, problem: Phrase? = nil) -> PortalPage {
        LoginView(values: values, problem: problem).password(
            takesApplications: pages.settings.sponsor != nil)
    }

    func status(of application: Application, _ cookie: String, at url: PortalURL) async throws
        -> PortalAnswer
    {
        try await ApplyPages(pages: pages).status(of: application, cookie, at: url)
    }

    /// An applicant can withdraw the application too, in order to apply again.
    func logOut(_ values: FormValues, _ cookie: String?) async throws -> PortalAnswer {
        let appliesAgain: Bool = values["again"] == "yes"
        if let cookie {
            if appliesAgain, let application = try await authenticator.application(cookie) {
                try await authenticator.withdraw(application)
            }
            try await authenticator.logOut(cookie)
        }
        return .redirect(appliesAgain ? .register : .login, cookie: "")
    }

    /// - Parameter previous: the browser's session, which must not outlive its replaced cookie.
    func logIn(_ values: FormValues, seen: String?, replacing previous: String?) async throws
        -> PortalAnswer
    {
        let name = values["login"].lowercased()
        let problem: Phrase
        switch try await authenticator.logIn(name, values.exact("password"), seen: seen) {
        case .in(let cookie):
            if let previous { try await authenticator.logOut(previous) }
            return resume(values, cookie: cookie, seen: authenticator.mark(of: name))
        case .code(let cookie):
            if let previous { try await authenticator.logOut(previous) }
            return .page(
                LoginView(values: values).code, cookie: cookie, seen: authenticator.mark(of: name))
        case .wrong: problem = Phrase("Incorrect name or password.")
        case .wait(let seconds): problem = CredentialFields.tooManyAttempts(wait: seconds)
        case .locked:
            problem = Phrase(
                """
                This login is locked, because its password was changed after the backup that the \
                portal was restored from. Ask an administrator of your account, or the operator.
                """)
        case .paused:
            problem = Phrase(
                """
                This portal was restored from a backup, so your login is paused. An administrator \
                of your account confirms it. If no administrator can log in, ask the operator.
                """)
        case .busy: problem = Phrase("Too many people are logging in right now. Please try again.")
        }
        return .page(login(values, problem: problem))
    }

    func confirm(_ values: FormValues, _ cookie: String?) async throws -> PortalAnswer {
        guard let cookie else { return .redirect(.login) }
        let proof = try await authenticator.confirm(cookie, code: values["code"])
        guard let problem = proof.problem(ifWrong: CredentialFields.wrongCode) else {
            return resume(values)
        }
        return .page(LoginView(values: values, problem: problem).code)
    }

    /// Continues with the form or page that the login interrupted.
    private func resume(_ values: FormValues, cookie: String? = nil, seen: String? = nil)
        -> PortalAnswer
    {
        if let form = KeptForm(in: values) { return .page(form.page, cookie: cookie, seen: seen) }
        return .redirect(
            PortalURL(untrusted: values["to"]) ?? .overview, cookie: cookie, seen: seen)
    }

    // MARK: Invitations

    func invitation(_ values: FormValues, problems: [String: String] = [:]) async throws
        -> PortalAnswer
    {
        guard let invitation = try await authenticator.invitation(values["code"]) else {
            return .page(JoinView.unknown)
        }
        guard try await authenticator.client.find(.key(invitation.key.publicKey)) != nil else {
            return .page(JoinView.unconfirmed)
        }
        let account = try await authenticator.client.get(.account(invitation.key.account))
        return .page(
            JoinView(
                accountName: account.name, name: invitation.name, values: values, problems: problems
            ).page)
    }

    func join(_ values: FormValues) async throws -> PortalAnswer {
        let form = CredentialFields(values)
        guard form.problems.isEmpty else {
            return try await invitation(values, problems: form.problems)
        }
        do {
            let cookie = try await authenticator.join(values["code"], as: form.credentials)
            return .redirect(
                .overview, cookie: cookie, seen: authenticator.mark(of: form.credentials.login))
        } catch Authenticator.Refusal.codeUnknown {
            return .page(JoinView.unknown)
        } catch let refusal as Authenticator.Refusal {
            return try await invitation(values, problems: CredentialFields.problem(refusal))
        }
    }
}
