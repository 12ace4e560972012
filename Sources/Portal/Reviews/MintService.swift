import Client
import Foundation
import GRDB
import Ledger
package import Logging
import Primitives
import ServiceLifecycle
import Wire

/// Issues the certificates of uploaded readings once a reviewer has released them.
package struct MintService: Service {
    private static let pause = Duration.seconds(10)

    private let authenticator: Authenticator
    private let jobs: JobService
    private let logger: Logger

    package init(_ authenticator: Authenticator, jobs: JobService, logger: Logger) {
        self.authenticator = authenticator
        self.jobs = jobs
        self.logger = logger
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                do {
                    let waiting = try await authenticator.store.heldReads()
                    if !waiting.isEmpty { try await jobs.node.waitUntilCaughtUp() }
                    for held in waiting { try await issueIfReleased(held) }
                } catch {
                    if !Task.isCancelled { logger.warning("mint", metadata: ["error": "\(error)"]) }
                }
                try? await Task.sleep(for: MintService.pause)
            }
        }
    }

    private func issueIfReleased(_ held: HeldReads) async throws {
        // An entry that the node does not know must not block the others.
        guard let review = try await authenticator.client.find(.review(held.entry)),
            review.status != .held
        else { return }
        if review.awaitsIssue,
            let key = authenticator.signingKey(held.seed, at: HeldReads.place(held.entry))
        {
            do {
                _ = try await ReadReview(held.entry, authenticator.client)
                    .mint(jobs.signer(held.account, key), channel: .web)
            } catch ClientFailure.refused(let reason) {
                // The key was removed, or another user was faster. The review's page shows which.
                logger.notice("mint", metadata: ["entry": "\(held.entry)", "refused": "\(reason)"])
            }
        }
        try await authenticator.store.forget(held.entry)
    }
}

/// Readings of an upload that await a review, with the key that will issue their certificates.
struct HeldReads: Sendable {
    let entry: LogIndex
    let account: AccountID
    /// Encrypted with `portal.key`.
    let seed: [UInt8]

    static func place(_ entry: LogIndex) -> Seal.Place {
        Seal.Place(table: "held", id: "\(entry.rawValue)")
    }
}

extension Authenticator {
    /// An administrator's key is not stored for that long. Its owner issues on the review's page.
    func wait(for entries: [LogIndex], of account: AccountID, with key: SigningKey) async throws {
        guard !entries.isEmpty, let record = try await client.validKey(key.publicKey),
            !record.roles.contains(.admin)
        else { return }
        for entry in entries {
            let seed = Seal.encrypt(key.seed, nodeKey, at: HeldReads.place(entry))
            try await store.add(HeldReads(entry: entry, account: account, seed: seed))
        }
    }
}

extension PortalStore {
    static let heldTable = """
        CREATE TABLE held_reads (
            entry INTEGER PRIMARY KEY, account INTEGER NOT NULL, seed BLOB NOT NULL) STRICT
        """

    func add(_ held: HeldReads) async throws {
        try await write(
            """
            INSERT OR REPLACE INTO held_reads
            VALUES (\(held.entry.rawValue), \(held.account), \(Data(held.seed)))
            """)
    }

    func heldReads() async throws -> [HeldReads] {
        try await read("SELECT * FROM held_reads ORDER BY entry") { row in
            HeldReads(
                entry: LogIndex(row.unsigned("entry")), account: row.account("account"),
                seed: row.bytes("seed"))
        }
    }

    func forget(_ entry: LogIndex) async throws {
        try await write("DELETE FROM held_reads WHERE entry = \(entry.rawValue)")
    }
}
