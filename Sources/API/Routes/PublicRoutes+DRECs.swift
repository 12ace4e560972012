import Catalogue
import Gateway
import Hummingbird
import Ledger
import Primitives
import Wire

extension PublicRoutes {
    /// Projects, D-RECs with their history, lots and redemptions.
    func addDRECs(to table: inout RouteTable) {
        list(ProjectRecord.self, in: &table)
        read("/v1/projects/{id}", in: &table) { asked in
            let id = try asked.identified(IDText.project, IDText.project(_:))
            guard let record = try await gateway.project(id) else {
                throw Problem.unknown("project", id.description)
            }
            return Answer(CanonicalJSON(record), .head)
        }
        read("/v1/drecs/{id}", in: &table) { asked in
            let range = try asked.identified(IDText.drecs) { DRECRange($0) }
            guard let lots = try await gateway.lots(holding: range) else {
                throw Problem.unknown("minted range", range.description)
            }
            return Answer(CanonicalJSON(holding: range, in: lots), .head)
        }
        read("/v1/drecs/{id}/provenance", in: &table) { asked in
            let network = gateway.network.hash
            return Answer(CanonicalJSON(try await provenance(asked), network: network), .head)
        }
        list(LotRecord.self, in: &table)
        list(RedemptionRecord.self, in: &table)
        list(RetirementRecord.self, in: &table)
        read("/v1/redemptions/{id}", in: &table) { asked in
            let index = try asked.identified(IDText.entry, IDText.entry(_:))
            guard let record = try await gateway.redemption(index) else {
                throw Problem.unknown("redemption", index.description)
            }
            return Answer(CanonicalJSON(record), .numbered)
        }
    }

    private func provenance(_ asked: RequestParameters) async throws -> ProvenanceRecord {
        let range = try asked.identified(IDText.drecs) { DRECRange($0) }
        guard let record = try await gateway.provenance(of: range) else {
            throw Problem.unknown("minted range", range.description)
        }
        return record
    }
}
