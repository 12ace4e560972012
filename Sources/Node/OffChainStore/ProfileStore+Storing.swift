package import Foundation
import GRDB
package import Primitives
import Synchronization

/// Profiles that come together become durable together: a sync takes longer than all else.
extension ProfileStore {
    /// Keeps a profile. One that was erased does not come back.
    ///
    /// - Returns: whether it is kept now.
    /// - Throws: ``RegistryError``, as all of these do.
    package func store(_ json: Data, root: Digest) async throws -> Bool {
        try await store([(json, root)]) == [true]
    }

    /// The same of many profiles, in one commit. Roots are spread over their index, so only a
    /// large commit writes fewer pages than profiles.
    package func store(_ profiles: [(json: Data, root: Digest)]) async throws -> [Bool] {
        let mine: ProfileBatch = ProfileBatch(profiles)
        waiting.add(mine)
        // Whoever is cancelled has taken nothing with it: the others write their own.
        defer { waiting.takeBack(mine) }
        try await mapping {
            try await queue.writeWithoutTransaction { db in
                try db.explaining { try ProfileStore.write(waiting, for: mine, in: db) }
            }
        }
        return mine.kept.withLock { $0 }
    }

    /// Writes all that wait, unless an earlier call has taken this one along.
    private static func write(
        _ waiting: WaitingProfiles, for mine: ProfileBatch, in db: Database
    ) throws {
        let batches: [ProfileBatch] = waiting.takeAll(with: mine)
        guard !batches.isEmpty else { return }
        var kept: [[Bool]] = []
        do {
            try db.inTransaction(.immediate) {
                kept = try batches.map { try write($0, in: db) }
                return .commit
            }
        } catch {
            waiting.giveBack(batches, but: mine)
            throw error
        }
        for (batch, result) in zip(batches, kept) { batch.kept.withLock { $0 = result } }
    }

    private static func write(_ batch: ProfileBatch, in db: Database) throws -> [Bool] {
        let insert: Statement = try db.cachedStatement(
            sql: "INSERT OR IGNORE INTO profile VALUES (?, ?)")
        let erased: Statement = try db.cachedStatement(sql: "SELECT 1 FROM erased WHERE root = ?")
        return try batch.profiles.map { json, root in
            guard try erased.run(root: root) == nil else { return false }
            try insert.run(root: root, json: json)
            return true
        }
    }
}

/// One caller's profiles on their way to the disk.
final class ProfileBatch: Sendable {
    let profiles: [(json: Data, root: Digest)]
    /// For each profile, once it is written.
    let kept: Mutex<[Bool]> = Mutex([])

    init(_ profiles: [(json: Data, root: Digest)]) { self.profiles = profiles }
}

/// The profiles that nobody writes yet.
final class WaitingProfiles: Sendable {
    /// A commit takes no further batch beyond this many profiles, so that the next one starts soon.
    private static let limit: Int = 5_000
    private let batches: Mutex<[ProfileBatch]> = Mutex([])

    func add(_ batch: ProfileBatch) { batches.withLock { $0.append(batch) } }

    /// One and those that came with it; none where it was written already.
    func takeAll(with mine: ProfileBatch) -> [ProfileBatch] {
        batches.withLock { all in
            guard let index = all.firstIndex(where: { $0 === mine }) else { return [] }
            var taken: [ProfileBatch] = [all.remove(at: index)]
            var count: Int = mine.profiles.count
            for batch in all where count < WaitingProfiles.limit {
                taken.append(batch)
                count += batch.profiles.count
            }
            all.removeFirst(taken.count - 1)
            return taken
        }
    }

    /// After a failure each is written by whoever brought it, and hears why it cannot be.
    func giveBack(_ taken: [ProfileBatch], but mine: ProfileBatch) {
        batches.withLock { $0 = taken.filter { $0 !== mine } + $0 }
    }

    func takeBack(_ batch: ProfileBatch) {
        batches.withLock { $0.removeAll { $0 === batch } }
    }
}
