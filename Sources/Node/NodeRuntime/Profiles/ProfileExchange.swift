package import Foundation
package import Ledger
package import OffChainStore
package import Primitives
package import Store
import Wire

/// Profiles between members: what a node answers, takes in and still lacks.
///
/// Who may ask is for the caller: members only. What comes in is believed for the chain's
/// commitments alone, so it may come from any of them.
package struct ProfileExchange: Sendable {
    private let network: Digest
    private let store: ChainStore
    private let profiles: ProfileStore
    private let witnesses: ErasureWitnesses = .init()

    package init(network: Digest, store: ChainStore, profiles: ProfileStore) {
        self.network = network
        self.store = store
        self.profiles = profiles
    }

    /// The encoded answers to members' questions.
    ///
    /// - Throws: ``OffChainStore/RegistryError``.
    package func answers(to roots: [Digest]) async throws -> [Data?] {
        zip(roots, try await profiles.lookUp(roots)).map { root, found in
            if let json = found.json { return ProfileMessage.answer(to: root, json: json) }
            guard let order = found.order else { return ProfileMessage.absent(root).answerBytes }
            return ProfileMessage.erased(ProfileErasure(order)).answerBytes
        }
    }

    /// Stores, in one commit, those profiles that the chain commits to and that were not erased.
    ///
    /// - Throws: ``OffChainStore/RegistryError``, ``Store/StoreError``.
    package func keep(_ received: [Profile]) async throws {
        guard !received.isEmpty else { return }
        let committed: [Profile] = try await store.read { access in
            try received.filter { try access.isCommitted($0.root) }
        }
        _ = try await profiles.store(committed.map { (Data($0.bytes), $0.root) })
    }

    /// Obeys orders to erase that were handed on.
    ///
    /// An order that the chain does not bear out, as far as this node has it, is left alone: it is
    /// asked for again.
    ///
    /// - Parameter authority: the TLS key of the other member that holds the orders; nil if they
    ///   come from another node of this member, which has checked their date.
    /// - Returns: those that are new here and were obeyed, and whether one was signed by nobody.
    /// - Throws: ``OffChainStore/RegistryError``, ``Store/StoreError``.
    package func take(
        _ orders: [ProfileErasure], from authority: PublicKey?
    ) async throws -> (new: [ProfileErasure], forged: Bool) {
        let unknown = Set(try await profiles.unordered(among: orders.map(\.root)))
        let signed = orders.filter { unknown.contains($0.root) && $0.isSigned(for: network) }
        let forged = signed.count < orders.count(where: { unknown.contains($0.root) })
        var new: [ProfileErasure] = []
        for (key, own) in Dictionary(grouping: signed, by: \.key) {
            let (erasable, isRemoved): (Set<Digest>, Bool) = try await store.read {
                (
                    try $0.profiles(among: own.map(\.root), erasableBy: key),
                    try $0.message(ProtoKeyValue.self, for: .key(key))?.removedAt != 0
                )
            }
            let count: Int = try await authorityCount()
            new += own.filter { order in
                guard erasable.contains(order.root) else { return false }
                guard isRemoved, let authority else { return true }
                return witnesses.add(authority, for: order.root, authorities: count)
            }
        }
        if !new.isEmpty { try await profiles.erase(new.map { ProfileStore.Order($0) }) }
        return (new, forged)
    }

    func authorityCount() async throws -> Int {
        try await store.read { try $0.latestAuthorities().members.count }
    }

    /// Whether some orders were not obeyed here.
    ///
    /// - Throws: ``OffChainStore/RegistryError``.
    func hasOpen(_ orders: [ProfileErasure]) async throws -> Bool {
        try await !profiles.unordered(among: orders.map(\.root)).isEmpty
    }

    /// Orders to hand on, ascending by root.
    ///
    /// - Throws: ``OffChainStore/RegistryError``.
    package func orders(
        after root: Digest?
    ) async throws -> (orders: [ProfileErasure], isEnd: Bool) {
        let limit = ErasureMessage.ordersPerAnswer
        let found = try await profiles.orders(after: root, limit: limit + 1)
        return (found.prefix(limit).map { ProfileErasure($0) }, found.count <= limit)
    }

    /// Roots that the chain commits to and that are neither in the registry nor erased: what to ask
    /// members for.
    package struct MissingProfiles: Equatable, Sendable {
        /// Ascending, as in the registry's index, so that neighbours share the writes of a page.
        package var roots: [Digest] = []
        /// The size of the log whose commitments were searched.
        package var logSize: UInt64 = 0

        package init() {}
    }

    /// Searches all commitments only the first time, and after that the new entries of the log, so
    /// that the work does not depend on the number of devices.
    ///
    /// - Parameter batch: the number of roots in one read of a database.
    /// - Throws: ``OffChainStore/RegistryError``, ``Store/StoreError``.
    package func missing(
        since earlier: MissingProfiles, batch: Int = 256
    ) async throws -> MissingProfiles {
        var found = MissingProfiles()
        found.logSize = try await store.read { try $0.lastBlock()?.header.logSize } ?? 0
        if earlier.logSize > 0, earlier.logSize <= found.logSize,
            let new = try await roots(ofEntries: earlier.logSize..<found.logSize)
        {
            let candidates = Set(earlier.roots + new).sorted()
            for offset in stride(from: 0, to: candidates.count, by: batch) {
                let roots = Array(candidates[offset...].prefix(batch))
                found.roots += try await profiles.missing(among: roots)
            }
            return found
        }
        var committed: [Digest] = []
        repeat {
            committed = try await store.read { [last = committed.last] in
                try $0.profileRoots(after: last, limit: batch)
            }
            found.roots += try await profiles.missing(among: committed)
        } while committed.count == batch
        return found
    }

    /// Nil if this node lacks one of the entries, as it does those before a snapshot.
    private func roots(ofEntries entries: Range<UInt64>) async throws -> [Digest]? {
        var roots: [Digest] = []
        // Short reads, so that none keeps the database's log from being written back.
        for first in stride(from: entries.lowerBound, to: entries.upperBound, by: 256) {
            let part = first..<min(first + 256, entries.upperBound)
            guard let found = try await store.read({ try $0.profileRoots(ofEntries: part) }) else {
                return nil
            }
            roots += found
        }
        return roots
    }
}

extension ProfileStore.Order {
    init(_ erasure: ProfileErasure) {
        self.init(root: erasure.root, key: erasure.key, signature: erasure.signature)
    }
}

extension ProfileErasure {
    fileprivate init(_ order: ProfileStore.Order) {
        self.init(root: order.root, key: order.key, signature: order.signature)
    }
}
