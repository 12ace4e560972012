import Client
import Primitives

/// Changes of a user's password and second factor.
extension Authenticator {
    /// The result of checking a code or a password.
    package enum Proof: Sendable, Equatable {
        case right
        case wrong
        case wait(seconds: UInt64)
    }

    static func second(_ login: String) -> Seal.Place { Seal.Place(table: "second", id: login) }

    /// Completes a login with a code of the user's authenticator app.
    package func confirm(_ cookie: String, code: String) async throws -> Proof {
        guard let (id, session, box) = try await open(cookie),
            let sealed = session.second,
            let secret = Seal.decrypt(sealed.secret, box, at: Authenticator.second(session.login))
        else { return .wrong }
        // A million codes are soon tried: failures count as wrong passwords do.
        let client = "code"
        let wait = try await store.attempt(session.login, of: client, at: context.clock.seconds)
        guard wait == 0 else { return .wait(seconds: wait) }
        guard
            let step = SecondFactor.step(
                of: code, secret, at: context.clock.seconds, after: sealed.lastStep),
            try await store.letIn(id, of: session.person, step: step)
        else {
            log("code failed", session.login)
            return .wrong
        }
        try await store.forgive(session.login, of: client)
        log("login", session.login)
        return .right
    }

    /// Requires a code at every further login.
    ///
    /// - Returns: false if the code does not show that the app has the secret.
    package func enableCodes(_ secret: [UInt8], _ code: String, _ cookie: String) async throws
        -> Bool
    {
        // Replacing the app would avoid the password that turning it off asks for.
        guard let (_, session, box) = try await open(cookie), session.second == nil,
            let step = SecondFactor.step(of: code, secret, at: context.clock.seconds, after: 0)
        else { return false }
        let sealed = Seal.encrypt(secret, box, at: Authenticator.second(session.login))
        try await store.setSecond(sealed, step: step, of: session.person)
        log("codes turned on", session.login)
        try await announceChange(of: session.person, box)
        return true
    }

    package func disableCodes(_ password: String, _ cookie: String) async throws -> Proof {
        guard let (_, session, _) = try await open(cookie) else { return .wrong }
        let proof = try await check(password, of: session.login)
        guard proof == .right else { return proof }
        try await store.setSecond(nil, step: 0, of: session.person)
        log("codes turned off", session.login)
        return .right
    }

    /// Changes the password, and ends the user's other sessions.
    package func change(_ old: String, to new: String, _ cookie: String) async throws -> Proof {
        guard let (id, session, box) = try await open(cookie) else { return .wrong }
        let proof = try await check(old, of: session.login)
        guard proof == .right else { return proof }
        let cost = PasswordCost()
        guard let closer = try await hasher.key(of: new, cost) else { return .wait(seconds: 1) }
        try await store.setPassword(
            cost, box: Seal.encrypt(box, closer, at: Person.place(session.login)),
            of: session.person,
            keeping: id)
        log("password changed", session.login)
        try await announceChange(of: session.person, box)
        return .right
    }

    /// Checks the password again, which makes it recent for this session.
    package func renew(_ cookie: String, password: String) async throws -> Proof {
        guard let (id, session, _) = try await open(cookie) else { return .wrong }
        let proof: Proof = try await check(password, of: session.login)
        if proof == .right { try await store.notePassword(in: id, at: context.clock.seconds) }
        return proof
    }

    /// Checks the password of a user who is logged in.
    package func check(_ password: String, of login: String) async throws -> Proof {
        guard let person = try await store.person(login: login) else { return .wrong }
        let client = "change"
        let wait = try await store.attempt(login, of: client, at: context.clock.seconds)
        guard wait == 0 else { return .wait(seconds: wait) }
        guard let opener = try await hasher.key(of: password, person.cost) else {
            return .wait(seconds: 1)
        }
        guard Seal.decrypt(person.box, opener, at: Person.place(login)) != nil else {
            log("password check failed", login)
            // A guess here must not leave as many again at the login page.
            _ = try await store.attempt(login, of: "", at: context.clock.seconds)
            return .wrong
        }
        try await store.forgive(login, of: client)
        return .right
    }
}
