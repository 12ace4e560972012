import Client
import Foundation
import GRDB
import Ledger
import Localization
package import PortalCore
package import Primitives
import Synchronization

/// The note that a restore leaves in the portal's folder, until the portal has dealt with it.
package struct RestoreNote: Codable, Equatable, Sendable {
    /// The time of the backup, in seconds since 1970.
    package let time: UInt64
    /// Whether other authorities have kept the entries that followed the backup.
    package var isLedgerComplete: Bool

    package init(time: Timestamp, isLedgerComplete: Bool) {
        self.time = time.rawValue
        self.isLedgerComplete = isLedgerComplete
    }

    static func path(_ folder: String) -> String { folder + "/restored.json" }

    /// Nil if there is none. A damaged one counts as the worst case.
    package init?(in folder: String) {
        guard let bytes = FileManager.default.contents(atPath: Self.path(folder)) else {
            return nil
        }
        self =
            (try? JSONDecoder().decode(Self.self, from: bytes))
            ?? RestoreNote(time: Timestamp(0), isLedgerComplete: false)
    }

    package func write(to folder: String) throws {
        try DurableFile.replace(Self.path(folder), with: Array(JSONEncoder().encode(self)))
    }
}

/// Ends the access that a restored backup would revive, and tells the administrators.
package final class Restoration: Routine {
    package let schedule: Schedule = Schedule("housekeeping", step: "restore", every: .seconds(60))
    private let authenticator: Authenticator
    private let erasures: FollowErasures
    private let node: HostNode
    private let note: Mutex<RestoreNote?>
    /// The note for which ``begin()`` has run.
    private let begun: Mutex<RestoreNote?> = Mutex(nil)
    private let lock: AsyncLock = AsyncLock()

    private var context: PortalContext { authenticator.context }
    private var store: PortalStore { context.store }

    init(
        _ authenticator: Authenticator,
        _ erasures: FollowErasures, _ node: HostNode
    ) {
        self.erasures = erasures
        self.authenticator = authenticator
        self.node = node
        note = Mutex(RestoreNote(in: authenticator.context.folder))
    }

    package func due(at now: Timestamp) -> [UInt64] { note.withLock { $0.map { [$0.time] } ?? [] } }

    package func run(_ time: UInt64, at now: Timestamp) async throws { try await finish() }

    /// The part that needs no ledger. It runs before any routine starts, and again only if blocks
    /// turn out to be lost: the operator may unlock a login while the node catches up.
    func begin() async throws {
        guard var found = note.withLock({ $0 }) else { return }
        if found.isLedgerComplete, node.mayHaveLostBlocks(Timestamp(found.time)) {
            found.isLedgerComplete = false
            try found.write(to: context.folder)
            note.withLock { $0 = found }
        }
        guard begun.withLock({ $0 != found }) else { return }
        if !found.isLedgerComplete { try await store.pauseAllKeys() }
        try await store.endSessionsAndInvitations()
        context.outbox.forgetInterrupted()
        try await store.write(
            "UPDATE webhook SET stopped = 'the portal was restored' WHERE stopped IS NULL",
            "DELETE FROM delivery WHERE webhook IS NOT NULL")
        begun.withLock { $0 = found }
    }

    /// Returns at once unless a restore is unfinished. No user may be let in before it returns,
    /// and no routine may sign.
    ///
    /// - Throws: if the node cannot catch up with the others.
    package func finish() async throws {
        guard let unfinished = note.withLock({ $0 }) else { return }
        try await node.catchUp()
        if unfinished.isLedgerComplete {
            try await node.awaitNewsOfLostBlocks(Timestamp(unfinished.time))
        }
        try await lock.run {
            try await begin()
            guard let found = note.withLock({ $0 }) else { return }
            try await erasures.run(at: context.clock.now)
            // Without empty changes of keys, the ledger has not dated any change of a password.
            let rules: Rules = try await .init(context.client.parametersInForce())
            if !found.isLedgerComplete || !rules.takesEmptyKeyChanges {
                try await store.expirePasswords()
            }
            for account in try await store.accountsWithKeys() {
                try await finish(for: account, backup: Timestamp(found.time))
            }
            try FileManager.default.removeItem(atPath: RestoreNote.path(context.folder))
            note.withLock { $0 = nil }
        }
    }

    private func finish(for account: AccountID, backup: Timestamp) async throws {
        let holders: [PublicKey: KeyHolder] = try await store.keyHolders(in: account)
        let records: [PublicKey: V1.Key] = try await context.client.keys(
            holders.filter { !$0.value.isFormer }.map(\.key))
        try await store.retire(
            records.filter { $0.value.validUntilEntry != nil }.map(\.key), of: account)
        // The sources make a repetition after a kill store each notice once.
        func notice(_ kind: NoticeKind, _ name: Phrase, source: String) -> Notice {
            Notice(
                kind: kind, account: account, source: "restore \(backup.rawValue) \(source)",
                time: context.clock.now, name: name)
        }
        var notices: [Notice] = [
            notice(.portalRestored, Phrase(value: backup.phraseValue), source: "")
        ]
        for key in try await authenticator.repeatDatedChanges(of: account) {
            guard let name = holders[key]?.title else { continue }
            notices.append(notice(.loginLocked, name, source: key.hex))
            if records[key]?.roles.contains(.admin) == false {
                notices.append(
                    notice(.loginLocked, name, source: "own \(key.hex)").addressed(to: key))
            }
        }
        try await store.write(notifying: notices)
    }
}
