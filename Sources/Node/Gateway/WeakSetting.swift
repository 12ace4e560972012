import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// A way in which a network's parameters are weaker than those of a new production network.
package enum WeakSetting: CaseIterable, Sendable {
    case noNotice
    case shortNotice
    case noApprovals
    case lateApprovals
    case largeAllowances
    case unlimitedReviewers
    case longHistory

    /// A network that switches to production gives its devices half a year to be approved.
    private static let longestWaitForApprovals: UInt64 = 366 * Timestamp.secondsPerDay

    package static func all(in parameters: ProtoParameters, at time: Timestamp) -> [WeakSetting] {
        allCases.filter { $0.applies(to: parameters, at: time) }
    }

    /// Whether nobody can rely on the certificates of a network that has it.
    package var makesTrial: Bool { [.noNotice, .noApprovals, .lateApprovals].contains(self) }

    private func applies(to parameters: ProtoParameters, at time: Timestamp) -> Bool {
        let usual: ProtoParameters = ProtoParameters().requiringApprovals(from: time)
        let hasApprovals: Bool = parameters.approvalsFrom > 0
        switch self {
        case .noNotice: return parameters.minimumDelaySeconds == 0
        case .shortNotice:
            return (1..<ProtoParameters.productionNoticeSeconds)
                .contains(parameters.minimumDelaySeconds)
        case .noApprovals: return !hasApprovals
        case .lateApprovals:
            return parameters.approvalsFrom > time.rawValue + Self.longestWaitForApprovals
        case .largeAllowances:
            return hasApprovals
                && (parameters.accountAllowanceWh > usual.accountAllowanceWh
                    || parameters.sponsorAllowanceWh > usual.sponsorAllowanceWh)
        case .unlimitedReviewers: return hasApprovals && parameters.reviewerWatts == 0
        case .longHistory:
            return parameters.historyLimitSeconds > ProtoParameters.productionHistorySeconds
        }
    }
}

extension LedgerGateway {
    /// Whether the parameters in force make this a trial network.
    package func isTrial() async throws -> Bool {
        var before: Timestamp?
        // Pending changes come first.
        while let record = try await parameters(before: before, limit: 1).first,
            record.effective != before
        {
            guard record.status != .inForce else {
                let time: Timestamp = Timestamp(try await status().headTimeMilliseconds / 1_000)
                return WeakSetting.all(in: record.value, at: time).contains(where: \.makesTrial)
            }
            before = record.effective
        }
        return false
    }
}
