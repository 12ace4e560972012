import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// The network's numbers, all at once and as lists.
    func addStatistics(to table: inout RouteTable) {
        table.read("/v1/totals", "The network in numbers.", as: ChainAnswers.totals) { _ in
            (try await gateway.totals(), await gateway.base)
        }
        table.read(
            "/v1/statistics", "The network by kind, country and month.", as: ChainAnswers.statistics
        ) { _ in
            try await gateway.statistics()
        }
        table.list(
            "/v1/statistics/months",
            "What was issued, redeemed and retired by month, latest first.",
            of: NetworkStatistics.Month.fields, isHistory: true
        ) { _ in
            ListSource("statistics-months", .ordinal, by: \.month, isDescending: true) {
                try await gateway.statistics().months.reversed()
            }
        }
        table.list(
            "/v1/statistics/countries", "What was issued by country, and what became of it.",
            of: NetworkStatistics.Country.fields
        ) { _ in
            ListSource(
                "statistics-countries", .text { CountryCode($0) }, by: \.country,
                isDescending: false
            ) {
                try await gateway.statistics().countries
            }
        }
    }
}
