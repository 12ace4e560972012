import Claims
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Verifier

/// Fetches and checks the proofs of any number of D-RECs, one part at a time.
final class ProofLoader {
    /// Devices with ten revisions each still fit into a part.
    private static let devicesPerPart: Int = 1_000

    let genesis: [UInt8]
    private(set) var devices: ProvedDevices = ProvedDevices()
    /// Gets each part that holds.
    var keep: (_ kind: String, _ bytes: [UInt8]) throws -> Void = { _, _ in }
    private let client: NodeClient

    init(_ client: NodeClient) async throws {
        (self.client, genesis) = (client, try await client.bytes(.genesis))
    }

    /// - Parameter ranges: ascending, and none adjacent.
    func forEachPart(of ranges: [DRECRange], _ body: (ProofStatement) async throws -> Void)
        async throws
    {
        var rest: ArraySlice<DRECRange> = ranges[...]
        while let first = rest.first {
            let asked: [DRECRange] = Array(
                rest.prefix(ProofSubject.rangeLimit).prefix { $0.series == first.series })
            let statement: ProofStatement = try await load(.energy(asked))
            let open: [DRECRange] = asked.subtracting(statement.ranges)
            rest = rest.dropFirst(asked.count - open.count)
            if let cut = open.first { rest[rest.startIndex] = cut }
            try await body(statement)
        }
    }

    /// - Parameter ids: ascending, and each once.
    func load(devices ids: [DeviceID]) async throws {
        for batch in devices.missing(among: ids).batched(upTo: Self.devicesPerPart) {
            for runs in DeviceRanges(batch).runs.batched(upTo: ProofSubject.rangeLimit) {
                devices.add(try await load(.devices(runs)))
            }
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
        guard let bytes = try await client.findBytes(.proof(ofPart: subject.id)) else { return nil }
        return try check(bytes, about: subject).claims.first
    }

    @discardableResult
    func load(_ subject: ProofSubject) async throws -> ProofStatement {
        try check(await client.bytes(.proof(ofPart: subject.id)), about: subject)
    }

    private func check(_ bytes: [UInt8], about subject: ProofSubject) throws -> ProofStatement {
        let report: ProofReport = ProofCheck.report(on: bytes, genesis: genesis)
        var expected: ProofSubject = subject
        if case .energy(let ranges) = subject {
            expected = .energy(ranges.first(kilowattHours: report.statement?.kilowattHours ?? 0))
        }
        guard let statement = report.statement, statement.subject == expected else {
            throw ClientFailure.failed(
                Phrase("The node’s proof does not hold."),
                advice: "(\(report.firstFailure ?? "another subject"))")
        }
        try keep(subject.kind, bytes)
        return statement
    }
}
