import Localization
package import Markup
import PortalCore

/// Shows a new invitation's link, which the portal cannot show again.
package struct InvitationView {
    package let name: String
    package let code: String
    /// The portal's URL.
    package let address: String
    /// The transaction that adds the key, if it is not final yet.
    package var pending: String?

    package init(name: String, code: String, address: String, pending: String? = nil) {
        self.name = name
        self.code = code
        self.address = address
        self.pending = pending
    }

    package var notice: HTML {
        let path: PortalURL = .join.with("code", code)
        let lead = tr(
            "Give {name} this link. It works once, within a week, and is shown only now:",
            ["name": HTML(user: name)])
        return .secret(
            .paragraph(lead) + .paragraph(.link(path, .code(address + path.text))), pending: pending
        )
    }
}

extension HTML {
    /// A notice with a secret that works once its transaction is final.
    package static func secret(_ body: HTML, pending transaction: String?) -> HTML {
        let warning = transaction.map {
            paragraph(
                tr(
                    """
                    <b>It does not work yet:</b> the network has not confirmed it so far. See \
                    <a>its status</a>.
                    """,
                    link: .pendingTransaction($0)))
        }
        return "<div class=\"notice\" role=\"status\">\(body)\(warning ?? .empty)</div>\n"
    }
}
