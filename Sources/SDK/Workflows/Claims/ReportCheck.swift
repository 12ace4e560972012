package import Claims
package import Client
package import Intake
import LedgerSchema
package import Primitives
package import Verifier

/// Verifies a report's ZIP file offline.
package enum ReportCheck {
    /// - Parameter leftOut: gets the D-RECs that the report does not count.
    package static func verify(
        _ path: String, genesis: [UInt8], demands: ProofCheck.Demands,
        leftOut: ([DRECRange]) -> Void = { _ in }
    )
        -> Result<ClaimReport, ClaimFailure>
    {
        do {
            let inputs: ZipReader = try ZipReader(path: path, memberLimit: ClaimLimits.members)
            let outputs: ZipReader = try ZipReader(path: path, memberLimit: ClaimLimits.members)
            var audit: ClaimAudit = try ClaimAudit(ReportFiles(inputs.names), read: inputs.contents)
            var lengths: [String: Int] = [:]
            var changed: Set<String> = []
            let report: ClaimReport = try audit.run(genesis: genesis, demands: demands) {
                name, bytes in
                if lengths[name] == nil { try outputs.open(name) }
                lengths[name, default: 0] += bytes.count
                // Reading on at the end checks the member's checksum.
                let isLast: Bool = lengths[name, default: 0] == outputs.byteCount(of: name)
                if try outputs.read(count: bytes.count + (isLast ? 1 : 0)) != bytes {
                    changed.insert(name)
                }
            }
            leftOut(audit.leftOut.merged)
            let wrong: String? = ReportFiles.computed.first {
                changed.contains($0) || lengths[$0, default: 0] != outputs.byteCount(of: $0)
            }
            return wrong.map {
                .failure(ClaimFailure(.figures, "\($0) is not what the claim and the proofs give"))
            } ?? .success(report)
        } catch {
            return .failure(error as? ClaimFailure ?? ClaimFailure(.archive, "\(error)"))
        }
    }

    /// Whether a node's proofs of the same subjects still give a verified report.
    package static func isCurrent(
        _ report: ClaimReport, at path: String, genesis: [UInt8], client: NodeClient
    ) async throws -> Bool {
        let source: ProofSource = .init(client: client, genesis: genesis)
        let inputs: ZipReader = try .init(path: path, memberLimit: ClaimLimits.members)
        let files: ReportFiles = try .init(inputs.names)
        var audit: ClaimAudit = try .init(files, read: inputs.contents)
        do {
            for (name, _) in files.proofs {
                let saved: ProofFile = try .init(
                    parsing: inputs.contents(name, limit: ProofFile.byteLimit))
                guard case .energy(let ranges) = saved.subject else {
                    try audit.count(await source.proof(of: saved.subject).statement, name)
                    continue
                }
                // Proofs grow with the log, so one part may need several today.
                var rest: ArraySlice<DRECRange> = ranges[...]
                while let part = try await source.firstPart(of: rest) {
                    try audit.count(part.proof.statement, name)
                    rest = part.rest
                }
            }
            return try audit.gives(report)
        } catch is ClaimFailure {
            return false
        }
    }
}

extension ZipReader {
    /// A member's bytes.
    package func contents(_ name: String, limit: Int) throws -> [UInt8] {
        guard byteCount(of: name) <= limit else {
            throw ClaimFailure(.archive, "\(name) is too large")
        }
        try open(name)
        return try read(count: limit + 1)
    }
}
