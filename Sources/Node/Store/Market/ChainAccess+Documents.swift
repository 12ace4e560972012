package import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Look-ups of documents and threads by the index of lists.
extension ChainAccess {
    /// The complete list, newest first.
    package func documents(_ conditions: [Facet: FilterValue]) throws -> [DocumentRecord] {
        try list(ListQuery(conditions), limit: .max, at: Timestamp(0), steps: ListSteps(.max)).items
    }

    package func documents(of author: AccountID, with commitment: Digest) throws
        -> [DocumentRecord]
    {
        try documents([.documentCommitment: .number(commitment.word0)])
            .filter { $0.author == author && $0.commitment == commitment }
    }

    /// An author's messages from an entry on, newest first.
    package func messages(of author: AccountID, from first: UInt64) throws -> [DocumentRecord] {
        try items(in: [
            run(.documentAuthor, author.rawValue, descending: true),
            run(.documentKind, UInt64(ProtoDocumentKind.message.rawValue), descending: true),
            ItemRun { $0 >= first ? $0 : nil },
        ]).compactMap { try item($0, at: Timestamp(0)) }
    }

    /// The thread that a document or a sale belongs to.
    package func thread(of entry: LogIndex) throws -> ThreadRecord? {
        let sale: ProtoSaleValue? = try message(ProtoSaleValue.self, for: .sale(entry))
        let number: LogIndex = sale.map { LogIndex($0.request) } ?? entry
        guard let value = try document(number) else { return nil }
        let first: LogIndex = DocumentRecord(number: number, value: value).thread
        let all: [DocumentRecord] = try documents([.documentThread: .number(first.rawValue)])
            .reversed()
        return ThreadRecord(
            documents: all,
            sales: try all.filter { $0.value.sale > 0 }.compactMap {
                try item($0.value.sale - 1, at: Timestamp(0))
            })
    }

    /// The documents that entries from an index on have committed to or withdrawn, as they are now.
    package func documents(changedFrom first: UInt64) throws -> [DocumentRecord] {
        let entries: ItemRun = try run(.action, ActionName.commitDocument.rawValue)
        var numbers: Set<UInt64> = []
        var next: UInt64 = first
        while let entry = try entries.seek(next) {
            let events: [ProtoEvent] = try transaction(at: LogIndex(entry))?.receipt.events ?? []
            numbers.formUnion(events.map(\.documentCommitted.document))
            next = entry + 1
        }
        return try numbers.sorted().compactMap { try item($0, at: Timestamp(0)) }
    }

    /// The index after the latest entry with any of these actions; 0 if there is none.
    package func end(of actions: [ActionName]) throws -> UInt64 {
        try actions.compactMap { try run(.action, $0.rawValue, descending: true).seek(maximumRow) }
            .max().map { $0 + 1 } ?? 0
    }

    /// Differs whenever a proposal may have changed something. A suspension lapses without an
    /// entry, but then another proposal is the next to expire.
    package func proposalsVersion() throws -> [UInt64] {
        [
            try end(of: [.approveAuthorityChange, .withdrawAuthorityChange, .takeOver]),
            try openProposals(limit: 1).first?.number.rawValue ?? .max,
        ]
    }

    /// The index after the latest entry in an account's history; 0 if there is none.
    package func endOfHistory(of account: AccountID) throws -> UInt64 {
        try run(.accountEntryBefore, of: account.rawValue).seek(maximumRow).map { $0 + 1 } ?? 0
    }
}
