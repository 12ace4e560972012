import Client
package import FormData
import Ledger
import LedgerSchema
import Localization
package import Markup
package import PortalCore
import Primitives
import Wire
import Workflows

/// The fields that describe a new account, for an applicant or for a sponsor.
package enum AccountForm {
    private static let kinds: [(kind: ProtoAccountKind, own: Phrase, other: Phrase)] = [
        (.developer, Phrase("I have solar devices"), Phrase("Has solar devices")),
        (.buyer, Phrase("I buy or redeem certificates"), Phrase("Buys or redeems certificates")),
        (
            .aggregator, Phrase("I manage the devices of clients"),
            Phrase("Manages the devices of clients")
        ),
        (
            .onSiteGenerator, Phrase("I use my own solar energy"),
            Phrase("Uses its own solar energy")
        ),
        (.auditor, Phrase("I audit readings"), Phrase("Audits readings")),
    ]

    /// - Parameter isOwn: whether users describe themselves.
    package static func fields(
        _ values: FormValues, _ problems: [String: String], isOwn: Bool = true
    )
        -> HTML
    {
        let choices = kinds.map { ($0.kind.urlText, (isOwn ? $0.own : $0.other).localized) }
        let fields: [HTML.FormField] = [
            .init("kind", tr("Type of account"), .choice(choices)),
            .init(
                "legalName", tr("Company or organisation"),
                hint: tr(
                    "Its legal name, which becomes public. Leave it empty for a private person."),
                isRequired: false, completion: "organization"),
            .init(
                "country", tr("Country"), hint: tr("Its code or name."),
                completion: "country-name"),
        ]
        return values.html(fields, problems)
    }

    /// Nil if there are problems, including earlier ones.
    package static func request(
        _ values: FormValues, _ problems: inout [String: String]
    ) -> AccountRequest? {
        var found: [String: Phrase] = [:]
        let request: AccountRequest? = AccountRequest(parsing: { values[$0] }, &found)
        for (name, problem) in found { problems[name] = problem.localized }
        return problems.isEmpty ? request : nil
    }
}
