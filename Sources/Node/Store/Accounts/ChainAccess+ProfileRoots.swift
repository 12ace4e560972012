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
        var roots: [Data] = []
        for index in entries {
            guard let entry = try transaction(at: LogIndex(index)) else { return nil }
            switch entry.body.action {
            case .registerAccount(let action): roots.append(action.profileRoot)
            case .commitProfile(let action): roots.append(action.root)
            case .registerDevices(let action): roots += action.devices.map(\.details.profileRoot)
            case .updateDevice(let action): roots.append(action.details.profileRoot)
            default: break
            }
        }
        return try roots.compactMap { Digest(bytes: $0) }.filter(isCommitted)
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
