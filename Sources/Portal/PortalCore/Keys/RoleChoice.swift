package import Ledger
package import Localization

/// A set of permissions that a form offers. The raw values are the form's.
package enum RoleChoice: String {
    case site, metering, trading, most, clients, all

    package static let forPeople: [RoleChoice] = [.site, .metering, .trading, .all]
    package static let forTokens: [RoleChoice] = [
        .site, .metering, .trading, .most, .clients, .all,
    ]
    package static let forDelegates: [RoleChoice] = [.site, .trading, .most]

    package var roles: KeyRoles {
        switch self {
        case .site: [.devices, .metering]
        case .metering: .metering
        case .trading: .trading
        case .most: [.devices, .metering, .trading]
        // The ledger wants an admin key of a sponsor. No other token has exactly these roles.
        case .clients: [.admin, .devices, .metering, .trading]
        case .all: .all
        }
    }

    package var phrase: Phrase {
        switch self {
        case .trading: Phrase("Certificates: transfer, sell and redeem")
        case .clients: Phrase("Register clients, and devices, readings and certificates")
        case .all: Phrase("Administrator: everything")
        case .site, .metering, .most: roles.phrase
        }
    }
}
