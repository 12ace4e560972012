package import Client
import FairShares
import GRDB
import Ledger
import Primitives
import SwiftProtobuf
import Wire
import Workflows

/// Logins that wait for a request file to be accepted.
extension Authenticator {
    /// Prepares a login for an account that exists, and returns the session's cookie.
    package func requestAccess(to account: V1.Account, as credentials: Credentials) async throws
        -> String
    {
        try context.spend(.moves)
        let key: SigningKey = try KeyFile.random()
        let (person, box) = try await newcomer(credentials, AccountID(0), key)
        // No kind marks it as a move, which no sponsor decides.
        var application: Application = Application(
            id: 0, applicant: credentials.name, kind: .unspecified, legalName: account.name,
            country: "", publicKey: key.publicKey, seed: [], takeoverKey: key.publicKey,
            made: context.clock.seconds, declined: nil)
        application.request = try RequestFile(
            .changeKeys(.with { $0.add = [ProtoKeyGrant(key.publicKey, .all)] }), signedBy: key,
            for: account.id, network: try await client.network(), at: client.clock.now)
        guard
            let id = try await store.apply(person, application, to: nil, at: context.clock.seconds)
        else { throw Refusal.loginTaken }
        return try await begin(id, box)
    }

    /// Runs at each visit of an applicant: renews a consent that expires within a week, since only
    /// the applicant's session can open the key, and notices a move that was accepted elsewhere.
    ///
    /// - Returns: nil if the applicant has become a user.
    package func refresh(_ application: Application, _ cookie: String) async throws -> Application?
    {
        guard let old = application.request else { return application }
        if application.isMove, let key = try await client.validKey(application.publicKey) {
            try await store.accept(application, as: key.account)
            return nil
        }
        guard old.expiry.rawValue < context.clock.seconds + 7 * Timestamp.secondsPerDay,
            let box = try await open(cookie)?.box,
            let own = try await store.keys(of: application.id).first,
            let key = try await context.keys.open(own, under: box)
        else { return application }
        let text: String = try RequestFile(
            old.action, signedBy: key, for: old.account, network: try await client.network(),
            at: client.clock.now
        ).text
        try await store.write(
            "UPDATE application SET request = \(text) WHERE person = \(application.id)")
        return try await store.application(of: application.id)
    }
}
