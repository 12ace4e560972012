import Foundation
import PortalCore
import PortalImports
import Primitives

/// Deletes the uploads, applications and other records whose retention time is over.
package struct DeleteExpired: Chore {
    package static let uploadSeconds: UInt64 = 7 * Timestamp.secondsPerDay

    let schedule: Schedule = Schedule(
        "housekeeping", step: "expiry", every: .seconds(600), waitsForNode: false)
    let jobs: JobService

    func run(at time: Timestamp) async throws {
        let store: PortalStore = jobs.context.store
        let now: UInt64 = time.rawValue
        let end: UInt64 = now - Self.uploadSeconds
        jobs.context.longRequests.forgetExpired()
        try await store.forgetJobs(before: end)
        for id in jobs.files.jobs() where try await !store.keepsFiles(ofJob: id, doneSince: end) {
            jobs.files.remove(job: id)
        }
        // A power cut can bring back the file of an upload that is recorded.
        for id in jobs.files.jobs() where try await store.job(id)?.state == .done {
            unlink(jobs.files.file(id))
        }
        try await store.forgetOldApplications(at: now)
        try await store.forgetOldNotices(at: now)
        try await store.forgetOldVendorCalls(at: now)
        try await store.forgetOldMailboxes(at: now)
        try await store.forgetOldOperations(at: now)
    }
}
