package import Ledger
import Localization
package import Markup
import PortalCore

extension [RoleChoice] {
    package func field(_ name: String) -> HTML.FormField {
        .init(name, tr("Roles"), .choice(map { ($0.rawValue, $0.phrase.localized) }))
    }

    /// Nil for a value that the form does not offer.
    package func roles(chosen value: String) -> KeyRoles? { first { $0.rawValue == value }?.roles }
}
