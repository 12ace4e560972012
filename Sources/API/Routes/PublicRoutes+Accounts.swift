import Catalogue
import Gateway
import Hummingbird
import Ledger
import Primitives

extension PublicRoutes {
    /// Accounts, what belongs to them, and keys.
    func addAccounts(to table: inout RouteTable) {
        list(AccountRecord.self, in: &table)
        read("/v1/accounts/{id}", in: &table) { asked in
            Answer(CanonicalJSON(try await account(asked)), .head)
        }
        list(
            DeviceRecord.self, at: "/v1/accounts/{id}/devices", without: [.deviceOwner], in: &table
        ) { asked in
            let owner = FilterValue.number(try await account(asked).id.rawValue)
            return devices(try asked.query(DeviceRecord.self, in: [.deviceOwner: owner]))
        }
        list(
            LotRecord.self, at: "/v1/accounts/{id}/lots", without: [.lotOwner], in: &table
        ) { asked in
            let owner = FilterValue.number(try await account(asked).id.rawValue)
            return source(try asked.query(LotRecord.self, in: [.lotOwner: owner]))
        }
        list("/v1/accounts/{id}/delegations", of: "Delegation", in: &table) { asked in
            let id = try await account(asked).id
            return delegations(of: id)
        }
        list(
            TransactionRecord.self, at: "/v1/accounts/{id}/transactions",
            without: [.transactionAccount], in: &table
        ) { asked in
            let account = FilterValue.number(try await account(asked).id.rawValue)
            return transactions(
                try asked.query(TransactionRecord.self, in: [.transactionAccount: account]))
        }
        read("/v1/keys/{id}", in: &table) { asked in
            let key = try asked.identified(IDText.hash) { PublicKey(hex: $0) }
            guard let record = try await gateway.key(key) else {
                throw Problem.unknown("key", key.hex)
            }
            return Answer(CanonicalJSON(record), .head)
        }
    }

    /// The account that the path names.
    func account(_ asked: RequestParameters) async throws -> AccountRecord {
        let id = try asked.identified(IDText.account, IDText.account(_:))
        guard let record = try await gateway.account(id) else {
            throw Problem.unknown("account", id.description)
        }
        return record
    }
}
