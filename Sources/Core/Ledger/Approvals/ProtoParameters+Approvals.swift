package import Primitives
package import Wire

extension ProtoParameters {
    /// The time that a running network gives its devices to be approved.
    package static let approvalNoticeSeconds: UInt64 = 180 * Timestamp.secondsPerDay

    /// The same with approvals and their allowances. Settings that are already chosen stay.
    package func requiringApprovals(from start: Timestamp) -> ProtoParameters {
        var parameters: ProtoParameters = self
        if approvalsFrom == 0 {
            parameters.approvalsFrom = Swift.max(1, start.rawValue)
            parameters.accountAllowanceWh = 1_000_000
            parameters.sponsorAllowanceWh = 100_000_000
        }
        if reviewerWatts == 0 { parameters.reviewerWatts = 10_000_000 }
        return parameters
    }

    /// Whether energy beyond the allowances waits for an approval (L48).
    package func requiresApprovals(at time: Timestamp) -> Bool {
        approvalsFrom > 0 && approvalsFrom <= time.rawValue
    }
}
