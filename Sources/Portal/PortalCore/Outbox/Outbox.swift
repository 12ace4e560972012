package import Client
import Foundation
package import Ledger
package import Localization
package import Primitives
import Synchronization
import Wire

/// Makes the requests of forms, tokens and routines happen once.
///
/// The ledger applies each round of an operation once. The outbox adds what the ledger cannot
/// know: the request itself. So it tells a repetition from another request whichever key signs it,
/// lets a repetition wait for the run before it, and has what is needed to finish after a restart.
package final class Outbox: Sendable {
    let store: PortalStore
    let client: NodeClient
    let keys: Keyring
    /// The folder with a file for each unfinished request.
    let folder: String
    /// By the requests' names. It is only in memory, so that a kill leaves nothing running.
    let turns: TurnQueue<String> = .init(width: 1)

    init(_ store: PortalStore, _ client: NodeClient, _ keys: Keyring, folder: String) {
        self.store = store
        self.client = client
        self.keys = keys
        self.folder = folder
    }

    /// A request for `Signer.run` or `Business.perform`, which then passes through the outbox.
    ///
    /// - Parameters:
    ///   - key: the form's number, the `Idempotency-Key`, or a routine's name for the work.
    ///   - own: the account of the signing key.
    ///   - journal: by default it is named after the key.
    package func request(
        _ name: String, key: String, input: [UInt8] = [], roles: KeyRoles, from own: AccountID,
        journal: JournalKey? = nil
    ) -> OperationRequest {
        var request: OperationRequest = .init(name, key: key, input: input, roles: roles)
        request.store = KeyedRequest(outbox: self, own: own, journal: journal ?? JournalKey(key))
        return request
    }

    /// The same for work that the portal finishes by itself if it is interrupted.
    package func request(
        _ work: StoredWork, key: String, roles: KeyRoles, from own: AccountID, journal: JournalKey
    ) -> OperationRequest {
        var request: OperationRequest = .init(work.name, key: key, input: work.input, roles: roles)
        request.store = KeyedRequest(outbox: self, own: own, journal: journal, work: work)
        return request
    }

    /// Runs work that is no plan, such as starting an import, unless it is done.
    ///
    /// - Parameter work: returns a number that a repetition needs.
    /// - Throws: ``Client/KeyOfOtherRequest``.
    package func once(
        _ request: OperationRequest, by signer: Signer, _ work: () async throws -> UInt64?
    ) async throws -> UInt64? {
        guard let keyed = request.store as? KeyedRequest else { return try await work() }
        return try await keyed.once(request, by: signer, work)
    }
}

/// Notices that all operations of some work were done before, so that its user can be told.
package final class RepetitionLog: Sendable {
    @TaskLocal static var current: RepetitionLog?

    /// Nil before the first operation.
    private let areAllRepeated: Mutex<Bool?> = .init(nil)

    package static func observe<Value>(_ work: () async throws -> Value) async rethrows -> (
        value: Value, isRepeated: Bool
    ) {
        let log: RepetitionLog = .init()
        let value: Value = try await $current.withValue(log) { try await work() }
        return (value, log.areAllRepeated.withLock { $0 ?? false })
    }

    func add(isRepeated: Bool) { areAllRepeated.withLock { $0 = ($0 ?? true) && isRepeated } }
}

/// A confirmed request would now have other consequences than its user has read.
package struct ChangedConsequences: Error {
    package let consequences: Phrase
}

extension Phrase {
    /// Identifies the consequences that a confirmation page has shown, in any language.
    package var fingerprint: String { Digest.sha256(Array(description.utf8)).hex }

    /// - Parameter seen: a ``fingerprint``; nil if no page was shown.
    package func requireConfirmed(_ seen: String?) throws(ChangedConsequences) {
        guard let seen, seen != fingerprint else { return }
        throw ChangedConsequences(consequences: self)
    }
}
