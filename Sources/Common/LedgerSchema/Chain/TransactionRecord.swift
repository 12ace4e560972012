package import Ledger
import Localization
package import Primitives
package import Wire

/// A final transaction.
package struct TransactionRecord: Sendable {
    package let id: Digest
    package let index: LogIndex
    package let height: Height
    /// With its reference to an earlier step resolved, so not always as it was signed.
    package let body: ProtoTransactionBody
    package let receipt: ProtoReceipt

    package init(
        id: Digest, index: LogIndex, height: Height, body: ProtoTransactionBody,
        receipt: ProtoReceipt
    ) {
        self.id = id
        self.index = index
        self.height = height
        self.body = body
        self.receipt = receipt
    }
}

extension TransactionRecord {
    package init(_ applied: AppliedTransaction, height: Height) {
        self.init(
            id: applied.transaction.id, index: applied.index, height: height,
            body: applied.transaction.body, receipt: applied.receipt)
    }
}

extension TransactionRecord: NumberedItem {
    package static let fields = Fields<TransactionRecord>("FinalTransaction") {
        Field("id", "Id", .transaction) { $0.id }
        Field("entry", "Entry", .entry) { $0.index.rawValue }
        Field("block", "Block", .block) { $0.height.rawValue }
        Field("time", "Time", .time) { $0.receipt.time }
        Field("account", "Account", .account) { $0.body.account }
        Field("channel", "Submitted with", .choice) { $0.body.channel }
        Field("notAfter", "Valid until", .time) { $0.body.notAfter }
        Field("signers", "Signed by", .list(.record(signer))) { $0.body.signers }
        Field("readsRoot", "Root of the readings", .hashOrNone) { $0.body.readsRoot }
        Field("readsCount", "Readings", .small) { $0.body.readsCount }
        stepFields.of { $0 }
    }

    private static let signer = Fields<ProtoSigner> {
        Field("publicKey", "Key", .hash) { $0.publicKey }
        Field("nonce", "Nonce", .number) { $0.nonce }
    }

    package static let list = ListDescription<TransactionRecord>(
        "transactions", Phrase("Transactions"), verb: "transaction list",
        count: { Phrase("{count} transaction", plural: "{count} transactions", count: $0) },
        isHistory: true,
        filters: [
            Filter(
                .action, "action", "Action", .choice(ActionName.allCases.map { Choice($0) }),
                about: "Only transactions with this action."
            ) {
                [$0.body.action.map { .number(ActionName($0).rawValue) }]
            },
            // To whose history it belongs: the store knows.
            Filter(.transactionAccount, "account", "Account", .account) {
                [.number($0.body.account)]
            },
        ]
    )

    package static let numbers = ItemNumbers.entries
    package var position: UInt64 { index.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> TransactionRecord? {
        try records.transaction(at: LogIndex(number))
    }
}
