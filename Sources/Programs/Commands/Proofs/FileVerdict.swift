import ArgumentParser
import Claims
import Primitives
import Verifier
import Workflows

/// The result of `drec verify` for any kind of file. The exit code follows from it, and
/// `verdict.js` derives the same one in a browser. The raw values are published in JSON.
enum FileVerdict: String, CaseIterable {
    case good
    /// The file holds, but the node reports a later change that is not a fault.
    case outOfDate
    /// The file holds, but some energy is recalled, frozen, withdrawn or doubted, or an
    /// inspection does not hold.
    case faulty
    /// The file can be read, and a check fails.
    case invalid
    /// The file cannot be read as a proof, a statement or a report.
    case damaged

    init(_ report: ProofReport) {
        if report.lines.contains(where: { $0.step == .format && $0.verdict == .fails }) {
            self = .damaged
        } else if !report.holds {
            self = .invalid
        } else {
            self = report.statement?.worst?.verdict.isFault == true ? .faulty : .good
        }
    }

    init(_ result: Result<ClaimReport, ClaimFailure>) {
        switch result {
        case .failure(let failure): self = failure.step == .archive ? .damaged : .invalid
        case .success(let report): self = report.leftOut > 0 ? .faulty : .good
        }
    }

    /// A node's answer is no proof, so it can only make a verdict worse.
    func considering(_ today: TodaysStanding?) -> FileVerdict {
        guard self == .good, let today, today.verdict != .valid else { return self }
        return today.isSuspended || today.faulty + today.questioned > 0 ? .faulty : .outOfDate
    }

    var holds: Bool { self != .invalid && self != .damaged }

    var exitCode: ExitCode {
        switch self {
        case .good: .success
        case .invalid: ExitCode(1)
        case .damaged: ExitCode(2)
        case .faulty: .findings
        case .outOfDate: ExitCode(4)
        }
    }

    func added(to result: CanonicalJSON) -> CanonicalJSON {
        var members: [String: CanonicalJSON] = result.object ?? [:]
        members["verdict"] = .string(rawValue)
        members["holds"] = .boolean(holds)
        return .object(members)
    }
}
