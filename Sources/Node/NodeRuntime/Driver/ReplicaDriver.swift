import Consensus
import Gateway
import Ledger
import Logging
import Metrics
import Peering
import Primitives
import Replica
import ServiceLifecycle
import Store

/// Owns the replica machine: reads the inbox, tells the machine, obeys it.
///
/// The machine lives in a local variable of ``run()``. Every effect is complete, and durable where
/// it has to be, before the next one begins, and no input is taken before all are obeyed (D1).
package struct ReplicaDriver: Service {
    let store: ChainStore
    /// The own votes; nil for an observer.
    let safety: SafetyStore?
    let network: Digest
    let signer: SigningKey?
    let word: ResumptionWord?
    let peers: PeerSettings?
    let peering: PeeringService?
    let inbox: Inbox
    let checked: CheckedTransactions
    let signers: KnownSigners
    let exchange: ProfileExchange
    let health: NodeHealth
    let environment: NodeEnvironment
    let logger: Logger
    let heightGauge = Gauge(label: "drec_consensus_height")
    let viewGauge = Gauge(label: "drec_consensus_view")
    let blockTimer = Timer(label: "drec_block_processing")
    let transactionCounter = Counter(label: "drec_transactions")

    package func run() async throws {
        guard let peering else { return try await runHere() }
        try await peering.thread.run { try await runHere() }
    }

    private func runHere() async throws {
        defer { inbox.close() }
        var loop = try ReplicaLoop(self)
        do {
            try await drive(&loop)
        } catch let error as ReplicaError {
            try await standStill(&loop, because: error)
        }
    }

    private func drive(_ loop: inout ReplicaLoop) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            let deadlines = inbox.deadlines
            group.addTask { await deadlines.run() }
            do {
                // Some hundredths of a second, which the first search would have to wait else.
                try? await store.read { try $0.readDevicesAhead() }
                try await loop.start(in: &group)
                // One handler for all inputs: one for each would cost as much as a vote does.
                try await withTaskCancellationOrGracefulShutdownHandler {
                    while let inputs = await inbox.next() {
                        try await loop.take(inputs, in: &group)
                    }
                } onCancelOrGracefulShutdown: {
                    inbox.end()
                }
            } catch is CancellationError {
                // Told to stop while the disk was full: nothing was acknowledged.
            }
            group.cancelAll()
        }
    }

    /// A final block does not execute here, and would not after a restart either: the chain ends
    /// where it is. Who runs the node is told why by one that still answers, not by one that its
    /// supervisor starts again and again (D6).
    private func standStill(
        _ loop: inout ReplicaLoop, because error: ReplicaError
    ) async throws {
        // The blocks before that one are good.
        if try await loop.settle() { loop.showProgress() }
        if let block = health.refuses(error.reasonOfRefusal) {
            logger.critical(
                "refuses a final block",
                metadata: ["height": "\(block.height)", "reason": "\(error)"])
        }
        inbox.close(because: health.refusesSubmissions)
        // Cancelling means stopping too.
        try? await gracefulShutdown()
    }
}

/// The service's name in logs.
extension ReplicaDriver: CustomStringConvertible {
    package var description: String { "driver" }
}

/// Why a node cannot start or go on.
package enum NodeError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The vote key is not the one of any authority of a network of one.
    case notTheAuthority
    /// The library of signatures answers otherwise than the network's profile asks for.
    case signatureProfile(String)
    /// Another process uses the data directory.
    case locked(String)
    /// A file of the data directory cannot be opened for writing, and why.
    case unusable(String, String)
    /// An authority signs only what it can remember.
    case noVotes
    /// An operator's word names nobody who votes in the network.
    case unknownAuthority(String, known: [String])

    package var description: String {
        switch self {
        case .notTheAuthority: "the vote key is not the network's authority"
        case .signatureProfile(let name): "libsodium judges a signature wrongly: \(name)"
        case .locked(let path): "another process uses \(path)"
        case .unusable(let path, let reason): "cannot write to \(path): \(reason)"
        case .noVotes: "an authority needs the file of its votes"
        case .unknownAuthority(let name, let known):
            "--without: there is no authority \"\(name)\"; there are "
                + known.joined(separator: ", ")
        }
    }
}
