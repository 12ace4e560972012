import Explorer
import Primitives
import Verifier

/// The result of checking a proof file, or a saved statement with the proof in it.
struct CheckedProof {
    let report: ProofReport
    /// The first thing in the statement that its proof does not support.
    private(set) var pageDifference: String?

    init(_ file: [UInt8], genesis: [UInt8], demands: ProofCheck.Demands) throws {
        let bytes: [UInt8] = SavedStatement.trimmed(file)
        report = ProofCheck.report(on: bytes, genesis: genesis, demands: demands)
        guard report.isInPage, let statement = report.statement else { return }
        pageDifference = try SavedStatement.difference(
            in: bytes, from: statement, genesis: FoundingDocument(parsing: genesis))
    }

    var verdict: FileVerdict { pageDifference == nil ? FileVerdict(report) : .invalid }

    var json: CanonicalJSON {
        var members: [String: CanonicalJSON] = report.json.object ?? [:]
        members["pageDifference"] = pageDifference.map { .string($0) } ?? .null
        if pageDifference != nil { members["statement"] = .null }
        return .object(members)
    }

    func tell() {
        report.tell()
        if let pageDifference {
            Output.line("The page differs from its proof above: \(pageDifference).")
            Output.line("The statement does not hold.")
        } else if report.holds {
            Output.line("The proof holds.\(report.statement?.fault ?? "")")
        } else {
            Output.line("The proof does not hold.")
        }
    }
}
