package import Ledger
package import Localization
package import Primitives

extension KeyRoles {
    /// The name of this set of permissions.
    package var phrase: Phrase {
        if contains(.admin) { return Phrase("Administrator") }
        switch self {
        case [.devices, .metering]: return Phrase("Devices and readings")
        case [.devices, .metering, .trading]: return Phrase("Devices, readings and certificates")
        default:
            let names: [(KeyRoles, Phrase)] = [
                (.devices, Phrase("Devices")), (.metering, Phrase("Readings")),
                (.trading, Phrase("Certificates")), (.attesting, Phrase("Reviews")),
            ]
            return Phrase(value: .list(names.filter { contains($0.0) }.map { .phrase($0.1) }))
        }
    }
}

extension PublicKey {
    /// Enough digits to distinguish the keys of an account.
    package var abbreviation: String { "\(hex.prefix(12))…" }
}
