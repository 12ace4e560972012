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
/// Under rules below 7 it refuses what L31, L32, L34 and L36 would prevent. After the switch it
/// still covers the meters, spellings and holes that the old state forgot. Under any rules it
/// refuses to anchor or deliver doubted D-RECs, whose standing the ledger does not know. It sends
/// no request for an action that none of this concerns.
struct DoubleCountingGuard {
    let signer: Signer
    let genesis: GenesisDocument
    let channel: ProtoChannel

    var client: NodeClient { signer.client }

    /// Whether the network ever had rules below 7.
    var hasOldState: Bool { genesis.parameters.rules < 7 }

    func hasOldRules() async throws -> Bool {
        hasOldState ? try await client.rulesInForce() < 7 : false
    }

    func check(_ submissions: [Signer.Submission]) async throws {
        var assignments: [ProtoAssignDevices] = []
        var others: [Signer.Submission] = []
        for submission in submissions {
            switch submission.action {
            case .assignDevices(let action): assignments.append(action)
            case .anchorCertificates: others.append(submission)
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
            default: try await checkOldState(submission)
            }
        }
        if hasOldState { try await checkEstimates(submissions) }
    }

    private func checkOldState(_ submission: Signer.Submission) async throws {
        switch submission.action {
        case .withdrawReads(let action): try await checkSerials(action, submission.reads)
        case .retire(let action): try await checkSerials(action)
        case .openProject(let action): try await checkFacility(action)
        case .registerDevices(let action): try await checkStart(action)
        case .replaceMeter(let action): try await checkMeter(action)
        case .reviewEvidence(let action): try await checkReviewer(action)
        case .buy(let action): try await checkSeller(action)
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
