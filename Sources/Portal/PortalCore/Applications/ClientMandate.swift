package import Ledger
package import Localization

/// The rights that a new client grants its sponsor. The raw values are those of requests.
package enum ClientMandate: String, CaseIterable {
    case site, all
    case independent = "none"

    package var roles: KeyRoles {
        switch self {
        case .site: [.devices, .metering]
        case .all: [.devices, .metering, .trading]
        case .independent: []
        }
    }

    package var phrase: Phrase {
        switch self {
        case .site: Phrase("Devices and readings")
        case .all: Phrase("Devices, readings and certificates")
        case .independent: Phrase("Nothing: the client manages its own account")
        }
    }
}
