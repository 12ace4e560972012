package import Client
package import LedgerSchema
import Localization
import PortalCore
package import Primitives
import Workflows

extension FormValues {
    /// A number in units of 10^−places; nil if the field has none.
    func number(_ name: String, places: Int = 0) -> UInt64? {
        try? LocalNumber.parse(self[name], places: places)
    }

    /// The same; nil comes with a problem that says why.
    package func number(_ name: String, places: Int = 0, _ problems: inout [String: String])
        -> UInt64?
    {
        do {
            return try LocalNumber.parse(self[name], places: places)
        } catch {
            problems[name] = error.phrase.localized
            return nil
        }
    }

    /// The account that a field names; nil, and a problem, where that is not clear.
    package func account(
        _ name: String, _ client: NodeClient, _ problems: inout [String: String]
    ) async throws -> AccountID? {
        do {
            return try await client.account(called: self[name])
        } catch let unclear as UnclearName {
            problems[name] = unclear.description
            return nil
        }
    }

    /// The country that a field names; nil, and a problem, where it names none.
    package func country(_ name: String, _ problems: inout [String: String]) -> Country? {
        let country = Country.named(self[name])
        if country == nil { problems[name] = Phrase("No country has this code or name.").localized }
        return country
    }

    /// The values of a group of check boxes, separated by commas.
    package func list(_ name: String) -> String? {
        all(name).isEmpty ? nil : all(name).joined(separator: ",")
    }

    /// Nil if the field was not sent. Several values are joined by semicolons.
    package func text(of field: RequestField) -> String? {
        let sent: [String] = all(field.rawValue)
        return switch field.control {
        case .paragraphs, .flag: sent.first
        case .line, .day, .choice:
            sent.isEmpty ? nil : sent.map(\.singleLine).joined(separator: ";")
        }
    }

    package func checkLengths(_ limits: [String: Int], _ problems: inout [String: String]) {
        for (name, limit) in limits where exact(name).unicodeScalars.count > limit {
            problems[name] = Phrase("Enter at most {limit} characters.", ["limit": limit]).localized
        }
    }
}
