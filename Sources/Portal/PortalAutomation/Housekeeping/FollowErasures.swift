import PortalCore
import PortalImports
import Primitives

/// Deletes the portal's copies of erased profiles. An owner may erase one with a key file, or at
/// another member.
actor FollowErasures: Chore {
    nonisolated let schedule: Schedule = Schedule(
        "housekeeping", step: "erasures", every: .seconds(2),
        pauses: Duration.seconds(2)...Duration.seconds(60), waitsForNode: false)
    private let jobs: JobService
    private let node: HostNode
    /// The number of erased profiles when all of them were last dealt with.
    private var handledCount: Int?

    init(_ jobs: JobService, _ node: HostNode) {
        self.jobs = jobs
        self.node = node
    }

    func run(at now: Timestamp) async throws {
        try await jobs.context.store.removeTraces()
        guard let all = try await node.erasedProfiles(handledCount) else { return }
        let store: PortalStore = jobs.context.store
        let known: Set<Digest>? = try await store.knownErasures()
        let new: Set<Digest> = Set(all).subtracting(known ?? [])
        let devices: [HostNode.Device] = new.isEmpty ? [] : try await node.devicesWithProfiles(new)
        // Uploads may be newer than the erasures from before an upgrade, and expire anyway.
        guard try await jobs.erase(devices, withUploads: known != nil) else { return }
        try await store.noteErasures(new)
        handledCount = all.count
    }
}
