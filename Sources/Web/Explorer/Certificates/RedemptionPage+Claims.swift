import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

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
}
