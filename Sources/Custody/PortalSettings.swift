package import Primitives

/// The operator's settings that pages depend on.
package struct PortalSettings: Sendable {
    /// Where browsers reach the portal: `https://portal.example`.
    package let address: String
    /// The account that decides about applications; nil if nobody may apply.
    package let sponsor: AccountID?
    /// How users reach the operator.
    package let contact: String?

    package init(address: String, sponsor: AccountID?, contact: String?) {
        self.address = address
        self.sponsor = sponsor
        self.contact = contact
    }
}
