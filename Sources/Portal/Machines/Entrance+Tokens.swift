import Client
import Foundation
import Ledger
import Primitives
import Wire

/// A program that shows a token.
struct Machine: Sendable {
    let token: [UInt8]
    let key: SigningKey
    /// Whose key it is.
    let account: AccountID
    /// What it may do for that account.
    let roles: KeyRoles
}

extension Entrance {
    private static let tokenPrefix = "drec_"

    /// Makes a key for a program, registers it, and gives the token that opens it, once.
    ///
    /// - Parameters:
    ///   - seconds: how long it holds; nil for no end.
    ///   - signer: an admin key of the account.
    func makeToken(
        _ name: String, _ roles: KeyRoles, seconds: UInt64?, by signer: Signer
    ) async throws -> Granted {
        let key = try KeyFile.random()
        let secret = Seal.random()
        let (id, opener) = Entrance.halves(of: secret)
        let own = PersonKey(
            publicKey: key.publicKey, account: signer.account,
            seed: Seal.close(key.seed, opener, at: Token.place(key.publicKey)))
        try await store.add(
            Token(id: id, key: own, name: name, ends: seconds.map { Entrance.now + $0 }),
            at: Entrance.now)
        return Granted(
            secret: Entrance.tokenPrefix + secret.hex,
            transaction: try await grantKept(key, roles, by: signer))
    }

    /// Nil where the token is none, has ended, or its key was removed from the ledger.
    func machine(_ token: String) async throws -> Machine? {
        guard token.hasPrefix(Entrance.tokenPrefix),
            let secret = [UInt8](hex: String(token.dropFirst(Entrance.tokenPrefix.count)))
        else { return nil }
        let (id, opener) = Entrance.halves(of: secret)
        guard let found = try await store.token(id, at: Entrance.now),
            let seed = Seal.open(found.key.seed, opener, at: Token.place(found.key.publicKey)),
            let key = SigningKey(seed: seed),
            let record = try await client.validKey(key.publicKey.hex)
        else { return nil }
        return Machine(
            token: id, key: key, account: found.key.account, roles: KeyRoles(record))
    }

    /// Whether a program may do something for an account.
    func may(_ machine: Machine, _ role: KeyRoles, for account: AccountID) async throws -> Bool {
        guard machine.roles.isSuperset(of: role) else { return false }
        if account == machine.account { return true }
        return try await roles(machine.account, for: account)?.isSuperset(of: role) ?? false
    }
}
