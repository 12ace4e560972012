import Claims
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Verifier

/// A node whose proofs are checked as they arrive.
struct ProofSource: Sendable {
    /// A proof that holds.
    struct Proof: Sendable {
        let bytes: [UInt8]
        let statement: ProofStatement
    }

    /// The proof of as many D-RECs as fit into a file.
    struct EnergyPart: Sendable {
        let proof: Proof
        /// The D-RECs that did not fit.
        let rest: ArraySlice<DRECRange>
    }

    let client: NodeClient
    let genesis: [UInt8]

    func proof(of subject: ProofSubject) async throws -> Proof {
        try check(await client.bytes(.proof(ofPart: subject.id)), about: subject)
    }

    /// Nil if there are no ranges.
    func firstPart(of ranges: ArraySlice<DRECRange>) async throws -> EnergyPart? {
        guard let first = ranges.first else { return nil }
        let asked: [DRECRange] = Array(
            ranges.prefix(ProofSubject.rangeLimit).prefix { $0.series == first.series })
        let proof: Proof = try await proof(of: .energy(asked))
        let open: [DRECRange] = asked.subtracting(proof.statement.ranges)
        var rest: ArraySlice<DRECRange> = ranges.dropFirst(asked.count - open.count)
        if let cut = open.first { rest[rest.startIndex] = cut }
        return EnergyPart(proof: proof, rest: rest)
    }

    func check(_ bytes: [UInt8], about subject: ProofSubject) throws -> Proof {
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
        return Proof(bytes: bytes, statement: statement)
    }
}
