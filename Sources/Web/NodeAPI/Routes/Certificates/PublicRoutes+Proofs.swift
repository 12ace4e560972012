import Gateway
import Ledger
import LedgerSchema
import Primitives
import Verifier

extension PublicRoutes {
    /// Proof files: what anybody can check offline.
    func addProofs(to table: inout RouteTable) {
        table.read("/v1/drecs/{id}/proof", operation(of: .range, hasForm: true)) { asked in
            try await proof(.drecs(asked.identified(by: .drecs)), asked)
        }
        table.read("/v1/accounts/{id}/proof", operation(of: .account)) { asked in
            try await proof(.account(asked.identified(by: .account)), asked)
        }
        table.read("/v1/devices/{id}/proof", operation(of: .device)) { asked in
            let device = try await device(asked)
            return try await proof(.device(device.id, effective: device.effective), asked)
        }
        table.read("/v1/redemptions/{id}/proof", operation(of: .entry, hasForm: true)) { asked in
            try await proof(.redemption(asked.identified(by: .entry)), asked)
        }
        let wanted = """
            Up to 256 ranges, such as DREC101-2026-9..13,16 or D1..D5,D8; or an account, a colon \
            and the ids of up to 21 of its claims.
            """
        let part = OpenAPI.Operation(
            summary: "A part of a claim's proofs: claims, devices, or as many first D-RECs as fit.",
            id: .text(wanted), queries: ["after"],
            answer: .either(ProofFile.Version.allCases.filter { $0 >= .eighth }.map(\.mediaType)))
        table.read("/v1/proofs/{id}", part) { asked in
            guard let subject = ProofSubject(part: asked.id) else {
                throw Problem.badParameter(
                    "id", wanted: "up to 256 ascending ranges of D-RECs or devices, or claims")
            }
            return try await proof(subject, asked)
        }
    }

    private func operation(of id: Shape, hasForm: Bool = false) -> OpenAPI.Operation {
        OpenAPI.Operation(
            summary: "A proof that can be verified offline.", id: id,
            queries: hasForm ? ["after", "depth", "withCountry"] : ["after"],
            answer: .either(ProofFile.Version.allCases.filter { $0 != .eighth }.map(\.mediaType)))
    }

    /// What proves a subject offline, as of the head.
    private func proof(_ subject: ProofSubject, _ asked: RequestParameters) async throws -> Answer {
        let wanted = "the size of an earlier log, at most the head's"
        let earlier = try asked.value("after", wanted) { UInt64(decimal: $0) }
        if let earlier, try await gateway.status().logSize < earlier {
            throw Problem.badParameter("after", wanted: wanted)
        }
        let form = ProofForm(
            depth: try asked.value("depth", "readings, issuance, holdings or totals") {
                ProofDepth(rawValue: $0)
            },
            withCountry: try asked.value("withCountry", "true or false") { Bool($0) })
        guard let file = try await gateway.proof(of: subject, goingOnFrom: earlier, form: form)
        else {
            throw Problem.unknown("subject of a proof", subject.id)
        }
        let bytes = file.bytes
        guard bytes.count <= ProofFile.byteLimit else { throw ProofUnavailableError.tooLarge }
        return Answer(bytes, type: file.version.mediaType, .head)
    }
}
