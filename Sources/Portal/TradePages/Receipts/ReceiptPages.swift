import Client
import Localization
import PortalCore
import PortalKit
import Primitives

/// Looks up the outcome of a signature.
struct ReceiptPages: VisitorPage {
    let visit: Visit

    /// - Parameter transactions: their number, if the entry is the first of several.
    func receipt(_ id: String, wasRepeated: Bool, transactions: String) async throws -> PortalAnswer
    {
        guard let index = UInt64(decimal: id),
            let entry = try await client.find(.entry(LogIndex(index)))
        else { return .page(ReceiptView.unknownEntry.page) }
        if let count = UInt64(decimal: transactions), count > 1 {
            return .page(ReceiptView.several(transactions: count).page)
        }
        let names = try await client.names(of: EntrySentence.accounts(in: entry))
        let isRedemption = if case .redeem = entry.action { true } else { false }
        let view = ReceiptView.final(
            entry.entry, summary: EntrySentence(entry, for: visitor.account, names: names).phrase,
            isRedemption: isRedemption, wasRepeated: wasRepeated)
        return .page(view.page)
    }

    /// A transaction that was not final in time.
    func sent(_ id: String) async throws -> PortalAnswer {
        guard let id = Digest(hex: id) else { return .redirect(.overview) }
        switch try await context.outbox.sequel(of: id) {
        case .unfinished: return .page(ReceiptView.pending.page)
        case .finished(let entry): return .redirect(.receipt(entry))
        case nil: break
        }
        switch try await client.find(.transaction(id)) {
        case nil: return .page(ReceiptView.unknownTransaction.page)
        case .pending: return .page(ReceiptView.pending.page)
        case .refused(let transaction):
            return .page(
                ReceiptView.refused(transaction.problem?.reason.phrase ?? Phrase(sentences: []))
                    .page)
        case .final(let transaction): return .redirect(.receipt(transaction.entry))
        }
    }
}
