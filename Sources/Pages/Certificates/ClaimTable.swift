import Catalogue
import Ledger
import Markup
import Primitives

/// Readings with the two hashes that name their claims.
struct ClaimTable {
    /// Readings that a page shows.
    static let limit = 20

    let readings: [ReadWindow]
    let network: Digest

    /// - Parameter json: the address of all of them.
    func html(all json: String) -> HTML {
        let items = readings.prefix(ClaimTable.limit).map { reading -> HTML in
            let evidence = reading.evidenceHash(network: network)
            let claim = reading.claimID(network: network, evidence: evidence)
            return HTML.item(
                .sun,
                """
                \(Words.energy(reading.energy.rawValue)) by \(HTML.link(reading.device)), \
                \(Words.days(from: reading.start, to: reading.end))
                """,
                [
                    """
                    claimId \(HTML.code(claim.hex))<br>evidenceHash \(HTML.code(evidence.hex))<br>\
                    methodId \(reading.methodID)
                    """
                ])
        }
        guard !items.isEmpty else { return .empty }
        let rest: HTML =
            readings.count > ClaimTable.limit
            ? "<p>These are the first \(ClaimTable.limit). \(HTML.link(json, "More as JSON"))</p>\n"
            : .empty
        return HTML.section("Readings and their claim ids", HTML.feed(items) + rest)
    }
}
