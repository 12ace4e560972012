import Foundation
import PortalCore
import Primitives
import Wire

/// News about documents, sales and oversight. None of it comes from a document's contents.
extension LedgerNews {
    static func business(_ event: ProtoEvent.OneOf_Event) -> [LedgerNews] {
        switch event {
        case .documentCommitted(let document): return documents(document)
        case .saleChanged(let sale):
            let kinds: [ProtoSaleStatus: NoticeKind] = [
                .unpaid: .saleOpened, .paid: .salePaid, .delivered: .saleDelivered,
            ]
            return [sale.buyer, sale.seller].map {
                to($0, kinds[sale.status] ?? .saleCancelled, sale.count).linking(
                    .request, sale.request)
            }
        case .documentReviewed(let review):
            let news: Self = to(review.account, review.revoked ? .approvalRevoked : .papersApproved)
            return [news.linking(review.devices > 0 ? .evidence : .case, review.document)]
        case .suspensionChanged(let change) where change.device > 0:
            var news: Self = to(
                change.account, change.reason == .unspecified ? .deviceReinstated : .deviceSuspended
            )
            news.page = PortalURL(publicPage: "/devices/\(DeviceID(change.device))")
            return [news]
        default: return []
        }
    }

    private static func documents(_ document: ProtoDocumentCommitted) -> [LedgerNews] {
        if document.kind == .page {
            return document.withdrawn ? [to(document.author, .pageWithdrawn)] : []
        }
        let kinds: [ProtoDocumentKind: NoticeKind] = [
            .request: .requestReceived, .message: .saleMessage, .evidence: .papersReceived,
            .case: .caseMessage, .share: .shareReceived,
        ]
        guard !document.withdrawn, let kind = kinds[document.kind] else { return [] }
        return document.readers.map { to($0, kind).linking(document.kind, document.thread) }
    }

    private func linking(_ kind: ProtoDocumentKind, _ number: UInt64) -> LedgerNews {
        var news: LedgerNews = self
        news.page = .document(kind, LogIndex(number))
        return news
    }
}
