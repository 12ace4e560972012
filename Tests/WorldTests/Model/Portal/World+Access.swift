import Foundation

/// People log in to the portal, and programs get tokens. Both must be renewed as time passes.
extension World {
    private static let password = "correct horse battery staple"
    private static let tokenDays = 90

    /// The browser of an account's administrator, who logs in if need be.
    ///
    /// - Returns: nil without a portal, or if the account cannot invite anybody now.
    func browser(of account: String) throws -> Browser? {
        guard let portal else { return nil }
        guard let session = portal.sessions[account] else { return try join(account, portal) }
        portal.sessions[account]?.lastUse = now
        guard days(since: session.lastUse) > 0 else { return session.browser }
        require(
            try session.browser.get("/my/people").path == "/my/login", .access,
            "a session outlives its day")
        let values = [
            "login": "ann-\(account)", "password": portal.passwords[account] ?? Self.password,
        ]
        let page = try note("log in", as: account, session.browser.post("/my/login", values))
        require(page.path == "/my", .access, "a user cannot log in again", page.text)
        return session.browser
    }

    /// Nobody can tell a single authority which access was ended since its backup, so all of it is
    /// paused until the operator and the administrators have confirmed it.
    func renewAccess(_ portal: MemberPortal) throws {
        for source in portal.sources where source.kind != .vendor {
            let path = source.kind == .counters ? "/write" : "/v1/in/payments"
            require(
                try call(path, with: source.secret, body: "").status == 503, .access,
                "a restore revives an inbox's secret")
        }
        for (account, token) in portal.tokens.sorted(by: { $0.key < $1.key }) {
            let status = try call("/v1/acting/\(account)/notifications", with: token.secret).status
            require([401, 503].contains(status), .access, "a restore revives a token")
        }
        try writeSettings(portal)
        for (account, session) in portal.sessions.sorted(by: { $0.key < $1.key }) {
            let browser = session.browser
            require(
                try browser.get("/my/people").path == "/my/login", .access,
                "a restore revives a session")
            let old = portal.passwords[account] ?? Self.password
            let login = ["login": "ann-\(account)", "password": old]
            require(
                try browser.post("/my/login", login).path == "/my/login", .access,
                "a restore revives a login")
            let unlocked = try execute("portal unlock ann-\(account) --config @portal.json")
            require(unlocked.isAccepted, .recovery, "a login cannot be unlocked", unlocked.text)
            let page = try browser.post("/my/login", login)
            require(page.path == "/my/you", .access, "a restore revives a password", page.text)
            let new = "\(old) and \(portal.passwords.count) zebras"
            let changed = try browser.post(
                "/my/you", ["do": "password", "old": old, "new": new])
            require(
                changed.path == "/my/restored", .access, "a password cannot be renewed",
                changed.text)
            var form = ["codes": "optional", "sheet": "yes"]
            for box in changed.html.matches(of: /name="(confirm-\w+)"/) {
                form[String(box.1)] = "yes"
            }
            let confirmed = try browser.post("/my/restored", form)
            require(
                confirmed.path == "/my/people", .recovery, "access cannot be confirmed",
                confirmed.text)
            portal.passwords[account] = new
            portal.sessions[account]?.lastUse = now
        }
        try check(after: Outcome())
    }

    /// The member's settings, for the commands of its operator.
    func writeSettings(_ portal: MemberPortal) throws {
        let settings = """
            {"node":{"data":"node","genesis":"genesis.json","voteKey":"net/keys/node-0/vote.key",\
            "public":{"port":\(port)},"member":{"port":0},"portal":{"port":\(portal.port)}}}
            """
        try write("portal.json", [settings])
    }

    private func join(_ account: String, _ portal: MemberPortal) throws -> Browser? {
        try writeSettings(portal)
        guard try run("portal invite Ann --config @portal.json", as: account),
            let code = lastOutcome.text.firstMatch(of: /code=(\w+)/)?.1
        else { return nil }
        let browser = Browser(port: portal.port)
        let values = [
            "code": String(code), "login": "ann-\(account)", "name": "Ann",
            "password": Self.password,
        ]
        let page = try note("join", as: account, browser.post("/my/join", values))
        require(page.path == "/my", .access, "an invitation cannot be accepted", page.text)
        portal.sessions[account] = .init(browser: browser, lastUse: now)
        try check(after: Outcome())
        return browser
    }

    /// Adds a step in the browser to the transcript.
    @discardableResult
    func note(_ step: String, as account: String, _ page: Browser.Page) -> Browser.Page {
        let result = page.status == 200 ? page.path : String(page.text.prefix(300))
        report.transcript.append("# Portal, \(account): \(step)  # \(page.status): \(result)")
        require(page.status < 500, .noHarm, "a page failed instead of refusing", page.text)
        return page
    }

    /// A valid token of an account. An expired one is tried once more, and then replaced.
    func token(of account: String) throws -> String? {
        guard let portal else { return nil }
        if let token = portal.tokens[account] {
            let age = days(since: token.created)
            guard age >= Self.tokenDays else { return token.secret }
            for path in ["/v1/acting/\(account)/notifications", "/api/user/me"]
            where age > Self.tokenDays {
                let status = try call(path, with: token.secret).status
                require(status == 401, .access, "a token outlives its end", path)
            }
            portal.tokens[account] = nil
        }
        guard let browser = try browser(of: account) else { return nil }
        let values = [
            "do": "program", "program": "Script", "lent": "most", "days": "\(Self.tokenDays)",
        ]
        let page = try note("create a token", as: account, browser.post("/my/people", values))
        try check(after: Outcome())
        guard let secret = page.html.secret(after: "drec_") else {
            require(suspended.contains(account), .access, "a token cannot be created", page.text)
            return nil
        }
        portal.tokens[account] = .init(secret: secret, created: now)
        return secret
    }

    /// Sends a program's request to the portal; a GET unless it has a body.
    func call(_ path: String, with secret: String, _ fields: [String] = [], body: String? = nil)
        throws -> Connection.Message
    {
        guard let portal else { throw WorldError("the member has no portal") }
        let method = body == nil ? "GET" : "POST"
        let fields = fields + ["Authorization: Bearer \(secret)"]
        let response = try Connection.exchange(
            .request(method, path, fields, body ?? ""), port: portal.port)
        let sent = (body ?? "").prefix(300).replacing("\n", with: " ")
        report.transcript.append(
            "# \(method) \(path) \(sent)  # \(response.status): \(response.text.prefix(300))")
        return response
    }

    /// Repeats a request until it has a result. Only work that hangs reaches the limit.
    func poll<Value>(_ request: () throws -> Value, until isOver: (Value) -> Bool) throws -> Value {
        for _ in 0..<30_000 {
            let value = try request()
            if isOver(value) { return value }
            Thread.sleep(forTimeInterval: 0.02)
        }
        throw WorldError("the portal does not finish its work")
    }

    /// Sends a transfer twice under one idempotency key, as a program does that lost the response.
    func transferByToken() throws -> Bool {
        let available = seen.available(to: Cast.owner).kilowattHours
        guard available > 0, let token = try token(of: Cast.owner) else { return false }
        let amount = 1 + below(min(available, 1_500))
        let before = seen
        let fields = ["Content-Type: application/json", "Idempotency-Key: \(UUID())"]
        let body = #"{"kilowattHours": \#(amount), "to": "\#(Cast.buyer)"}"#
        var isAccepted = false
        for _ in 1...2 {
            let response = try poll(
                { try call("/v1/acting/\(Cast.owner)/transfers", with: token, fields, body: body) },
                until: { $0.status != 202 })
            isAccepted = response.outcome.isAccepted
            try check(after: response.outcome)
        }
        let moved = seen.holdings(of: Cast.buyer, "active")
            .subtracting(before.holdings(of: Cast.buyer, "active")).kilowattHours
        require(
            moved == (isAccepted ? amount : 0), .noHarm, "a repeated request moved another amount",
            "\(moved) kWh, not \(amount)")
        require(
            isAccepted || suspended.contains(Cast.owner) || suspended.contains(Cast.buyer),
            .recovery, "a token cannot transfer an amount that the account has")
        return isAccepted
    }
}

extension Connection.Message {
    /// The response in the terms of a command. No request of the world is malformed or has a bad
    /// secret, so such a response counts as a failure.
    var outcome: Outcome {
        let isRefusal = [403, 409, 422].contains(status)
        return Outcome(code: status < 300 ? 0 : isRefusal ? 1 : 2, output: body)
    }
}

extension String {
    /// The first token or secret in a page that has this prefix.
    func secret(after prefix: String) -> String? {
        let words = components(separatedBy: prefix).dropFirst().map { rest in
            rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        }
        return words.first { $0.count > 30 }.map { prefix + $0 }
    }
}
