import Gateway
import Ledger
import Primitives
import Wire

extension WeakSetting {
    var problem: String {
        switch self {
        case .noNotice: "changes need no delay"
        case .shortNotice: "changes need less than a week's notice"
        case .noApprovals: "energy needs no approval"
        case .lateApprovals: "energy needs no approval for over a year"
        case .largeAllowances: "large allowances let energy avoid approval"
        case .unlimitedReviewers: "a reviewer may approve any capacity"
        case .longHistory: "history may be years old"
        }
    }

    /// The options of `drec parameters set` that end it.
    func options(at time: Timestamp) -> String {
        let usual: ProtoParameters = ProtoParameters().requiringApprovals(from: time)
        switch self {
        case .noNotice, .shortNotice, .noApprovals, .unlimitedReviewers, .longHistory:
            return "--production"
        case .lateApprovals:
            return "--approvals-from \(time.rawValue + ProtoParameters.approvalNoticeSeconds)"
        case .largeAllowances:
            return "--account-allowance-wh \(usual.accountAllowanceWh) "
                + "--sponsor-allowance-wh \(usual.sponsorAllowanceWh)"
        }
    }
}
