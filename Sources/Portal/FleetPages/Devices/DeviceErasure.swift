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

    func question(_ device: V1.Device, _ values: FormValues) async throws -> PortalAnswer {
        let count: Int = try await client.naming(of: device.owner).plainDevices
        return DeviceErasureView(device: device.id)
            .question(values, traces: PublicTraces.sentences(of: device, plainDevices: count))
    }

    /// - Returns: the notice for the device's page.
    func erase(_ device: V1.Device) async throws -> HTML {
        try await client.eraseProfiles(client.profileRoots(of: device.id), by: visitor.key)
        let copies: [HostNode.Device] = device.externalIdHash.map { [(visitor.account, $0)] } ?? []
        let isComplete = try await jobs.erase(copies)
        pages.answers.forget(of: visitor.account)
        context.longRequests.forgetResults(of: visitor.account)
        return DeviceErasureView.notice(isComplete: isComplete)
    }
}
