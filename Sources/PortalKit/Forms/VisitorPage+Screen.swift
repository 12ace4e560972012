import Client
import Custody
package import Primitives
import Workflows

extension VisitorPage {
    /// The devices with open findings, of owners that the user may review. Others never see a
    /// finding, since it proves nothing.
    package func flaggedDevices() async throws -> [(device: DeviceID, owner: AccountID)] {
        guard visitor.isReviewer else { return [] }
        let all: [(device: DeviceID, owner: AccountID)] = try await store.flaggedDevices(
            for: visitor.account)
        guard !all.isEmpty else { return [] }
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            all.map(\.owner) + [visitor.account])
        guard let own = accounts[visitor.account] else { return [] }
        return all.filter { accounts[$0.owner].map(own.mayReview) == true }
    }
}
