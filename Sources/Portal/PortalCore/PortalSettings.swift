package import Primitives

/// The operator's settings that pages depend on.
package struct PortalSettings: Sendable {
    /// Where browsers reach the portal: `https://portal.example`.
    package let address: String
    /// The account that decides about applications; nil if nobody may apply.
    package let sponsor: AccountID?
    /// How users reach the operator.
    package let contact: String?

    /// Whether browsers reach the portal by HTTPS.
    package var isSecure: Bool { address.hasPrefix("https:") }

    /// Browsers accept a `__Host-` cookie only over HTTPS, and only for this host.
    package static func sessionCookie(isSecure: Bool) -> String {
        isSecure ? "__Host-drec" : "drec"
    }

    package init(address: String, sponsor: AccountID?, contact: String?) {
        self.address = address
        self.sponsor = sponsor
        self.contact = contact
    }
}
