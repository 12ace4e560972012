import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Handles the changes that users make to their own login.
struct SettingsPage: Sendable {
    let authenticator: Authenticator
    let visitor: Visitor
    let cookie: String

    /// - Parameter secret: a secret that the user's app has already scanned.
    func page(_ problems: [String: Phrase] = [:], notice: HTML = .empty, secret: [UInt8]? = nil)
        async throws -> PortalAnswer
    {
        guard let (current, session, _) = try await authenticator.open(cookie) else {
            return .redirect(.login)
        }
        let sessions = try await authenticator.store.sessions(
            of: session.person, at: authenticator.context.clock.seconds)
        let model = SettingsModel(
            name: visitor.name, login: visitor.login,
            newSecret: visitor.hasSecond ? nil : secret ?? Seal.random(SecondFactor.byteCount),
            requiresCodes: visitor.needsSecond,
            sessions: sessions.map {
                .init(
                    id: $0.id.hex, start: Timestamp($0.begun), lastActive: Timestamp($0.seen),
                    isCurrent: $0.id == current)
            })
        let view: SettingsView = SettingsView(
            model: model, problems: problems.mapValues(\.localized), notice: notice)
        return .page(visitor.mustChangePassword ? view.renewal : view.page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard !visitor.mustChangePassword || values["do"] == "password" else {
            return try await page()
        }
        switch values["do"] {
        case "password":
            return try await changePassword(values.exact("old"), to: values.exact("new"))
        case "end": try await endSessions(only: values.filled("session"))
        case "off":
            guard !visitor.needsSecond else { break }
            let proof = try await authenticator.disableCodes(values.exact("password"), cookie)
            if let problem = proof.problem(ifWrong: CredentialFields.wrongPassword) {
                return try await page(["password": problem])
            }
        default: return try await enableCodes(values)
        }
        return .redirect(.settings)
    }

    /// Needs the password, or a stolen session could lock the user out with the thief's app.
    private func enableCodes(_ values: FormValues) async throws -> PortalAnswer {
        guard let secret = [UInt8](hex: values["secret"]), secret.count == SecondFactor.byteCount
        else { return try await page(["code": CredentialFields.wrongCode]) }
        let proof = try await authenticator.check(values.exact("password"), of: visitor.login)
        if let problem = proof.problem(ifWrong: CredentialFields.wrongPassword) {
            return try await page(["password": problem], secret: secret)
        }
        guard try await authenticator.enableCodes(secret, values["code"], cookie) else {
            return try await page(["code": CredentialFields.wrongCode], secret: secret)
        }
        return .redirect(.settings)
    }

    /// Ends one of the user's sessions, or all others if none is named.
    private func endSessions(only chosen: String?) async throws {
        guard let (current, session, _) = try await authenticator.open(cookie) else { return }
        guard let chosen else {
            return try await authenticator.store.endSessions(of: session.person, except: current)
        }
        let sessions = try await authenticator.store.sessions(
            of: session.person, at: authenticator.context.clock.seconds)
        for other in sessions where other.id.hex == chosen {
            try await authenticator.store.end(other.id)
        }
    }

    private func changePassword(_ old: String, to new: String) async throws -> PortalAnswer {
        if let problem = PasswordRule.problem(in: new, of: [visitor.login, visitor.name]) {
            return try await page(["new": problem])
        }
        guard !visitor.mustChangePassword || new != old else {
            return try await page(["new": Phrase("Choose another password than the old one.")])
        }
        let proof = try await authenticator.change(old, to: new, cookie)
        if let problem = proof.problem(ifWrong: CredentialFields.wrongPassword) {
            return try await page(["old": problem])
        }
        if visitor.mustChangePassword { return .redirect(.overview) }
        return try await page(notice: .done(tr("Your password is changed.")))
    }
}
