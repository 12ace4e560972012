import Primitives
import SwiftProtobuf
import Wire

/// S24: a proposed yield is set once, when a quorum has approved it after its notice.
extension Auditor {
    /// The expected decisions, derived from signed transactions only.
    struct Governance {
        /// The account that holds each seat.
        var accounts: [PublicKey: UInt64] = [:]
        var noticeSeconds: UInt64 = 0
        fileprivate var hasDevices: Bool = false
        fileprivate var proposals: [UInt64: Proposal] = [:]
        /// The sources of the yields that were decided.
        fileprivate(set) var decided: [String] = []
    }

    fileprivate struct Proposal {
        let source: String
        let proposer: UInt64
        let opens: UInt64
        var approvers: Set<UInt64>
        var isOpen: Bool = true
    }

    mutating func followProposals(_ body: ProtoTransactionBody, entry: UInt64, at time: UInt64) {
        switch body.action {
        case .registerDevices: governance.hasDevices = true
        case .setYield(let action):
            governance.proposals[entry] = Proposal(
                source: action.yield.source, proposer: body.account,
                opens: time + (governance.hasDevices ? governance.noticeSeconds : 0),
                approvers: [body.account])
        case .approveAuthorityChange(let action): approve(action.change, by: body.account, at: time)
        case .withdrawAuthorityChange(let action):
            guard let proposal = governance.proposals[action.change] else { return }
            if !proposal.isOpen || proposal.proposer != body.account {
                report("S24", "A\(body.account) withdrew proposal \(action.change)")
            }
            governance.proposals[action.change]?.isOpen = false
        default: return
        }
    }

    private mutating func approve(_ number: UInt64, by account: UInt64, at time: UInt64) {
        guard var proposal = governance.proposals[number] else { return }
        if !proposal.isOpen || time < proposal.opens {
            report("S24", "A\(account) approved proposal \(number) outside its time of voting")
        }
        proposal.approvers.insert(account)
        let holders: [UInt64] = (sets[epoch] ?? []).compactMap { governance.accounts[$0] }
        if holders.count(where: proposal.approvers.contains) >= Auditor.quorum(holders.count) {
            proposal.isOpen = false
            governance.decided.append(proposal.source)
        }
        governance.proposals[number] = proposal
    }

    mutating func examineYields(_ leaves: [Entry], of node: Int) {
        let yields: [Decoded<ProtoYield>]? = try? decoded(21, leaves)
        if yields?.map(\.value.source).sorted() != governance.decided.sorted() {
            report("S24", "node \(node) has other yields than a quorum approved")
        }
    }
}
