import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Members who share control (L56). In each round a thief with the initiative's key proposes a
/// yield, which one accomplice approves, and an honest member proposes one that all approve.
struct Members {
    private typealias Submission = ClientScript.Submission

    /// A member may have 256 proposals open, and the thief's stay so.
    private static let rounds: Int = 40

    private(set) var script: ClientScript = ClientScript()
    private var pen: Pen
    private let founders: Int
    private let proposer: Int
    private let accomplice: Int
    private var round: Int = 0
    /// The honest proposal, once it is final.
    private var proposal: UInt64?
    /// They race with each other and with the notice, so they are sent until the vote is over.
    private var votes: [Data] = []

    init(_ scenario: Scenario, network: Digest) {
        pen = Pen(network: network)
        founders = scenario.members
        let staying: [Int] = (0..<founders).filter { member in
            scenario.plannedSets.allSatisfy { $0.contains(member) }
        }
        proposer = staying.last ?? 0
        accomplice = staying.first { $0 > 0 } ?? 0
    }

    /// Whether an honest proposal is on its way, or waits for its votes.
    var isDeciding: Bool { proposal != nil || !script.open { _ in false }.isEmpty }

    static func key(ofMember member: Int) -> String { "member \(member) governance" }

    /// - Parameter mayPropose: false if only the present round is to be finished.
    mutating func nextTransactions(_ view: Governor.View, mayPropose: Bool) throws -> [Data] {
        let missing: [Data] = script.open { view.place($0) != nil }
        guard missing.isEmpty else { return missing }
        if let number = proposal {
            // A node that lags does not know the proposal yet.
            let status: ProtoProposalStatus =
                try view.state.proposal(LogIndex(number))?.status ?? .open
            if status == .open { return votes }
            proposal = nil
            round += 1
        }
        let entries: [UInt64] = script.entries(view)
        if entries.count == 2 {
            proposal = entries[1]
            votes = try script.sign(votes(thief: entries[0], honest: entries[1]), view, pen: &pen)
            return votes
        }
        guard mayPropose, round < Self.rounds else { return [] }
        return try script.sign([yield("NOR", by: 0), yield("SWE", by: proposer)], view, pen: &pen)
    }

    private func yield(_ country: String, by member: Int) -> Submission {
        var action: ProtoSetYield = ProtoSetYield()
        action.country = country
        action.yield.kwhPerKwp = 900
        action.yield.source = "\(country) \(round)"
        return Submission(action: .setYield(action), signers: [Self.key(ofMember: member)])
    }

    private func votes(thief: UInt64, honest: UInt64) -> [Submission] {
        func vote(_ action: Action, by member: Int) -> Submission {
            Submission(action: action, signers: [Self.key(ofMember: member)], isValid: false)
        }
        func approval(of number: UInt64, by member: Int) -> Submission {
            vote(.approveAuthorityChange(.with { $0.change = number }), by: member)
        }
        let withdrawal: Action = .withdrawAuthorityChange(.with { $0.change = honest })
        var all: [Submission] = (0..<founders).map { approval(of: honest, by: $0) }
        all += [approval(of: thief, by: 0), approval(of: thief, by: accomplice)]
        all.append(vote(withdrawal, by: round % 3 == 2 ? proposer : 0))
        return all
    }
}
