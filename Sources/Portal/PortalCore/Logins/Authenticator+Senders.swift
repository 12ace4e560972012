import Client
import Foundation
import GRDB
package import Primitives

/// Finds whose share a request takes, with one query and before any other work.
extension Authenticator {
    package func account(ofSession cookie: String) async throws -> AccountID? {
        guard let secret = [UInt8](hex: cookie) else { return nil }
        return try await store.read(
            """
            SELECT account FROM session JOIN person_key USING (person)
            WHERE id = \(Data(Self.halves(of: secret).id)) AND NOT waits AND account > 0
                AND seen > \(context.clock.seconds) - \(PortalStore.idleSeconds)
            """
        ) { $0.account("account") }.first
    }

    package func account(ofToken token: String) async throws -> AccountID? {
        guard let secret = Self.secret(ofToken: token) else { return nil }
        return try await store.token(Self.halves(of: secret).id, at: context.clock.seconds)?.key
            .account
    }
}
