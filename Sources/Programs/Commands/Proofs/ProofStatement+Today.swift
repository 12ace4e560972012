import Client
import Primitives
import Verifier

/// The comparison of a saved proof with the one that a node makes today.
extension ProofStatement {
    /// Today's statement on the same subject at the same depth; nil unless its proof holds.
    func provedToday(by client: NodeClient, genesis: [UInt8]) async throws -> ProofStatement? {
        let download: ProofDownload? = .init(
            of: subject.isPart ? "" : device?.id.description ?? subject.id, from: client)
        let bytes: [UInt8]
        if let download {
            bytes = try await download.bytes(
                depth: subject.hasEnergy ? depth : nil,
                withCountry: subject.hasEnergy ? !projects.isEmpty : nil)
        } else {
            bytes = try await client.bytes(.proof(ofPart: subject.id))
        }
        return ProofCheck.report(on: bytes, genesis: genesis).statement
    }

    /// A statement has no block and no checkpoint, so the passing of time is no difference.
    func differs(from today: ProofStatement) -> Bool {
        let pools: Set<PoolID> = .init(projects.map(\.id))
        return facts(of: pools) != today.facts(of: pools) || account != today.account
            || device != today.device || revisions != today.revisions || claims != today.claims
    }

    /// All members of the JSON, so that a new one is compared without a change here.
    private func facts(of pools: Set<PoolID>) -> [String: CanonicalJSON] {
        var members: [String: CanonicalJSON] = json.object ?? [:]
        // These depend on the proof's format.
        (members["limits"], members["grade"]) = (nil, nil)
        members["projects"] = .array(projects.filter { pools.contains($0.id) }.map(\.json))
        // An answer for other D-RECs cuts a request. The standing shows the request itself.
        members["certificates"] = .array(certificates.filter { $0.issued != nil }.map(\.json))
        return members
    }
}
