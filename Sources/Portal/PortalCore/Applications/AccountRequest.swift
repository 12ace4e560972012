import Client
import Ledger
import LedgerSchema
package import Localization
package import Primitives
package import Wire
import Workflows

/// The description of an account that is to be registered.
package struct AccountRequest: Equatable, Sendable {
    package let kind: ProtoAccountKind
    /// Empty for an individual.
    package let legalName: String
    package let country: CountryCode

    package init(kind: ProtoAccountKind, legalName: String, country: CountryCode) {
        self.kind = kind
        self.legalName = legalName
        self.country = country
    }
}

extension AccountRequest {
    private static let kinds: [ProtoAccountKind] = [
        .developer, .buyer, .aggregator, .onSiteGenerator, .auditor,
    ]

    /// Reads the fields of a form or a token's request. Nil if there are problems.
    package init?(parsing text: (String) -> String, _ problems: inout [String: Phrase]) {
        let country: Country? = Country.named(text("country"))
        if country == nil { problems["country"] = Phrase("No country has this code or name.") }
        let kind: ProtoAccountKind? = Self.kinds.first { $0.urlText == text("kind") }
        if kind == nil { problems["kind"] = Phrase("Choose one of the options.") }
        let name: String = text("legalName")
        if !name.isEmpty {
            problems["legalName"] = LedgerText.problem(name, limit: LedgerLimits.nameBytes)
        } else if kind == .aggregator || kind == .auditor {
            problems["legalName"] = Phrase(
                "Only companies and organisations can have this type of account.")
        }
        guard problems.isEmpty, let country, let kind else { return nil }
        self.init(kind: kind, legalName: name, country: country.code)
    }
}
