import Ledger
import Localization
import Markup

extension [RoleChoice] {
    func field(_ name: String) -> HTML.FormField {
        .init(name, tr("Permissions"), .choice(map { ($0.rawValue, $0.phrase.localized) }))
    }

    /// Nil for a value that the form does not offer.
    func roles(chosen value: String) -> KeyRoles? { first { $0.rawValue == value }?.roles }
}
