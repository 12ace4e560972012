import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// What the network agrees on, and reads that wait for their mint.
    func addGovernance(to table: inout RouteTable) {
        table.list(
            "/v1/parameters", "The network's parameters, latest first.", of: ParametersRecord.fields
        ) { _ in
            ListSource("parameters", .number, by: \.effective) {
                try await gateway.parameters(before: $0, limit: $1)
            }
        }
        table.list("/v1/yields", "Countries' yields.", of: YieldRecord.fields, taking: ["country"])
        { asked in
            let country = try asked.value("country", FilterDomain.country.wanted) {
                CountryCode($0)
            }
            return ListSource("yields", .yield, by: \.position) {
                try await gateway.yields(of: country, after: $0, limit: $1)
            }
        }
        table.list(PolicyRecord.self, "Quorum, fees and the attestors' bond, latest first.")
        table.list("/v1/evidence", "Deferred reads.", of: EvidenceRecord.fields) { _ in
            ListSource("evidence", .number, by: \.entry) {
                try await gateway.evidence(before: $0, limit: $1)
            }
        }
        table.item(
            "/v1/evidence/{id}", "Deferred reads.", as: EvidenceRecord.fields,
            called: "deferred evidence", by: .entry
        ) { try await gateway.evidence($0) }
    }
}
