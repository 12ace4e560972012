package import Client
import Foundation
package import Ledger
package import Primitives
import Wire

/// An API client with a valid token, and the token's decrypted signing key.
package struct TokenClient: Sendable {
    package let token: [UInt8]
    package let key: SigningKey
    /// The account that the key belongs to.
    package let account: AccountID
    /// The roles that its key has on the ledger.
    package let keyRoles: KeyRoles

    /// A token that registers clients uses its admin role for nothing else.
    package var roles: KeyRoles {
        keyRoles == RoleChoice.clients.roles ? keyRoles.subtracting(.admin) : keyRoles
    }
    package var registersClients: Bool { keyRoles.contains(.admin) }

    /// The base of the routes with which a token acts for an account.
    package static func path(actingFor account: some CustomStringConvertible) -> String {
        "/v1/acting/\(account)"
    }
}

extension Authenticator {
    private static let tokenPrefix = "drec_"

    /// Creates and registers a key, and returns the only copy of the token that decrypts it.
    ///
    /// - Parameters:
    ///   - seconds: the token's lifetime; nil for no expiry.
    ///   - signer: an admin key of the account.
    /// - Returns: nil for a repeated request, since the token is stored nowhere.
    package func makeToken(
        _ name: String, _ roles: KeyRoles, seconds: UInt64?, by signer: Signer,
        as request: OperationRequest? = nil
    ) async throws -> Granted? {
        var isNew: Bool = false
        let secret = Seal.random()
        let (id, opener) = Authenticator.halves(of: secret)
        let now: UInt64 = context.clock.seconds
        let transaction: String? = try await context.keys.issue(
            roles, at: Token.place, under: opener, by: signer, as: request
        ) { key in
            isNew = true
            try await store.add(
                Token(id: id, key: key, name: name, ends: seconds.map { now + $0 }), at: now)
        }
        guard isNew else { return nil }
        return Granted(secret: Authenticator.tokenPrefix + secret.hex, transaction: transaction)
    }

    static func secret(ofToken token: String) -> [UInt8]? {
        token.hasPrefix(tokenPrefix)
            ? [UInt8](hex: String(token.dropFirst(tokenPrefix.count))) : nil
    }

    /// Returns nil if the token is unknown or expired, or its key was removed from the ledger.
    package func tokenClient(_ token: String) async throws -> TokenClient? {
        try await tokenClient(token) { try await client.validKey($0)?.roles }
    }

    /// - Parameter rolesOfKey: returns nil unless the key is valid on the ledger.
    package func tokenClient(_ token: String, rolesOfKey: (PublicKey) async throws -> KeyRoles?)
        async throws -> TokenClient?
    {
        guard let secret = Self.secret(ofToken: token) else { return nil }
        let (id, opener) = Authenticator.halves(of: secret)
        guard let found = try await store.token(id, at: context.clock.seconds),
            let roles = try await rolesOfKey(found.key.publicKey),
            let key = try await context.keys.open(
                found.key.seed, at: Token.place(found.key.publicKey), under: opener)
        else { return nil }
        return TokenClient(
            token: id, key: key, account: found.key.account, keyRoles: roles)
    }

    /// The token's roles for its own account, or for an account that has delegated to it.
    package func roles(of caller: TokenClient, for account: AccountID) async throws -> KeyRoles {
        if account == caller.account { return caller.roles }
        return try await client.roles(of: caller.account, for: account)?.intersection(caller.roles)
            ?? []
    }
}
