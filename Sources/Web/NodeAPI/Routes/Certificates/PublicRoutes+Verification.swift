import Gateway
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Energy that attestors vouch for, registries' certificates, and what is for sale.
    func addVerification(to table: inout RouteTable) {
        table.list(AttestedSubmission.self, "Readings that attestors vouch for, newest first.")
        table.item(
            AttestedSubmission.self, "Readings that attestors vouch for.",
            called: "submission for attestation")
        table.list(AttestorRecord.self, "Who may vouch for readings.")
        table.list(OfferRecord.self, "What is for sale, newest first.")
        table.item(OfferRecord.self, "What is for sale.", called: "offer")
        table.read(
            "/v1/offers/{id}/quote", "The price of a number of units.", as: QuoteRecord.fields,
            id: .entry, taking: ["units"]
        ) { asked in
            try await asked.found("offer of so many units", by: .entry) {
                try await gateway.quote(of: $0, units: asked.value("units", .number) ?? 1)
            }
        }
        addCertificates(to: &table)
        table.list(
            "/v1/programmes", "Programmes of official registries.", of: ProgrammeRecord.fields
        ) { _ in
            ListSource(
                "programmes", .text { UInt64(decimal: $0) }, by: \.number, isDescending: false
            ) {
                try await gateway.programmes()
            }
        }
        table.list(
            "/v1/doubles", "Energy that was claimed twice under rules before 7.",
            of: DoubleClaimRecord.fields
        ) { _ in
            ListSource("doubles", .text { UInt64(decimal: $0) }, by: \.number) {
                try await gateway.doubleClaims(after: $0 ?? 0, limit: $1)
            }
        }
        table.item(
            "/v1/eacs/{id}", "The readings behind 1 MWh.", as: EnergyAnswers.eac,
            called: "registry certificate",
            by: .drecs
        ) { range in
            try await eacs(range)
        }
        table.read(
            "/v1/accounts/{id}/balance", "Its balance in units of account.",
            as: BalanceRecord.fields, id: .account
        ) { asked in
            let id = try await account(asked).id
            return try await gateway.item(id.rawValue) ?? BalanceRecord(id: id, micro: 0)
        }
    }

    private func addCertificates(to table: inout RouteTable) {
        let list = CertificateRecord.list
        table.list(
            list.path, "Certificates requested from official registries.",
            of: CertificateRecord.fields, taking: ["registry", "block", "numbers", "awaiting"],
            filters: list.filters, isHistory: list.isHistory
        ) { asked in
            var query = try asked.query(CertificateRecord.self)
            query[.certificateRegistry] = try asked.value("registry", "a name") { .text($0) }
            query[.certificateBlock] = try asked.value("block", "a name") { .text($0) }
            query[.certificateAwaiting] = try asked.value("awaiting", .account).map {
                .number($0.rawValue)
            }
            query.numbers = try asked.value("numbers", "two numbers, such as 501..504") { text in
                let ends = text.split(separator: "..", omittingEmptySubsequences: false)
                guard ends.count == 2, let one = UInt64(decimal: String(ends[0])),
                    let other = UInt64(decimal: String(ends[1]))
                else { return nil }
                return min(one, other)...max(one, other)
            }
            return gateway.source(query)
        }
    }

    private func eacs(_ range: DRECRange) async throws -> EnergyAnswers.EACs? {
        let records = try await gateway.granules(of: range, limit: EnergyAnswers.EACs.limit + 1)
        let series = try await gateway.project(range.series.project)?.series
        let minted = series?.first { $0.id == range.series }?.minted
        guard !records.isEmpty else {
            guard minted?.intersection(range) != nil, let base = await gateway.base
            else { return nil }
            throw Problem.notHeld("registry certificate", range.description, base)
        }
        var parts: [Standing.Part] = []
        if let held = minted?.intersection(range), let lots = try await gateway.lots(holding: held)
        {
            parts = Standing(of: held, in: lots).parts
        }
        return EnergyAnswers.EACs(
            range: range, records: records, verified: try await gateway.verifiedEnergy(of: range),
            parts: parts)
    }
}
