import Ledger
package import Localization
import Primitives
import Wire

/// An action that is probably a mistake. It is signed once ``Signer/isConfirmed`` is set.
package struct Unconfirmed: Error, CustomStringConvertible {
    package let phrase: Phrase

    package var description: String { phrase.description }
}

/// Checks every action before it is signed.
///
/// It refuses to anchor or deliver doubted D-RECs, whose standing the ledger does not know. On a
/// network that began before rules 7, it also covers the meters, spellings and holes that the state
/// of that time did not record. It sends no request for an action that none of this concerns.
struct DoubleCountingGuard {
    let signer: Signer
    let genesis: GenesisDocument

    var client: NodeClient { signer.client }

    private var hasOldState: Bool { !Rules(genesis.parameters).remembersMeterTime }

    func check(_ submissions: [Signer.Submission]) async throws {
        var assignments: [ProtoAssignDevices] = []
        var others: [Signer.Submission] = []
        for submission in submissions {
            switch submission.action {
            case .assignDevices(let action): assignments.append(action)
            case .anchorCertificates, .updateDevice, .registerDevices: others.append(submission)
            case .settleSale(let action) where action.step == .deliver: others.append(submission)
            default: if hasOldState { others.append(submission) }
            }
        }
        try await checkAssignments(assignments)
        try await forEachAtOnce(others) { submission in
            switch submission.action {
            case .anchorCertificates(let action):
                try await checkStanding(action)
                try await checkNumbers(action)
            case .settleSale(let action): try await checkStanding(action)
            case .updateDevice(let action): try await checkRevision(action)
            case .registerDevices(let action): try await checkSuccessions(action)
            default: try await checkOldState(submission)
            }
        }
    }

    private func checkOldState(_ submission: Signer.Submission) async throws {
        switch submission.action {
        case .openProject(let action): try await checkFacility(action)
        case .replaceMeter(let action): try await checkMeter(action)
        case .issue(let action): try await checkIssue(action, submission.reads)
        default: break
        }
    }

    /// Asks for confirmation unless it was given.
    func doubt(_ phrase: Phrase) throws {
        if !signer.isConfirmed { throw Unconfirmed(phrase: phrase) }
    }

    /// A refusal worded like the ledger's, with its code.
    func refusal(_ code: RefusalCode, _ particulars: Phrase) -> ClientFailure {
        .refused(FailureReason(code, particulars))
    }
}
