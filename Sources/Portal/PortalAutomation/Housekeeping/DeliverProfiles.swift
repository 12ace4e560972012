import Client
import PortalCore
import PortalImports
import Primitives

/// Hands the node the profiles that an interrupted registration has left behind.
struct DeliverProfiles: Routine {
    let schedule: Schedule = Schedule(
        "housekeeping", step: "profiles", every: .seconds(600), atOnce: 4)
    let jobs: JobService

    func due(at now: Timestamp) -> [AccountID] { jobs.files.accountsWithProfiles().sorted() }

    func run(_ account: AccountID, at now: Timestamp) async throws {
        try await KeptProfiles.deliverEarlier(jobs.context.signer(account))
    }
}
