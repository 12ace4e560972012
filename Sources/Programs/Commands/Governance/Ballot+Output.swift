import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Workflows

extension Ballot {
    /// A heading, and indented lines for the values, the reason and the votes.
    var lines: [String] {
        var details: [String] = values.map { value in
            let old: String = value.old.map { "\($0.isEmpty ? "none" : $0) → " } ?? ""
            return "\(value.label): \(old)\(value.new.isEmpty ? "none" : value.new)"
        }
        details += seatChanges.map { "\($0) Vote key: \($1?.hex ?? "unknown")" }
        if let (now, after) = outlook {
            details.append("Running: \(now.figures) → \(after.figures)")
        }
        if !suspendedDevices.isEmpty {
            details.append(
                "This member's suspensions stay until drec device reinstate: "
                    + suspendedDevices.commaSeparated
            )
        }
        details.append("Why: \(why ?? "no reason is given")")
        for voter in voters
        where approvals.contains(voter) || isRejected(by: voter) || reason(of: voter) != nil {
            let words: String? = voter == proposer ? nil : reason(of: voter)
            details.append(
                "\(vote(of: voter)): \(name(of: voter))" + (words.map { ": \($0)" } ?? ""))
        }
        details.append("\(votes) of \(quorum) approvals. \(schedule)")
        let heading: String =
            change.map { "authorities  \(AuthorityCommand.line(change: $0))" }
            ?? "proposal  \(number)  \(title), by \(name(of: proposer))"
        if change != nil { details.insert("\(title) Proposed by \(name(of: proposer))", at: 0) }
        return [heading] + details.map { "    " + $0 }
    }
}

extension QuorumOutlook {
    fileprivate var figures: String { "\(runningCount) of \(seats.count), quorum \(quorum)" }

    func requireQuorum(unlessForced force: Bool) throws {
        guard halts else { return }
        let warning: String = "This would stop the network, and no vote could undo it. \(shortfall)"
        guard force else {
            throw ClientFailure.refused("\(warning) Start them first, or give --force.")
        }
        Output.note(warning)
    }
}

extension ArgumentHelp {
    static var withoutQuorum: Self { "Even if too few nodes run for the new authorities." }
    static var proposalReason: Self { "Your reason, for the other members. It is public." }
}

extension SigningOptions {
    /// Older rules know no reasons.
    func check(reason: String?) async throws {
        guard let reason else { return }
        guard !reason.allSatisfy(\.isWhitespace), reason.utf8.count <= LedgerLimits.reasonBytes
        else {
            throw ValidationError("--reason takes 1 to \(LedgerLimits.reasonBytes) bytes of text")
        }
        guard let vote = try await client.missingVote() else { return }
        throw ClientFailure.failed(vote, advice: "Leave out --reason until then.")
    }

    /// Lets a proposer see a mistyped value. The transaction is final, so this must not fail.
    func showBallot(_ number: LogIndex) async {
        guard !json else { return }
        try? await Ballot.open(number, client)?.lines.forEach(Output.note)
    }
}
