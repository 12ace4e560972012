import Foundation
import Ledger
import OffChainStore
import Primitives
import Store
import Synchronization
import Wire

/// The members' seeds, from which every owner's name secret is derived.
///
/// Each authority derives one from its vote key, and members send each other all that they know.
/// So a secret is at every member, and in every backup, before its first use.
final class NameSeeds: Sendable {
    /// Far more than a network will ever have had vote keys.
    static let limit: Int = 4_096

    private struct State {
        /// Nil until the registry was read.
        var stored: Set<Digest>?
        var received: Set<Digest> = []
    }

    /// Has an element whenever peers may lack a seed.
    let news: AsyncStream<Void>
    private let announcer: AsyncStream<Void>.Continuation
    private let state: Mutex<State> = .init(State())
    private let store: ChainStore
    private let profiles: ProfileStore
    private let own: (seed: Digest, voteKey: Data)?

    init(network: Digest, voteKey: SigningKey?, store: ChainStore, profiles: ProfileStore) {
        self.store = store
        self.profiles = profiles
        own = voteKey.map { key in
            let input: [UInt8] = Array("\0drec/name-seed/v1\0".utf8) + network.bytes + key.seed
            return (Digest.sha256(input), Data(key.publicKey.bytes))
        }
        (news, announcer) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// All known seeds. They are durable when this returns.
    func all() async throws -> Set<Digest> {
        var stored: Set<Digest> =
            if let known = state.withLock(\.stored) { known } else {
                try await profiles.nameSeeds()
            }
        let received: Set<Digest> = state.withLock(\.received)
        var new: Set<Digest> = .init(
            received.subtracting(stored).sorted().prefix(max(0, Self.limit - stored.count)))
        // No member would accept the seed of a node that has not joined.
        if let own, !stored.contains(own.seed),
            try store.authorities().members.contains(where: { $0.voteKey == own.voteKey })
        {
            new.insert(own.seed)
        }
        if !new.isEmpty { try await profiles.add(nameSeeds: new) }
        stored.formUnion(new)
        return state.withLock { state in
            stored.formUnion(state.stored ?? [])
            state.stored = stored
            state.received.subtract(received)
            return stored
        }
    }

    func announce() { announcer.yield() }

    /// The seeds travel as a profile that nobody asked for, which older programs ignore.
    static func message(_ seeds: Set<Digest>) -> Data {
        let list: CanonicalJSON = .array(seeds.sorted().prefix(limit).map { .string($0.hex) })
        return ProfileMessage.answer(to: messageRoot, json: Data(list.canonicalBytes))
    }

    static func isMessage(_ bytes: Data) -> Bool { ProfileMessage.root(in: bytes) == messageRoot }

    /// - Parameter message: from a member.
    func receive(_ message: Data) {
        let seeds: Set<Digest> = Self.seeds(in: message)
        let hasNew: Bool = state.withLock { state in
            let new: Set<Digest> = seeds.subtracting(state.stored ?? [])
            let room: Int = Self.limit - state.received.count - (state.stored?.count ?? 0)
            state.received.formUnion(new.prefix(max(0, room)))
            return !new.isEmpty && room > 0
        }
        if hasNew { announce() }
    }

    private static let messageRoot: Digest = .sha256(Array("drec/name-seeds/v1".utf8))

    private static func seeds(in message: Data) -> Set<Digest> {
        guard
            let document = try? ProtoProfileDocument(
                canonical: message, limit: ProfileMessage.byteLimit),
            let list = try? CanonicalJSON(parsing: Array(document.json), limit: Profile.byteLimit)
        else { return [] }
        return Set((list.array ?? []).compactMap { $0.string.flatMap { Digest(hex: $0) } })
    }
}
