import Foundation
package import Localization
package import Primitives

/// A legal name without the differences that a reader overlooks: case, accents, punctuation,
/// spacing and the legal form.
package struct CompanyName: Equatable, Sendable {
    private static let legalForms: Set<Substring> = Set(
        """
        ab ag aps as bhd bv cia co company corp corporation cv de ev gmbh inc incorporated kg kk \
        lda limitada limited llc llp lp ltd ltda mbh nv oy plc private pte pty pvt sa sarl sas sdn \
        se sl spa srl tbk ug
        """.split(separator: " "))

    private let letters: String

    /// Nil for a name without letters or digits, such as an individual's empty one.
    package init?(_ name: String) {
        let folded: String = name.decomposedStringWithCompatibilityMapping
            .folding(options: [.caseInsensitive, .diacriticInsensitive], locale: nil)
        // Dots go first, so that "S.A." is one word.
        let visible: String.UnicodeScalarView = .init(
            folded.unicodeScalars.filter { $0 != "." && $0.properties.generalCategory != .format })
        var words: [Substring] = String(visible).split { !$0.isLetter && !$0.isNumber }
            .filter { $0 != "and" && $0 != "the" }
        while words.count > 1, let last = words.last, Self.legalForms.contains(last) {
            words.removeLast()
        }
        guard !words.isEmpty else { return nil }
        letters = words.joined()
    }
}

extension NodeClient {
    /// A sentence for each account with the same company name.
    ///
    /// - Parameter key: an applicant's, whom an interrupted admission may have registered.
    package func namesakes(of name: String, except key: PublicKey? = nil) async throws -> [Phrase] {
        guard let own = CompanyName(name) else { return [] }
        return try await all(.accounts())
            .filter { CompanyName($0.legalName ?? "") == own && key.map($0.keys.contains) != true }
            .map {
                Phrase(
                    "The account {id} is called {name}.",
                    ["id": "\($0.id)", "name": PhraseValue.user($0.name)])
            }
    }
}
