import Foundation
import GRDB
import Ledger
import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// Roots that an account has committed to, ascending, each once.
    package func profileRoots(after root: Digest?, limit: Int) throws -> [Digest] {
        try Data.fetchAll(
            db, sql: "SELECT DISTINCT root FROM profile_root WHERE root > ? ORDER BY root LIMIT ?",
            arguments: [Data(root?.bytes ?? []), limit]
        ).map { bytes in
            guard let root = Digest(bytes: bytes) else { throw StoreError.damaged("profile root") }
            return root
        }
    }

    /// The roots that some entries of the log committed to; nil if one of them is not stored.
    package func profileRoots(ofEntries entries: Range<UInt64>) throws -> [Digest]? {
        var roots: [Digest] = []
        for index in entries {
            guard let found = try profileRoots(ofEntry: index) else { return nil }
            roots += found
        }
        return try roots.filter(isCommitted)
    }

    /// Those of some roots that an account's stored entries name from an index on, and not before.
    func profiles(
        among roots: Set<Digest>, firstCommittedBy account: AccountID, from start: UInt64
    ) throws -> Set<Digest> {
        let entries: [UInt64] = try entriesWithProfiles(of: account)
        var later: Set<Digest> = []
        for index in entries where index >= start {
            later.formUnion(roots.intersection(try profileRoots(ofEntry: index) ?? []))
        }
        // An update of a device repeats its root.
        for index in entries where index < start && !later.isEmpty {
            later.subtract(try profileRoots(ofEntry: index) ?? [])
        }
        return later
    }

    private func entriesWithProfiles(of account: AccountID) throws -> [UInt64] {
        let actions: [ActionName] = [
            .registerAccount, .commitProfile, .registerDevices, .updateDevice,
        ]
        return try actions.flatMap { action -> [UInt64] in
            let runs: [ItemRun] = [
                try run(.accountEntryBefore, of: account.rawValue),
                try run(.action, action.rawValue, descending: true),
            ]
            var search: ListSearch = .init(runs: runs, isDescending: true, steps: ListSteps(.max))
            return try search.page(behind: nil, limit: .max) { $0 }.items
        }
    }

    /// Nil if the entry is not stored.
    private func profileRoots(ofEntry index: UInt64) throws -> [Digest]? {
        guard let entry = try transaction(at: LogIndex(index)) else { return nil }
        let roots: [Data] =
            switch entry.body.action {
            case .registerAccount(let action): [action.profileRoot]
            case .commitProfile(let action): [action.root]
            case .registerDevices(let action): action.devices.map(\.details.profileRoot)
            case .updateDevice(let action): [action.details.profileRoot]
            default: []
            }
        return roots.compactMap { Digest(bytes: $0) }
    }

    /// The devices of which a revision commits to one of the roots. No index leads from a root to
    /// its device, so this reads every revision.
    package func devices(
        withProfiles roots: Set<Digest>
    ) throws -> [(owner: AccountID, externalIDHash: Digest)] {
        var found: [(owner: AccountID, externalIDHash: Digest)] = []
        var next = StateKey.device(DeviceID(0), effective: 0)
        let end = StateKey.device(DeviceID(.max), effective: .max)
        while let leaf = try first(atOrAfter: next, upTo: end) {
            let value = try decode(ProtoDeviceValue.self, leaf.value, leaf.key)
            if let root = Digest(bytes: value.details.profileRoot), roots.contains(root),
                let hash = Digest(bytes: value.externalIDHash)
            {
                found.append((AccountID(value.owner), hash))
            }
            next = .device(DeviceID(leaf.key.word0), effective: leaf.key.word1 + 1)
        }
        return found
    }
}
