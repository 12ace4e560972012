import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Accounts, what belongs to them, and keys.
    func addAccounts(to table: inout RouteTable) {
        table.list(
            AccountRecord.list.path, "Accounts.", of: AccountRecord.fields, taking: ["ids"],
            filters: AccountRecord.list.filters
        ) { asked in
            try gateway.source(asked.query(AccountRecord.self), among: asked.ids(.account))
        }
        table.read("/v1/accounts/{id}", "An account.", as: AccountRecord.fields, id: .account) {
            try await account($0)
        }
        addOwn(DeviceRecord.self, by: .deviceOwner, "Its devices.", to: &table)
        addOwn(LotRecord.self, by: .lotOwner, "Its lots.", to: &table)
        addOwn(
            TransactionRecord.self, by: .transactionAccount, "Its transactions, newest first.",
            to: &table)
        table.list(
            "/v1/accounts/{id}/delegations", "Who may act for it, now or in the past.",
            of: DelegationRecord.fields, id: .account
        ) { asked in
            let id = try await account(asked).id
            return ListSource("delegations", .text(TextForm.account.read), by: \.delegate) {
                try await gateway.delegations(of: id, after: $0, limit: $1)
            }
        }
        table.item(
            "/v1/keys/{id}", "The account that a key belongs to.", as: KeyRecord.fields,
            called: "key", by: .key
        ) {
            try await gateway.key($0)
        }
        addOperations(to: &table)
    }

    private func addOperations(to table: inout RouteTable) {
        let digits: Int = 2 * LedgerLimits.operationIDBytes
        let form: Shape = .form(
            "^[0-9a-f]{\(digits)}$", example: String(repeating: "a", count: digits))
        table.add(
            .get, "/v1/keys/{id}/operations/{operation}",
            OpenAPI.Operation(
                summary: "An operation's rounds so far, and what a key needs to sign the next.",
                id: .hash, pathParameters: ["operation": form],
                answer: .json(.ref("OperationState")))
        ) { request, context in
            let key: PublicKey = try RequestParameters(request, context).identified(by: .key)
            guard let id = [UInt8](hex: context.parameters.get("operation") ?? ""),
                id.count == LedgerLimits.operationIDBytes
            else { throw Problem.badParameter("operation", wanted: "\(digits) hexadecimal digits") }
            let state: OperationState = try await gateway.operationState(Data(id), of: key)
            return Answer(CanonicalJSON(state), .none).response(to: request)
        }
    }

    /// An account's part of a list: the path names what one of its filters would.
    private func addOwn<Item: Listed>(
        _ type: Item.Type, by facet: Facet, _ summary: String, to table: inout RouteTable
    ) {
        table.list(
            "/v1/accounts/{id}/\(Item.list.name)", summary, of: Item.fields, id: .account,
            filters: Item.list.filters.filter { $0.facet != facet }, isHistory: Item.list.isHistory
        ) { asked in
            let id = try await account(asked).id
            return gateway.source(try asked.query(type, in: [facet: .number(id.rawValue)]))
        }
    }

    /// The account that the path names.
    func account(_ asked: RequestParameters) async throws -> AccountRecord {
        try await asked.found("account", by: .account, gateway.account)
    }
}
