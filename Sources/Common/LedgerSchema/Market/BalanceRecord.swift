import Ledger
import Localization
package import Primitives
import Wire

/// What an account has in units of account.
package struct BalanceRecord: Sendable {
    package let id: AccountID
    package let micro: UInt64

    package init(id: AccountID, micro: UInt64) {
        self.id = id
        self.micro = micro
    }
}

extension BalanceRecord: NumberedItem {
    package static let fields = Fields<BalanceRecord>("Balance") {
        Field("account", "Account", .account) { $0.id.rawValue }
        Field("amount", "Units of account", .units) { $0.micro }
    }

    package static let list = ListDescription<BalanceRecord>(
        "balances", Phrase("Balances"), verb: "account list",
        count: { Phrase("{count} account", plural: "{count} accounts", count: $0) }, filters: []
    )

    package static let numbers = ItemNumbers.leaves(.balance)
    package var position: UInt64 { id.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> BalanceRecord? {
        let id = AccountID(number)
        return try records.message(ProtoBalanceValue.self, for: .balance(id)).map {
            BalanceRecord(id: id, micro: $0.micro)
        }
    }
}
