import Gateway
import LedgerSchema
import Localization
import Markup

extension NodeStatus {
    /// What a reader has to know of the node before all else; empty where nothing is wrong.
    var notice: HTML {
        if let reason = notReadyBecause {
            return .paragraph(
                .badge(tr("Not ready"), .bad), tr("What this node shows may be out of date."),
                .diagnostic(HTML(user: reason)))
        }
        guard let warning else { return .empty }
        return .paragraph(
            .badge(tr("Attention"), .waiting), .diagnostic("\(user: warning)."),
            tr("What is shown here is final and correct."))
    }
}
