import Ledger
import PortalCore
import Primitives
import Wire

/// News about recalls, each with a link to the recall's page.
extension LedgerNews {
    static func recalls(_ event: ProtoEvent.OneOf_Event, _ body: ProtoTransactionBody)
        -> [LedgerNews]
    {
        guard case .recallChanged(let change) = event, !change.ranges.isEmpty else { return [] }
        let amount: UInt64 = change.ranges.kilowattHours
        func toProducer(_ kind: NoticeKind) -> LedgerNews { to(change.producer, kind, amount) }
        func toHolders(_ kind: NoticeKind) -> LedgerNews {
            let ranges: [DRECRange] = change.ranges.compactMap { DRECRange($0) }
            return LedgerNews(
                kind: kind, audience: .relying(on: ranges, producer: AccountID(change.producer)))
        }
        let all: [LedgerNews] =
            switch change.step {
            case .open: [toProducer(.recallOpened), toHolders(.certificatesDoubted)]
            case .confirm: [toProducer(.replacementsOwed), toHolders(.certificatesRecalled)]
            case .appeal: [to(AccountID.initiative.rawValue, .recallAppealed, amount)]
            case .uphold: [toProducer(.recallUpheld), toHolders(.recallUpheld)]
            case .dismiss: [toProducer(.recallDismissed), toHolders(.recallDismissed)]
            // Only the holder can waive, and it knows.
            case .replace where body.recall.replacements.isEmpty: []
            case .replace:
                [
                    toProducer(.certificatesReplaced),
                    to(body.recall.holder, .certificatesReplaced, amount),
                ]
            case .unspecified, .UNRECOGNIZED: []
            }
        return all.map {
            var news: LedgerNews = $0
            news.page = .recall(LogIndex(change.recall))
            return news
        }
    }
}
