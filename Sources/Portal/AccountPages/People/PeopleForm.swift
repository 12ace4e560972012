import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// A request from one of the forms under People.
enum PeopleForm: Equatable {
    case invite(name: String, KeyRoles)
    /// Nil days for a token that does not expire.
    case createToken(name: String, KeyRoles, days: UInt64?)
    /// No roles end the delegation.
    case delegate(KeyRoles)
    /// Adds to the roles that the delegate has now.
    case extendAccess(KeyRoles)
    case endAccess(PublicKey, AccessEnding.Choices)
    case requireCodes(Bool)
    case invalid(field: String, Phrase)

    private static let nameLimit = 100
    private static let unchanged: String = "same"

    init(_ values: FormValues) {
        if let key = PublicKey(hex: values["remove"]) {
            self = .endAccess(key, AccessEnding.Choices(values))
        } else if let choice = values.filled("codes") {
            self = .requireCodes(choice == "required")
        } else if values["do"] == "program" {
            let name = values["program"].limited(to: PeopleForm.nameLimit)
            let roles = RoleChoice.forTokens.roles(chosen: values["lent"]) ?? .metering
            let days: UInt64? = values["days"] == "0" ? nil : values["days"] == "365" ? 365 : 90
            self =
                name.isEmpty
                ? .invalid(field: "program", Phrase("Enter a name."))
                : .createToken(name: name, roles, days: days)
        } else if values.filled("delegate") != nil {
            let roles: KeyRoles = RoleChoice.forDelegates.roles(chosen: values["lent"]) ?? []
            let keepsRoles: Bool = values["do"] == "extend" || values["lent"] == Self.unchanged
            self = keepsRoles ? .extendAccess(roles) : .delegate(roles)
        } else if !(1...PeopleForm.nameLimit).contains(values["name"].unicodeScalars.count) {
            self = .invalid(
                field: "name",
                Phrase("Enter a name of up to {limit} characters.", ["limit": PeopleForm.nameLimit])
            )
        } else if let roles = RoleChoice.forPeople.roles(chosen: values["role"]) {
            self = .invite(name: values["name"], roles)
        } else {
            self = .invalid(field: "role", Phrase("Choose one of the options."))
        }
    }

    static var invitationFields: [HTML.FormField] {
        [.init("name", tr("Name")), RoleChoice.forPeople.field("role")]
    }

    static var delegateFields: [HTML.FormField] {
        [.account("delegate"), RoleChoice.forDelegates.field("lent")]
    }

    /// The present roles come first, since they may be none of the usual choices.
    static func accessField(present: KeyRoles) -> HTML.FormField {
        let others: [RoleChoice] = RoleChoice.forDelegates.filter { $0.roles != present }
        let options: [(String, Phrase)] =
            [(unchanged, present.phrase)] + others.map { ($0.rawValue, $0.phrase) }
        return .init(
            "lent", tr("Roles"), .choice(options.map { ($0, $1.localized) }),
            hint: tr("The account loses any role that your choice leaves out."))
    }

    static var tokenFields: [HTML.FormField] {
        let lifetimes = [
            ("365", Phrase("In a year")), ("90", Phrase("In 90 days")), ("0", Phrase("Never")),
        ]
        return [
            .init(
                "program", tr("Name"),
                hint: tr("The system that will use it, such as your monitoring.")),
            RoleChoice.forTokens.field("lent"),
            .init("days", tr("Expires"), .choice(lifetimes.map { ($0, $1.localized) })),
        ]
    }
}
