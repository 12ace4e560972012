import Client
import Foundation
import Ledger
import Merkle
import NodeRuntime
import Primitives
import Replica
import Store
import Wire

/// Examines a chain on disk: its head, and on request every block of it.
struct ChainInspector {
    let configuration: NodeConfiguration
    /// Whether to answer with one JSON object.
    let isJSON: Bool

    /// - Parameter snapshot: of a node that began with one, where it is not in its directory.
    func run(replay: Bool, rebuild: Bool, snapshot: String? = nil) async throws {
        // A running node would change what is compared.
        let lock = try DirectoryLock(directory: configuration.data)
        defer { withExtendedLifetime(lock) {} }
        let genesis = try GenesisFile.load(configuration.genesis)
        let path = NodeFiles.chain(configuration.data)
        let store = try NodeFiles.openChain(at: path, genesis)
        var answer = try describe(store, genesis)
        defer { if isJSON { Output.json(.object(answer)) } }
        let lost = try lostBlocks(of: store, network: genesis.hash)
        if let lost {
            try store.keepLog()
            say("lost        blocks \(lost.end &+ 1) to \(lost.voted)")
            answer["lostThroughBlock"] = .unsigned(lost.voted)
        }
        if replay {
            let copy = ReplayCopy(of: path)
            defer { copy.remove() }
            let blocks = try await copy.writing {
                let target = try beginning(of: store, genesis, at: copy.path, snapshot)
                defer { try? target.close() }
                return try await self.replay(store, into: target, genesis: genesis)
            }
            let (before, after) =
                rebuild
                ? try store.rebuildReadModels(from: copy.path)
                : try unchanged(store.differences(from: copy.path))
            answer["differences"] = .array(before.map { .string($0) })
            answer["remaining"] = .array(after.map { .string($0) })
            try tell(before, after, rebuilt: rebuild)
            say("replayed    \(blocks): all tables are equal")
        }
        try store.close()
        if let lost, lost.areGone { throw lost }
    }

    /// Says what the chain ends with.
    private func describe(
        _ store: ChainStore, _ genesis: GenesisDocument
    ) throws -> [String: CanonicalJSON] {
        let (head, tree, _) = try store.load()
        say("network     \(genesis.name)  \(genesis.hash)")
        say("height      \(head.height)  \(head.hash)")
        if let base = store.base {
            say("begins      after block \(base.height), \(base.hash), with a snapshot")
            say("            history before block \(base.header.height &+ 1) is not held")
        }
        say("log         \(head.frontier.size.counted("entry", "entries"))  \(head.frontier.root)")
        say("state       \(tree.leafCount) leaves  \(tree.root)")
        return [
            "network": .string(genesis.hash.hex), "height": .unsigned(head.height.rawValue),
            "block": .string(head.hash.hex), "logSize": .unsigned(head.frontier.size),
            "logRoot": .string(head.frontier.root.hex),
            "stateLeaves": .unsigned(UInt64(tree.leafCount)),
            "stateRoot": .string(tree.root.hex),
            "beginsAfterBlock": store.base.map { .unsigned($0.header.height) } ?? .null,
        ]
    }

    /// - Throws: ``ClientFailure/refused(_:)`` where tables differ still.
    private func tell(_ before: [String], _ after: [String], rebuilt rebuild: Bool) throws {
        for table in before { say("differs     \(table)") }
        guard after.isEmpty else {
            throw ClientFailure.refused(
                "the chain and its replay differ"
                    + (rebuild ? " in more than read models; nothing was replaced" : ""))
        }
        if !before.isEmpty { say("rebuilt     the read models, from the replayed ones") }
    }

    /// Nil if nothing is missing, and where nobody knows: beside a backup are no votes.
    private func lostBlocks(of store: ChainStore, network: Digest) throws -> LostBlocks? {
        let file = NodeFiles.safety(configuration.data)
        guard let path = configuration.voteKey, FileManager.default.fileExists(atPath: file)
        else { return nil }
        let safety = try SafetyStore(
            path: file, network: network, key: try KeyFile.load(path).publicKey, creating: nil)
        defer { try? safety.close() }
        return try LostBlocks(from: store, voted: safety)
    }

    /// A chain that begins as the store's does, for its blocks to be executed on.
    private func beginning(
        of store: ChainStore, _ genesis: GenesisDocument, at path: String, _ snapshot: String?
    ) throws -> ChainStore {
        guard let base = store.base else {
            guard snapshot == nil else {
                throw ClientFailure.failed("--snapshot: this chain begins with genesis")
            }
            return try ChainStore(path: path, genesis: genesis, creating: true, durable: false)
        }
        let file = snapshot ?? SnapshotVerbs.base(configuration.data)
        guard FileManager.default.fileExists(atPath: file) else {
            throw ClientFailure.failed(
                "this node holds no history before block \(base.header.height &+ 1), and "
                    + "\(file), with which it began, is missing: give it as --snapshot")
        }
        let opened = try SnapshotVerbs.open(file)
        guard opened.manifest.blockHash == base.hash else {
            throw ClientFailure.failed(
                "\(file) is of block \(opened.manifest.height), and the node began after block "
                    + "\(base.height)")
        }
        try ChainStore.found(at: path, genesis: genesis, from: opened)
        return try ChainStore(path: path, genesis: genesis, creating: false, durable: false)
    }

    private func say(_ text: String) {
        if !isJSON { Output.line(text) }
    }

    private func unchanged(_ tables: [String]) -> (before: [String], after: [String]) {
        (tables, tables)
    }

    /// - Returns: how many blocks were executed, and from where on, in words.
    private func replay(
        _ store: ChainStore, into copy: ChainStore, genesis: GenesisDocument
    ) async throws -> String {
        var target = try StoredReplica(copy, network: genesis.hash)
        let last = try store.load().head.height.rawValue
        var bar = ProgressBar("replay", isShown: true)
        let first = (store.base?.header.height ?? 0) + 1
        let started = ContinuousClock.now
        try await ChainReplay(from: first, through: last, of: store).run(into: &target) { height in
            bar.show(height, of: last)
        }
        let seconds = max((ContinuousClock.now - started) / .seconds(1), 0.001)
        let entries = target.replica.head.frontier.size - (store.base?.header.logSize ?? 0)
        let rate = (Double(entries) / seconds).rounded()
        say(
            "executed    \(entries.counted("entry", "entries")) "
                + "in \(Int(seconds * 1_000)) ms, \(Int(rate))/s"
        )
        let place = first == 1 ? "genesis" : "the snapshot"
        return "\((last - (first - 1)).counted("block")) from \(place)"
    }
}
