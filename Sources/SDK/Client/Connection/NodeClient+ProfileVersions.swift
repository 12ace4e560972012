import Ledger
import LedgerSchema
package import Primitives

/// Members keep a profile that was replaced or withdrawn, so an erasure must name every version.
extension NodeClient {
    /// A refusal is thrown at the end: a root that another account owns must not shield the rest.
    package func eraseProfiles(_ roots: [Digest], by key: any AccountKey) async throws {
        var refusals: [FailureReason] = []
        for root in roots {
            do {
                try await eraseProfile(root: root, by: key)
            } catch ClientFailure.refused(let reason) {
                refusals.append(reason)
            }
        }
        if let reason = refusals.first { throw ClientFailure.refused(reason) }
    }

    /// The roots of all profiles that an account has ever had, beginning with the present one.
    package func profileRoots(of id: AccountID) async throws -> [Digest] {
        let account: V1.Account = try await get(.account(id))
        var roots: [Digest?] = [account.profileRoot]
        roots += try await profileCommits(by: id, for: nil).map(\.root)
        if let entry = account.registeredByEntry,
            case .registerAccount(let registration)? = try await find(.entry(entry))?.action
        {
            roots.append(registration.profileRoot)
        }
        return Self.distinct(roots)
    }

    /// The roots of all profiles that a device has ever had, beginning with the latest one.
    package func profileRoots(of id: DeviceID) async throws -> [Digest] {
        let revisions: [V1.Device] = try await all(.revisions(of: id))
        guard let oldest = revisions.last else { return [] }
        let commits: [V1.ProfileCommitted] = try await profileCommits(by: oldest.owner, for: id)
        var roots: [Digest?] = revisions.map(\.profileRoot) + commits.map(\.root)
        // A commit overwrites a revision, and so does another date of commissioning.
        var isOverwritten: Bool = !commits.isEmpty
        if !isOverwritten, let entry = try await find(.entry(oldest.entry)),
            case .updateDevice = entry.action
        {
            isOverwritten = true
        }
        if isOverwritten { roots += try await rootsInLog(of: oldest) }
        return Self.distinct(roots)
    }

    private func profileCommits(by account: AccountID, for device: DeviceID?) async throws
        -> [V1.ProfileCommitted]
    {
        try await all(.transactions(account: account, action: .commitProfile))
            .compactMap { $0.events.first(V1.ProfileCommitted.self) }
            .filter { $0.account == account && $0.device == device }
    }

    /// The roots of a device's updates and of its registration.
    private func rootsInLog(of device: V1.Device) async throws -> [Digest?] {
        var roots: [Digest?] = []
        try await forEach(.transactions(account: device.owner, action: .updateDevice)) { entry in
            if case .updateDevice(let action) = entry.action, action.device == device.id {
                roots.append(action.details.profileRoot)
            }
            return true
        }
        try await forEach(.transactions(account: device.owner, action: .registerDevices)) { entry in
            guard case .registerDevices(let action) = entry.action,
                let found = action.devices.first(where: {
                    $0.externalIdHash == device.externalIdHash
                })
            else { return true }
            roots.append(found.profileRoot)
            return false
        }
        return roots
    }

    private static func distinct(_ roots: [Digest?]) -> [Digest] {
        var seen: Set<Digest> = []
        return roots.compactMap(\.self).filter { seen.insert($0).inserted }
    }
}
