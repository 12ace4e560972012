import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import Primitives

/// The routes with counts, sums or filters that need earlier blocks to be exact.
private let routesThatNeedHistory: Set<String> = [
    "/v1/devices", "/v1/devices/{id}", "/v1/devices/{id}/revisions", "/v1/accounts/{id}/devices",
    "/v1/accounts/{id}/totals", "/v1/accounts/{id}/clients", "/v1/accounts/{id}/supply",
    "/v1/accounts/{id}/matching", "/v1/redemptions", "/v1/redemptions/{id}", "/v1/totals",
    "/v1/statistics", "/v1/statistics/months", "/v1/retirements", "/v1/reservations/{id}/months",
    "/v1/eacs/{id}", "/v1/drecs/{id}/periods",
]

extension LedgerGateway {
    /// A header, because these answers have released schemas and CSV forms without room for it.
    func noteMissingHistory(in response: inout Response, of route: String) async {
        guard routesThatNeedHistory.contains(route), let base = await base,
            let name = HTTPField.Name("DREC-History-After")
        else { return }
        response.headers[name] = base.height.description
    }
}
