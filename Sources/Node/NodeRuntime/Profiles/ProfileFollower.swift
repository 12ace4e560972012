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
/// authority's node from the other authorities and its own observers, an observer's from its
/// own authority.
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

    let exchange: ProfileExchange
    let questions: ProfileQuestions
    let seeds: NameSeeds
    let backlog: ErasureBacklog
    let peering: PeeringService
    let audience: ProfileAudience
    /// Between two looks at what is missing.
    let pauseMilliseconds: Int
    let logger: Logger

    package func run() async throws {
        try? await cancelWhenGracefulShutdown {
            async let _: Void = spreadNameSeeds()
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

    /// Asks for each root at every source at most once.
    ///
    /// - Returns: the number of profiles that are no longer missing.
    private func fetch(_ roots: [Digest]) async throws -> Int {
        var (waiting, settled, longest) = (roots[...], 0, Int?.none)
        // One node usually has all profiles of an import.
        var source: PublicKey?
        var unstored: [Profile] = []
        var unstoredBytes: Int = 0
        while !waiting.isEmpty {
            let sources: [PublicKey] = peering.peers.filter(audience.mayAsk).map(\.key)
            guard !sources.isEmpty else { break }
            let (long, short) = ProfileFollower.questions
            var open = Set(waiting.prefix(longest ?? .max <= Self.shortBytes ? short : long))
            waiting.removeFirst(open.count)
            for peer in sources.filter({ $0 == source }) + sources.filter({ $0 != source })
            where !open.isEmpty {
                try Task.checkCancellation()
                let answers = await ask(peer, for: open)
                let found: [Profile] = profiles(in: answers, to: open, from: peer)
                unstored += found
                unstoredBytes += answers.reduce(0) { $0 + $1.count }
                if !found.isEmpty {
                    source = peer
                    longest = max(longest ?? 0, answers.map(\.count).max() ?? 0)
                }
                open.subtract(found.map(\.root))
                settled += found.count
            }
            guard unstoredBytes >= Self.commitBytes else { continue }
            try await exchange.keep(unstored)
            unstored = []
            unstoredBytes = 0
        }
        try await exchange.keep(unstored)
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

    /// The profiles among a peer's answers. Orders to erase are left to ``ErasureFollower``.
    private func profiles(in answers: [Data], to roots: Set<Digest>, from peer: PublicKey)
        -> [Profile]
    {
        var found: [Profile] = []
        for bytes in answers {
            guard let root = ProfileMessage.root(in: bytes), roots.contains(root) else { continue }
            switch try? ProfileMessage(answer: bytes, to: root) {
            case .profile(let profile): found.append(profile)
            case .erased: backlog.add(peer)
            default: break
            }
        }
        return found
    }
}

extension ProfileFollower: CustomStringConvertible {
    package var description: String { "profiles" }
}
