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

    /// The same of many profiles, with one sync for each 256.
    package func store(_ profiles: [(json: Data, root: Digest)]) async throws -> [Bool] {
        let mine = profiles.map { WaitingProfile(root: Data($0.root.bytes), json: $0.json) }
        mine.forEach(waiting.add)
        // Whoever is cancelled has taken nothing with it: the others write their own.
        defer { mine.forEach(waiting.takeBack) }
        try await mapping {
            try await queue.writeWithoutTransaction { db in
                try db.explaining {
                    for profile in mine { try ProfileStore.write(waiting, for: profile, in: db) }
                }
            }
        }
        return mine.map(\.isKept)
    }

    /// Writes all that wait, unless an earlier call has taken this one along.
    private static func write(
        _ waiting: WaitingProfiles, for mine: WaitingProfile, in db: Database
    ) throws {
        let batch = waiting.takeAll(with: mine)
        guard !batch.isEmpty else { return }
        var kept: [Bool] = []
        do {
            try db.inTransaction(.immediate) {
                kept = try batch.map { try write($0, in: db) }
                return .commit
            }
        } catch {
            waiting.giveBack(batch, but: mine)
            throw error
        }
        for (profile, isKept) in zip(batch, kept) { profile.wasWritten(isKept) }
    }

    private static func write(_ profile: WaitingProfile, in db: Database) throws -> Bool {
        let erased = try db.cachedStatement(
            sql: "SELECT EXISTS (SELECT 1 FROM erased WHERE root = ?)")
        guard try Bool.fetchOne(erased, arguments: [profile.root]) != true else { return false }
        try db.cachedStatement(sql: "INSERT OR IGNORE INTO profile VALUES (?, ?)")
            .execute(arguments: [profile.root, profile.json])
        return true
    }
}

/// A profile on its way to the disk.
final class WaitingProfile: Sendable {
    let root: Data
    let json: Data
    private let result = Mutex(false)

    init(root: Data, json: Data) {
        self.root = root
        self.json = json
    }

    var isKept: Bool { result.withLock { $0 } }
    func wasWritten(_ isKept: Bool) { result.withLock { $0 = isKept } }
}

/// The profiles that nobody writes yet.
final class WaitingProfiles: Sendable {
    /// So many are written together: the next ones do not wait long.
    private static let limit = 256
    private let profiles = Mutex<[WaitingProfile]>([])

    func add(_ profile: WaitingProfile) { profiles.withLock { $0.append(profile) } }

    /// One and those that came with it; none where it was written already.
    func takeAll(with mine: WaitingProfile) -> [WaitingProfile] {
        profiles.withLock { all in
            guard let place = all.firstIndex(where: { $0 === mine }) else { return [] }
            var taken = [all.remove(at: place)]
            taken += all.prefix(WaitingProfiles.limit - 1)
            all.removeFirst(taken.count - 1)
            return taken
        }
    }

    /// After a failure each is written by whoever brought it, and hears why it cannot be.
    func giveBack(_ batch: [WaitingProfile], but mine: WaitingProfile) {
        profiles.withLock { $0 = batch.filter { $0 !== mine } + $0 }
    }

    func takeBack(_ profile: WaitingProfile) {
        profiles.withLock { $0.removeAll { $0 === profile } }
    }
}
