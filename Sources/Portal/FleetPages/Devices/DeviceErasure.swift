import Client
import FormData
import Ledger
import LedgerSchema
import Markup
import PortalAutomation
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Erases a device's private data: its profiles at all members, and the portal's copies.
struct DeviceErasure: VisitorPage {
    let visit: Visit
    let jobs: JobService

    /// The registry obeys only the owner's own keys.
    var isAllowed: Bool {
        !visitor.isClient && !visitor.roles.isDisjoint(with: [.admin, .devices])
    }

    func question(_ id: DeviceID, _ values: FormValues) -> PortalAnswer {
        DeviceErasureView(device: id).question(values)
    }

    /// - Returns: the notice for the device's page.
    func erase(_ device: V1.Device) async throws -> HTML {
        for root in try await profileRoots(of: device) {
            try await client.eraseProfile(root: root, by: visitor.key)
        }
        let copies: [HostNode.Device] = device.externalIdHash.map { [(visitor.account, $0)] } ?? []
        let isComplete = try await jobs.erase(copies)
        pages.answers.forget(of: visitor.account)
        context.longRequests.forgetResults(of: visitor.account)
        return DeviceErasureView.notice(isComplete: isComplete)
    }

    /// All profiles that the device has ever had.
    private func profileRoots(of device: V1.Device) async throws -> Set<Digest> {
        let client = client
        var roots = try await client.all(.revisions(of: device.id)).map(\.profileRoot)
        let commits = try await client.all(
            .transactions(account: visitor.account, action: .commitProfile)
        )
        .compactMap { $0.events.first(V1.ProfileCommitted.self) }.filter { $0.device == device.id }
        if !commits.isEmpty {
            // A new profile overwrites the root in the device's revision.
            roots += commits.map(\.root)
            try await client.forEach(
                .transactions(account: visitor.account, action: .registerDevices)
            ) { entry in
                guard case .registerDevices(let action) = entry.action,
                    let found = action.devices.first(where: {
                        $0.externalIdHash == device.externalIdHash
                    })
                else { return true }
                roots.append(found.profileRoot)
                return false
            }
        }
        return Set(roots.compactMap(\.self))
    }
}
