import Claims
import Client
import Ledger
import LedgerSchema
import Primitives
import Verifier

/// Fetches and checks the proofs of any number of D-RECs, one part at a time.
///
/// It asks for the next part early, so that the node makes one proof while it checks another.
final class ProofLoader {
    /// Devices with ten revisions each still fit into a part.
    private static let devicesPerPart: Int = 1_000
    private static let partsAhead: Int = 3

    private(set) var devices: ProvedDevices = ProvedDevices()
    /// Gets each part that holds.
    var keep: (_ kind: String, _ bytes: [UInt8]) throws -> Void = { _, _ in }
    private let source: ProofSource

    var genesis: [UInt8] { source.genesis }

    init(_ client: NodeClient) async throws {
        source = ProofSource(client: client, genesis: try await client.bytes(.genesis))
    }

    /// - Parameter ranges: ascending, and none adjacent.
    func forEachPart(of ranges: [DRECRange], _ body: (ProofStatement) async throws -> Void)
        async throws
    {
        let source: ProofSource = source
        var next: ProofSource.EnergyPart? = try await source.firstPart(of: ranges[...])
        while let part = next {
            async let following: ProofSource.EnergyPart? = source.firstPart(of: part.rest)
            try await body(take(part.proof))
            next = try await following
        }
    }

    /// - Parameter ids: ascending, and each once.
    func load(devices ids: [DeviceID]) async throws {
        let subjects: [ProofSubject] = devices.missing(among: ids)
            .batched(upTo: Self.devicesPerPart)
            .flatMap { DeviceRanges($0).runs.batched(upTo: ProofSubject.rangeLimit) }
            .map { .devices($0) }
        try await forEachAhead(subjects, atMost: Self.partsAhead) { [source] subject in
            try await source.proof(of: subject)
        } take: { _, proof in
            devices.add(try take(proof))
        }
    }

    /// - Parameter planned: the location, if the D-RECs are yet to be redeemed.
    /// - Returns: their devices.
    @discardableResult
    func count(_ ranges: [DRECRange], in tally: inout ClaimTally, planned: String? = nil)
        async throws -> Set<DeviceID>
    {
        var found: Set<DeviceID> = []
        try await forEachPart(of: ranges) { statement in
            let ids: [DeviceID] = statement.sourceDevices
            found.formUnion(ids)
            try await load(devices: ids)
            try tally.add(statement, devices, planned: planned)
        }
        return found
    }

    /// Nil if the ledger has no record of it.
    func claim(_ id: Digest, of account: AccountID) async throws -> ProvenClaim? {
        let subject: ProofSubject = .claims([id], of: account)
        guard let bytes = try await source.client.findBytes(.proof(ofPart: subject.id)) else {
            return nil
        }
        return try take(source.check(bytes, about: subject)).claims.first
    }

    @discardableResult
    func load(_ subject: ProofSubject) async throws -> ProofStatement {
        try take(await source.proof(of: subject))
    }

    private func take(_ proof: ProofSource.Proof) throws -> ProofStatement {
        try keep(proof.statement.subject.kind, proof.bytes)
        return proof.statement
    }
}
