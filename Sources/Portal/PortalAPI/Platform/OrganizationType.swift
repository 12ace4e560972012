import Client
import Intake
import Ledger
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// The platform's kinds of organization.
enum OrganizationType: String, CaseIterable, Sendable {
    case developer = "Developer"
    case buyer = "Buyer"
    case apiUser = "ApiUser"

    init(_ kind: ProtoAccountKind) {
        self = kind.maySponsor ? .apiUser : kind.mayOwnDevices ? .developer : .buyer
    }

    init(_ fields: PlatformFields) throws(RowProblem) {
        let text: String = try fields.text("organizationType").lowercased()
        // Later revisions of the platform have these names.
        let renamed: [String: Self] = ["marketintermediary": .apiUser, "siteoperator": .developer]
        guard
            let type = renamed[text]
                ?? Self.allCases.first(where: { $0.rawValue.lowercased() == text })
        else {
            throw fields.problem("organizationType", "must be Developer, Buyer or ApiUser")
        }
        self = type
    }

    var kind: ProtoAccountKind {
        switch self {
        case .developer: .developer
        case .buyer: .buyer
        case .apiUser: .aggregator
        }
    }

    /// The least that a sponsor's scripts need. It cannot sell a developer's D-RECs.
    var lentRoles: KeyRoles { self == .buyer ? .trading : [.devices, .metering] }
}

extension AccountRequest {
    /// - Parameter home: the country if the fields have none.
    init(_ fields: PlatformFields, nameField: String, home: CountryCode) throws(RowProblem) {
        let name: String = try fields.text(nameField).singleLine
        if let problem = LedgerText.problem(name, limit: LedgerLimits.nameBytes) {
            throw fields.problem(nameField, problem.description)
        }
        self.init(
            kind: try OrganizationType(fields).kind, legalName: name,
            country: fields["country"] == nil ? home : try fields.country("country"))
    }

    func hasName(of account: V1.Account) -> Bool {
        account.legalName?.lowercased() == legalName.lowercased()
    }
}
