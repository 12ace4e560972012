import Client
import Foundation
import Markup
import Primitives

/// A person's own login: the password, and an app whose codes are asked for besides.
struct YouPage: Sendable {
    let entrance: Entrance
    let visitor: Visitor
    let cookie: String

    /// - Parameter secret: the one that the app has read already.
    func page(
        _ problems: [String: String] = [:], notice: HTML = .empty, secret: [UInt8]? = nil
    ) async throws -> PortalAnswer {
        let password = HTML.form(
            "/my/you", "Change it",
            HTML.hidden("do", "password")
                + HTML.fields([
                    .init(
                        "old", "Current password", .input("password"), problem: problems["old"],
                        completion: "current-password"),
                    .init(
                        "new", "New password", .input("password"),
                        hint: "At least 15 characters; a few words will do.",
                        problem: problems["new"],
                        completion: "new-password"),
                ]))
        return .page(
            title: "Your login", problems: problems,
            body: """
                \(notice)\(visitor.needsSecond && !visitor.hasSecond ? YouPage.required : .empty)\
                <div class="grid">
                <section class="w6"><h2>Password</h2>
                <p class="note">Changing it ends your other sessions.</p>
                \(password)</section>
                <section class="w6"><h2>Two-factor login</h2>
                \(visitor.hasSecond ? off(problems["password"]) : on(problems["code"], secret))\
                </section></div>
                \(try await sessions())\
                <p class="note">This member’s machine can sign for whoever is logged in. To avoid \
                that, keep your own key file and use the command line.</p>

                """)
    }

    private static let required: HTML = """
        <p class="notice bad" role="alert">Your account requires two-factor login. Set it up to \
        continue.</p>

        """

    private func off(_ problem: String?) -> HTML {
        let state: HTML = "<p>Each login asks for a code from your app.</p>\n"
        guard !visitor.needsSecond else {
            return state + "<p class=\"note\">Your account requires this of everybody.</p>\n"
        }
        let password = HTML.FormField(
            "password", "Your password", .input("password"), problem: problem,
            completion: "current-password")
        return state
            + HTML.form(
                "/my/you", "Turn off login codes", HTML.hidden("do", "off") + HTML.field(password))
    }

    private func sessions() async throws -> HTML {
        guard let (own, session, _) = try await entrance.open(cookie) else { return .empty }
        let all = try await entrance.store.sessions(of: session.person, at: Entrance.now)
        let items = all.map { one in
            HTML.item(
                .people, "Logged in \(HTML.time(Timestamp(one.begun)))",
                ["last active \(HTML.ago(Timestamp(one.seen)))"],
                one.id == own
                    ? "This browser"
                    : HTML.button("Log out", "/my/you", ["do": "end", "session": one.id.hex]))
        }
        let others: HTML =
            all.count > 2
            ? HTML.button("Log out all other browsers", "/my/you", ["do": "end"]) : .empty
        return HTML.section("Where you are logged in", HTML.feed(items) + others)
    }

    /// Ends one session, or all others if none is named.
    private func endSessions(_ values: FormValues) async throws -> PortalAnswer {
        guard let (own, session, _) = try await entrance.open(cookie) else {
            return .redirect("/my/login")
        }
        let all = try await entrance.store.sessions(of: session.person, at: Entrance.now)
        if let chosen = values.filled("session") {
            for one in all where one.id.hex == chosen { try await entrance.store.end(one.id) }
        } else {
            try await entrance.store.endSessions(of: session.person, except: own)
        }
        return .redirect("/my/you")
    }

    /// A new secret each time the page is asked for: it is sent along with its first code.
    private func on(_ problem: String?, _ read: [UInt8]?) -> HTML {
        let secret = read ?? Seal.random(SecondFactor.byteCount)
        let code = QRCode(SecondFactor.link(secret, login: visitor.login))
        return """
            <p class="note">A stolen password alone is then useless. Scan this with an \
            authenticator app and enter the code that it shows.</p>
            \(code?.svg ?? .empty)<p>Or type into the app: \
            <code>\(SecondFactor.text(of: secret))</code></p>
            \(HTML.form(
                "/my/you", "Ask for it from now on",
                HTML.hidden("do", "on") + HTML.hidden("secret", secret.hex)
                    + HTML.field(
                        .init("code", "Code", problem: problem, completion: "one-time-code"))))
            """
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        switch values["do"] {
        case "password": return try await changePassword(values)
        case "end": return try await endSessions(values)
        case "off":
            guard !visitor.needsSecond else { return .redirect("/my/you") }
            let proof = try await entrance.askForNoCodes(values.exact("password"), cookie)
            guard let problem = YouPage.problem(proof) else { return .redirect("/my/you") }
            return try await page(["password": problem])
        default:
            let secret = [UInt8](hex: values["secret"]) ?? []
            guard secret.count == SecondFactor.byteCount,
                try await entrance.ask(forCodesOf: secret, values["code"], cookie)
            else {
                return try await page(
                    ["code": "That code is wrong or expired. Try the next one."],
                    secret: secret.count == SecondFactor.byteCount ? secret : nil)
            }
            return .redirect("/my/you")
        }
    }

    private func changePassword(_ values: FormValues) async throws -> PortalAnswer {
        let new = values.exact("new")
        if let problem = PasswordRule.problem(in: new, of: [visitor.login, visitor.name]) {
            return try await page(["new": problem])
        }
        let proof = try await entrance.change(values.exact("old"), to: new, cookie)
        if let problem = YouPage.problem(proof) { return try await page(["old": problem]) }
        return try await page(notice: .done("It is changed."))
    }

    private static func problem(_ proof: Entrance.Proof) -> String? {
        switch proof {
        case .right: nil
        case .wrong: "That is not your password."
        case .wait(let seconds): "Too many attempts. Try again in \(seconds.counted("second"))."
        }
    }
}
