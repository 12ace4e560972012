import Consensus
import Foundation
import Ledger
import Logging
import OffChainStore
import Peering
import Primitives
import ServiceLifecycle
import Store

/// Fetches the off-chain profiles that the chain commits to and this node lacks: an
/// authority's node from the other authorities, an observer's from its own member.
package struct ProfileFollower: Service {
    private static let answerMilliseconds = 30_000
    /// Questions on their way at once. A peer's queue must have room for all answers, so there are
    /// more only while the profiles are as short as a device's.
    private static let questions = (long: 16, short: 128)
    private static let shortBytes = 16 * 1_024
    /// Answers are stored together until they have this many bytes.
    private static let commitBytes: Int = 2 * 1_024 * 1_024
    /// After many new profiles, the usual pause is divided into this many short ones.
    private static let shortPauses: Int = 10

    let network: Digest
    let exchange: ProfileExchange
    let questions: ProfileQuestions
    let peering: PeeringService
    let audience: ProfileAudience
    /// Between two looks at what is missing.
    let pauseMilliseconds: Int
    let logger: Logger

    package func run() async throws {
        try? await cancelWhenGracefulShutdown {
            var missing = ProfileExchange.MissingProfiles()
            var shortPauses: Int = 0
            while !Task.isCancelled {
                do {
                    missing = try await exchange.missing(since: missing)
                    // An import that is going on has committed to further ones meanwhile.
                    if try await fetch(missing.roots) >= ProfileFollower.questions.short {
                        shortPauses = Self.shortPauses
                    }
                } catch let error where !(error is CancellationError) {
                    // The registry or the store cannot do it now; the next look may find them able.
                    logger.warning("profiles not followed", metadata: ["reason": "\(error)"])
                }
                let parts: Int = shortPauses > 0 ? Self.shortPauses : 1
                shortPauses = max(0, shortPauses - 1)
                try await Task.sleep(for: .milliseconds(pauseMilliseconds / parts))
            }
        }
    }

    /// Asks for each root at every authority at most once.
    ///
    /// - Returns: the number of profiles that are no longer missing.
    private func fetch(_ roots: [Digest]) async throws -> Int {
        var (waiting, settled, longest) = (roots[...], 0, Int?.none)
        // One node usually has all profiles of an import.
        var source: PublicKey?
        var unstored: [ProfileMessage] = []
        var unstoredBytes: Int = 0
        while !waiting.isEmpty {
            let authorities = peering.peers.filter { peer in
                guard case .connected = peer.connection else { return false }
                return peer.role == .authority && audience.mayAsk(peer.key)
            }.map(\.key)
            guard !authorities.isEmpty else { break }
            let (long, short) = ProfileFollower.questions
            var open = Set(waiting.prefix(longest ?? .max <= Self.shortBytes ? short : long))
            waiting.removeFirst(open.count)
            for peer in authorities.filter({ $0 == source }) + authorities.filter({ $0 != source })
            where !open.isEmpty {
                try Task.checkCancellation()
                let answers = await ask(peer, for: open)
                let found = try await take(answers, to: open, from: peer, keeping: &unstored)
                unstoredBytes += answers.reduce(0) { $0 + $1.count }
                if !found.isEmpty {
                    source = peer
                    longest = max(longest ?? 0, answers.map(\.count).max() ?? 0)
                }
                open.subtract(found)
                settled += found.count
            }
            guard unstoredBytes >= Self.commitBytes else { continue }
            _ = try await exchange.take(answers: unstored)
            unstored = []
            unstoredBytes = 0
        }
        _ = try await exchange.take(answers: unstored)
        return settled
    }

    private func ask(_ peer: PublicKey, for roots: Set<Digest>) async -> [Data] {
        await questions.ask(
            peer, count: roots.count, withinMilliseconds: ProfileFollower.answerMilliseconds
        ) {
            for question in roots.compactMap({ ProfileMessage.fetch($0).questionBytes }) {
                peering.send(PeerMessage.profileQuestion(question).bytes, to: peer, lane: .bulk)
            }
        }
    }

    /// - Parameter profiles: gets the profiles for the caller to store. They have roots that the
    ///   chain commits to, so none can be refused.
    /// - Returns: the roots that are received or erased now.
    private func take(
        _ answers: [Data], to roots: Set<Digest>, from peer: PublicKey,
        keeping profiles: inout [ProfileMessage]
    ) async throws -> [Digest] {
        let messages = answers.compactMap { bytes -> ProfileMessage? in
            guard let root = ProfileMessage.root(in: bytes), roots.contains(root) else {
                return nil
            }
            return try? ProfileMessage(answer: bytes, to: root)
        }
        var found: [Digest] = []
        var others: [ProfileMessage] = []
        for message in messages {
            guard case .profile = message else {
                others.append(message)
                continue
            }
            profiles.append(message)
            found.append(message.root)
        }
        for (message, outcome) in zip(others, try await exchange.take(answers: others)) {
            switch outcome {
            case .kept, .erased: found.append(message.root)
            case .absent: break
            case .refused(let reason):
                peering.punish(peer, why: "sent a profile that the chain does not know: \(reason)")
            }
        }
        return found
    }
}

extension ProfileFollower: CustomStringConvertible {
    package var description: String { "profiles" }
}
