import Ledger
import LedgerSchema
import Primitives
import Store
import Wire

/// The invoice numbers of the sellers who use this node. Each message is read once after a start.
actor InvoiceNumbers {
    private struct Book {
        /// The entry from which the log is not searched yet.
        var end: UInt64 = 0
        var numbers: [Digest: LogIndex] = [:]
        /// Messages that only other members held so far.
        var unread: [DocumentRecord] = []
    }

    private var books: [AccountID: Book] = [:]
    /// One seller's first search must not hold up the others.
    private var locks: [AccountID: AsyncLock] = [:]

    func messages(numbered number: Digest, of author: AccountID, in vault: DocumentVault)
        async throws -> (messages: [LogIndex], checkedBefore: UInt64)
    {
        let lock: AsyncLock = locks[author, default: .init()]
        locks[author] = lock
        try await lock.run { try await update(author, in: vault) }
        let book: Book = books[author, default: Book()]
        return ([book.numbers[number]].compactMap(\.self) + book.unread.map(\.number), book.end)
    }

    private func update(_ author: AccountID, in vault: DocumentVault) async throws {
        let first: UInt64 = books[author]?.end ?? 0
        let new: [DocumentRecord] = try await vault.gateway.read {
            try $0.messages(of: author, from: first)
        }
        var unread: [DocumentRecord] = []
        for record in books[author, default: Book()].unread + new
        where !record.value.isErased(at: vault.gateway.now) {
            guard let document = try await vault.intactFields(of: record) else {
                unread.append(record)
                continue
            }
            guard let number = document.fields["number"] else { continue }
            books[author, default: Book()].numbers[Document.hash(ofInvoiceNumber: number)] =
                record.number
        }
        books[author, default: Book()].unread = unread
        books[author]?.end = new.first.map { $0.number.rawValue + 1 } ?? max(1, first)
    }
}
