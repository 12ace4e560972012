import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives

/// Readings with the two hashes that name their claims.
struct ClaimTable {
    /// Readings that a page shows.
    static let limit = RedemptionRecord.readingLimit

    let readings: [ReadWindow]
    let network: Digest
    /// The countries of the readings' devices.
    let countries: [String]

    /// Folded, since only auditors need the hashes.
    ///
    /// - Parameter json: the address of all of them.
    func html(all json: String) -> HTML {
        readings.isEmpty ? .empty : .folded(tr("Readings and their ids"), list(all: json))
    }

    func list(all json: String) -> HTML {
        let items = readings.prefix(ClaimTable.limit).map { reading -> HTML in
            let evidence = reading.evidenceHash(network: network)
            let claim = reading.claimID(network: network, evidence: evidence)
            return HTML.item(
                .sun,
                tr(
                    "{energy} by {device}, {days}",
                    [
                        "energy": Words.energy(reading.energy.rawValue),
                        "device": HTML.link(reading.device),
                        "days": Words.localDays(
                            from: reading.start, to: reading.end, in: countries),
                    ]),
                [
                    """
                    <span translate="no">claimId \(HTML.code(claim.hex))<br>\
                    evidenceHash \(HTML.code(evidence.hex))<br>methodId \(reading.methodID)</span>
                    """
                ])
        }
        let rest: HTML =
            readings.count > ClaimTable.limit
            ? .paragraph(
                tr(
                    "These are the first {shown}. <a>More as JSON</a>", ["shown": ClaimTable.limit],
                    link: json))
            : .empty
        return HTML.feed(items) + rest
    }
}
