import Foundation
package import Localization
package import Primitives

/// A name or number that does not identify exactly one account.
package struct UnclearName: Error, CustomStringConvertible {
    package let phrase: Phrase

    package var description: String { phrase.description }
}

extension NodeClient {
    /// The account with this number, or the only account that matches this name.
    ///
    /// - Throws: ``UnclearName``
    package func account(called text: String) async throws -> AccountID {
        if let id = AccountID(argument: text.uppercased()) {
            guard try await find(.account(id)) != nil else {
                throw UnclearName(phrase: Phrase("There is no account {id}.", ["id": "\(id)"]))
            }
            return id
        }
        guard text.contains(where: \.isLetter) else {
            throw UnclearName(phrase: Phrase("A number such as A17, or a name."))
        }
        let found = try await get(.names(matching: text)).accounts
        let exact = found.filter { $0.name.caseInsensitiveCompare(text) == .orderedSame }
        let best = found.count == 1 ? found : exact
        if best.count == 1 { return best[0].id }
        guard !found.isEmpty else {
            throw UnclearName(phrase: Phrase("No account has this name. Check the spelling."))
        }
        let names = found.prefix(5).map {
            Phrase(
                "{name}, {country} ({id})",
                ["name": PhraseValue.user($0.name), "country": $0.country, "id": "\($0.id)"]
            ).phraseValue
        }
        throw UnclearName(
            phrase: Phrase(
                "Several accounts match: {accounts}. Write the number.",
                ["accounts": PhraseValue.list(names)]))
    }
}
