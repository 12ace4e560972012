package import Gateway
import Ledger
import LedgerSchema
import Logging
import OffChainStore
import Primitives
import ServiceLifecycle

/// Serves members' requests for documents, copies their pages, and keeps the market current.
package struct DocumentService: Service, CustomStringConvertible {
    private static let concurrentResponses: Int = 16
    private static let concurrentDownloads: Int = 4
    private static let pause: Duration = .seconds(1)
    private static let blockPause: Duration = .milliseconds(20)
    private static let sweepPause: Duration = .seconds(6 * 3_600)

    let vault: DocumentVault
    let market: Marketplace
    let keeper: CopyKeeper
    let logger: Logger

    package var description: String { "documents" }

    /// Erases what a kill or a restored backup left behind. A node calls this before it reports
    /// that it is ready. After a failure the market's first refresh tries again.
    package func eraseWithdrawn() async {
        do { try await vault.reconcile(nil) } catch {
            logger.warning("documents not followed", metadata: ["reason": "\(error)"])
        }
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await respond() }
                group.addTask { await repeating(every: Self.pause) { try await market.refresh() } }
                group.addTask { await repeating(every: Self.pause) { try await copyPages() } }
                group.addTask { await copyFiles() }
                group.addTask { await followBlocks() }
                group.addTask {
                    await repeating(every: Self.pause) { try await keeper.makeCopies() }
                }
                group.addTask {
                    await repeating(every: Self.pause) { try await keeper.checkCopies() }
                }
                group.addTask { await repeating(every: Self.sweepPause) { try await sweep() } }
            }
        }
        // The last blocks may have withdrawn a document, and the node may never start again.
        try? await market.followDocuments()
    }

    /// Erases a document as soon as its withdrawal is final, so that the list of erasures has it
    /// before the disk can be lost.
    private func followBlocks() async {
        while !Task.isCancelled {
            let height: Height = vault.gateway.health.height
            // The market's refresh repeats this, and logs a failure.
            try? await market.followDocuments()
            try? await Task.sleep(for: Self.blockPause)
            _ = await vault.gateway.head(beyond: height, withinMilliseconds: 60_000)
        }
    }

    /// Damaged documents, and those that only this node has.
    package func troubles() async throws -> [NodeTrouble] {
        var troubles: [NodeTrouble] = []
        let damaged: [UInt64] = vault.notes.damagedDocuments
        if let first = damaged.first {
            troubles.append(
                NodeTrouble(
                    .file,
                    "documents.sqlite has \(damaged.count.counted("damaged document")), "
                        + "such as \(first)",
                    advice:
                        "Check the disk. The node replaces one when a reader opens it "
                        + "and another member has a copy."
                ))
        }
        let overdue: Int = try await keeper.overdueCount()
        if overdue > 0 {
            troubles.append(
                NodeTrouble(
                    .documents,
                    "no other member has a copy of \(overdue.counted("private document"))",
                    advice: "Other members must be connected, up to date and have room for them."))
        }
        return troubles
    }

    /// Fetches the files of documents that readers have opened.
    private func copyFiles() async {
        await serve(vault.notes.downloads, atOnce: Self.concurrentDownloads) { download in
            // After a failure, the next reader who opens the document queues it again.
            try? await vault.obtainFiles(of: download.record, download.authorization)
        }
    }

    private func respond() async {
        await serve(vault.mailbox.requests, atOnce: Self.concurrentResponses) {
            await vault.respond(to: $0)
        }
    }

    private func serve<Item: Sendable>(
        _ queue: AsyncStream<Item>, atOnce limit: Int,
        _ work: @escaping @Sendable (Item) async -> Void
    ) async {
        await withTaskGroup(of: Void.self) { group in
            var started: Int = 0
            for await item in queue {
                started += 1
                if started > limit { await group.next() }
                group.addTask { await work(item) }
            }
        }
    }

    /// Slow work rests longer, so that it takes at most half of a core.
    private func repeating(every pause: Duration, _ work: () async throws -> Void) async {
        while !Task.isCancelled {
            let started: ContinuousClock.Instant = .now
            var rest: Duration = pause
            do { try await work() } catch {
                guard !Task.isCancelled else { return }
                logger.warning("documents not followed", metadata: ["reason": "\(error)"])
                rest = .seconds(30)
            }
            try? await Task.sleep(for: max(rest, .now - started))
        }
    }

    private func sweep() async throws {
        guard try await !vault.store.held(of: nil).isEmpty else { return }
        while (try? await vault.gateway.catchUp()) == nil {
            try await Task.sleep(for: .seconds(30))
        }
        try await vault.reconcile(nil, deletesOrphans: true)
    }

    private func copyPages() async throws {
        let connections: [PeerConnection] = vault.connections
        let peers: [PublicKey] = connections.map(\.peer)
        for record in await market.pagesToCopy(from: Set(connections)) {
            try Task.checkCancellation()
            do {
                let document: Document = try await vault.obtain(record, "", from: peers)
                await market.add(document, record)
                for photo in document.attachments {
                    try await vault.obtain(photo.hash, of: record, "", from: peers)
                }
                await market.noteCopied(record)
            } catch is DocumentError {
                // No peer has it now, or its author's quota is full. It is tried again later.
                continue
            }
        }
    }
}
