package import Client
package import PortalCore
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

    /// The screen's reports, for those of the devices whose owners the user may review.
    package func screenReports(of devices: [V1.Device]) async throws -> [DeviceID: ScreenReport] {
        guard visitor.isReviewer else { return [:] }
        let reports: [DeviceID: ScreenReport] = try await store.screenReports(
            of: devices.map(\.id), for: visitor.account)
        guard !reports.isEmpty else { return [:] }
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            devices.map(\.owner) + [visitor.account])
        guard let own = accounts[visitor.account] else { return [:] }
        let allowed: Set<DeviceID> = Set(
            devices.filter { accounts[$0.owner].map(own.mayReview) == true }.map(\.id))
        return reports.filter { allowed.contains($0.key) }
    }
}
