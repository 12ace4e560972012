import Ledger
import LedgerSchema
import OffChainStore
import Primitives
import Store
import Wire

/// The search for an invoice number. Each message is read once, and stays in the store's index.
extension DocumentVault {
    private typealias Indexed = DocumentStore.IndexedMessage

    /// The author's messages with this number, and those whose contents this node lacks.
    func search(invoiceNumber hash: Digest, of author: AccountID) async throws -> (
        messages: [LogIndex], checkedBefore: UInt64
    ) {
        let first: UInt64 = try await firstUnindexedEntry(of: author)
        let unread: [Indexed] = try await gateway.registry {
            try await store.indexedMessages(of: author, numberHash: nil)
        }
        let new: [DocumentRecord] = try await gateway.read {
            try $0.messages(of: author, from: first)
        }
        let retried: [DocumentRecord] = try await gateway.items(unread.map(\.document.rawValue))
        let changes: [Indexed] =
            try await indexed(new) + indexed(retried).filter { $0.numberHash != nil }
        let found: [Indexed] = try await gateway.registry {
            try await store.index(changes, of: author)
            // In this order, since another request may read an unread message meanwhile.
            let lacking: [Indexed] = try await store.indexedMessages(of: author, numberHash: nil)
            return try await store.indexedMessages(of: author, numberHash: hash) + lacking
        }
        return (found.map(\.document), new.first.map { $0.number.rawValue + 1 } ?? max(1, first))
    }

    /// A restored chain can be older than the index, which then starts again.
    private func firstUnindexedEntry(of author: AccountID) async throws -> UInt64 {
        let latest: Indexed? = try await gateway.registry {
            try await store.latestIndexedMessage(of: author)
        }
        guard let latest else { return 0 }
        let record: DocumentRecord? = try await gateway.item(latest.document.rawValue)
        if record?.commitment == latest.commitment { return latest.document.rawValue + 1 }
        try await gateway.registry { try await store.deleteIndex(of: author) }
        return 0
    }

    private func indexed(_ records: [DocumentRecord]) async throws -> [Indexed] {
        var messages: [Indexed] = []
        for record in records {
            let fields: [String: String]? =
                record.value.isErased(at: gateway.now)
                ? [:] : try await intactFields(of: record)?.fields
            messages.append(
                Indexed(
                    document: record.number, commitment: record.commitment,
                    numberHash: fields.map { Document.hash(ofInvoiceNumber: $0["number"] ?? "") }))
        }
        return messages
    }
}
