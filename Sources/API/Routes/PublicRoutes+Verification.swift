import Catalogue
import Gateway
import Ledger
import Primitives
import Wire

extension PublicRoutes {
    /// Energy that attestors vouch for, registries' certificates, and what is for sale.
    func addVerification(to table: inout RouteTable) {
        list(VerificationRecord.self, in: &table)
        item(VerificationRecord.self, at: "/v1/verifications/{id}", "verification", in: &table)
        list(AttestorRecord.self, in: &table)
        list(OfferRecord.self, in: &table)
        item(OfferRecord.self, at: "/v1/offers/{id}", "offer", in: &table)
        read("/v1/offers/{id}/quote", taking: ["units"], in: &table) { asked in
            let index = try asked.identified(IDText.entry, IDText.entry(_:))
            let units = try number(asked, "units") ?? 1
            guard let record = try await gateway.quote(of: index, units: units) else {
                throw Problem.unknown("offer of so many units", index.description)
            }
            return Answer(CanonicalJSON(record), .head)
        }
        list(CertificateRecord.self, in: &table)
        list("/v1/programmes", of: "Programme", in: &table) { _ in
            ListSource.oneFurther("programmes", at: { UInt64(decimal: $0) }) { after, limit in
                Array(
                    try await gateway.programmes()
                        .filter { record in after.map { record.number > $0 } ?? true }
                        .prefix(limit))
            } position: {
                String($0.number)
            } json: {
                CanonicalJSON($0)
            }
        }
        read("/v1/eacs/{id}", in: &table) { asked in
            let range = try asked.identified(IDText.drecs) { DRECRange($0) }
            let records = try await gateway.granules(of: range, limit: 1_000)
            guard !records.isEmpty else { throw Problem.unknown("EAC", range.description) }
            let verified = try await gateway.verifiedEnergy(of: range)
            return Answer(
                [
                    "range": .id(range), "records": .array(records.map { CanonicalJSON($0) }),
                    "verified": verified.map { CanonicalJSON($0) } ?? .null,
                ], .head)
        }
        read("/v1/accounts/{id}/balance", in: &table) { asked in
            let id = try await account(asked).id
            let record: BalanceRecord? = try await gateway.item(id.rawValue)
            return Answer(CanonicalJSON(record ?? BalanceRecord(id: id, micro: 0)), .head)
        }
    }

    func item<Item: NumberedItem>(
        _ type: Item.Type, at path: String, _ name: String, in table: inout RouteTable
    ) {
        read(path, in: &table) { asked in
            let index = try asked.identified(IDText.entry, IDText.entry(_:))
            guard let record: Item = try await gateway.item(index.rawValue) else {
                throw Problem.unknown(name, index.description)
            }
            return Answer(CanonicalJSON(record), .head)
        }
    }
}
