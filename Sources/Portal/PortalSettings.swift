package import Primitives

/// The operator's settings that pages depend on.
package struct PortalSettings: Sendable {
    /// Where browsers reach the portal: `https://portal.example`.
    let address: String
    /// The account that decides about applications; nil if nobody may apply.
    let sponsor: AccountID?
    /// How users reach the operator.
    let contact: String?

    package init(address: String, sponsor: AccountID?, contact: String?) {
        self.address = address
        self.sponsor = sponsor
        self.contact = contact
    }
}
