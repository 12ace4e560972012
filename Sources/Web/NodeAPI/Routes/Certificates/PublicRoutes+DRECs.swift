import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Projects, D-RECs with their history, lots and redemptions.
    func addDRECs(to table: inout RouteTable) {
        table.list(
            "/v1/projects", "Projects with their series.", of: PoolRecord.fields,
            taking: ["facilityHash", "ids"], filters: PoolRecord.list.filters
        ) { asked in
            var query = try asked.query(PoolRecord.self)
            query[.projectFacility] = try asked.value("facilityHash", .hash).map {
                .number($0.word0)
            }
            return gateway.source(query, among: try asked.ids(.project))
        }
        table.item(
            "/v1/projects/{id}", "A project.", as: PoolRecord.fields, called: "pool",
            by: .project
        ) {
            try await gateway.project($0)
        }
        table.read(
            "/v1/drecs/{id}", .json("The lots that hold a range now.", "Holding", id: .range)
        ) { asked in
            let holding = try await asked.found("minted range", by: .drecs) { range in
                try await gateway.lots(holding: range).map { CanonicalJSON(holding: range, in: $0) }
            }
            return Answer(holding, .head)
        }
        table.read(
            "/v1/drecs/{id}/provenance",
            .json("Where it came from and went.", "Provenance", id: .range)
        ) { asked in
            let record = try await asked.found("minted range", by: .drecs, gateway.provenance(of:))
            return Answer(CanonicalJSON(record, network: gateway.network.hash), .head)
        }
        table.read(
            "/v1/drecs/{id}/periods", "When its MWh were generated, joined by month.",
            as: GenerationPeriods.fields, id: .range
        ) { asked in
            try await asked.found("minted range", by: .drecs, gateway.periods(of:))
        }
        table.list(LotRecord.self, "Lots in the order of the axes.")
        table.list(RedemptionRecord.self, "Redemptions, newest first.")
        table.item(
            RedemptionRecord.list.path + "/{id}", "A public statement of use.",
            as: RedemptionRecord.fields, called: "redemption", by: .entry, lifetime: .numbered
        ) {
            try await gateway.statement($0)
        }
        table.list(RetirementRecord.self, "Retirements, newest first.")
    }
}
