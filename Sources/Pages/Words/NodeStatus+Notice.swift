import Catalogue
import Gateway
import Markup

extension NodeStatus {
    /// What a reader has to know of the node before all else; empty where nothing is wrong.
    var notice: HTML {
        if let reason = notReadyBecause {
            return "<p>\(HTML.badge("Not ready", .bad)) \(user: reason)</p>\n"
        }
        guard let warning else { return .empty }
        return """
            <p>\(HTML.badge("Attention", .waiting)) \(user: warning). What is shown here is final \
            and correct.</p>

            """
    }
}
