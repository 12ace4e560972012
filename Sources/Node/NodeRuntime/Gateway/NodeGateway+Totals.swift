package import LedgerSchema
package import Primitives
import Store

extension NodeGateway {
    package func totals(_ query: TotalsQuery) async throws -> AccountTotals {
        try await readNow { try $0.totals(query, at: $1) }
    }

    package func clients(
        _ query: TotalsQuery, after last: AccountID?
    ) async throws -> ListPage<ClientRecord, AccountID> {
        try await readNow {
            try $0.clients(query, after: last, limit: ClientRecord.pageSize, at: $1)
        }
    }

    package func fleet(_ query: FleetQuery) async throws -> FleetPage {
        try await readNow { try $0.fleet(query, at: $1) }
    }
}
