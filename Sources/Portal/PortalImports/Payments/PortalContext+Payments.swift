import Client
import Foundation
import GRDB
import Intake
import Ledger
import PortalCore
import Primitives

extension PortalContext {
    /// Stores an upload's payments with its key. Its job ends only afterwards, so a kill loses
    /// none.
    func keep(_ payers: [PaymentImport.Payer], of sender: AccountID, key: SigningKey) async throws {
        let now: Timestamp = clock.now
        // An account without room for an upload key signs with an admin key, which is never stored.
        let isAdmin: Bool = try await client.get(.key(key.publicKey)).roles.contains(.admin)
        let conflict: SQL = isAdmin ? "IGNORE" : "REPLACE"
        for owner in Set(payers.map(\.device.owner)) {
            let seed: Data = .init(isAdmin ? [] : keys.seal(key, at: RecordPayments.place(owner)))
            try await store.write(
                "INSERT OR \(conflict) INTO payment_sender VALUES (\(owner), \(sender), \(seed), 0)"
            )
        }
        for batch in payers.batched(upTo: LedgerLimits.readsPerTransaction) {
            try await store.queue.write { db in
                var books: [DeviceID: PaymentBook] = try PaymentBook.load(
                    batch.map(\.device.id), db)
                var rows: [StatementArguments] = []
                for payer in batch {
                    var book: PaymentBook = books[payer.device.id, default: .init()]
                    book.history.add(payer.payments)
                    book.handled.formUnion(payer.handled)
                    book.handled.subtract(payer.reopened)
                    book.history.unpaid = payer.unpaid
                    rows.append(
                        book.row(for: payer.device, addsUp: payer.addsUp, at: now, retry: now))
                    books[payer.device.id] = book
                }
                try PaymentBook.save(rows, db)
            }
        }
    }
}
