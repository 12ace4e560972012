import Claims
import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The claim that a statement belongs to, and the claim ids of its readings.
extension RedemptionPage {
    /// Tells the reader of an earlier report that it is no longer current.
    static func restatements(_ records: [RedemptionRecord]) -> HTML {
        var seen: Set<Data> = []
        let replaced = records.flatMap(\.restatements).filter { seen.insert($0.claim).inserted }
        let sentences: [HTML] = replaced.map {
            tr(
                "The report of claim {claim} was replaced on {day} ({entry}).",
                [
                    "claim": HTML.code(Digest(bytes: $0.claim)?.hex ?? ""),
                    "day": HTML.date(Timestamp($0.replacedAt)),
                    "entry": HTML.link(entry: LogIndex($0.replacedBy)),
                ])
        }
        return sentences.isEmpty ? .empty : .notice(.sentences(sentences), .waiting)
    }

    /// Empty for a redemption without a claim.
    func currentClaim(_ record: RedemptionRecord) -> HTML {
        let id: String? = record.currentClaim?.hex ?? ClaimFile.id(in: record.value.purpose)
        return id.map { HTML.code($0) } ?? .empty
    }

    /// The sheet has room for one id.
    func firstClaimID(_ record: RedemptionRecord) -> HTML {
        guard let id = record.claimIDs.first else { return .empty }
        guard record.readings.count > 1 else { return .code(id.hex) }
        return tr("{id}, and others on the web page", ["id": HTML.code(id.hex)])
    }
}
