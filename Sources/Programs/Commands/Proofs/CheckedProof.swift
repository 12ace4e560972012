import Explorer
import Primitives
import Verifier

/// The result of checking a proof file, or a saved statement with the proof in it.
struct CheckedProof {
    let report: ProofReport
    private var pageDifference: String?
    private var pageWarning: String?

    init(_ file: [UInt8], genesis: [UInt8], demands: ProofCheck.Demands) throws {
        let bytes: [UInt8] = SavedStatement.trimmed(file)
        report = ProofCheck.report(on: bytes, genesis: genesis, demands: demands)
        guard report.isInPage, let statement = report.statement else { return }
        switch try SavedStatement.check(bytes, against: statement, genesis: genesis) {
        case .difference(let reason): pageDifference = reason
        case .warning(let notice): pageWarning = notice
        case nil: break
        }
    }

    var verdict: FileVerdict {
        if pageDifference != nil { return .invalid }
        return pageWarning == nil ? FileVerdict(report) : .faulty
    }

    var json: CanonicalJSON {
        var members: [String: CanonicalJSON] = report.json.object ?? [:]
        members["pageDifference"] = pageDifference.map { .string($0) } ?? .null
        members["pageWarning"] = pageWarning.map { .string($0) } ?? .null
        if pageDifference != nil { members["statement"] = .null }
        return .object(members)
    }

    func tell() {
        report.tell()
        if let pageDifference {
            Output.line("The page differs from its proof above: \(pageDifference).")
            Output.line("The statement does not hold.")
        } else if report.holds {
            if report.isInPage {
                Output.line(
                    """
                    The statement shows these figures. Its details of devices are not in the \
                    proof, nor are the names in statements before version 0.13.0.
                    """)
            }
            let warning: String? = pageWarning.map { " But the statement warns: \($0)" }
            Output.line("The proof holds.\(report.statement?.fault ?? warning ?? "")")
        } else {
            Output.line("The proof does not hold.")
        }
    }
}
