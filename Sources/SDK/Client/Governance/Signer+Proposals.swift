import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension Signer {
    /// Plans an action that may become a proposal, together with the member's reason for it.
    ///
    /// - Returns: the number of an open proposal that says the same. That one gets the reason.
    @discardableResult
    package func propose(_ action: AnyAction, reason: String?, in plan: Plan) async throws
        -> LogIndex?
    {
        let events: V1.Events?
        do {
            events = try await preview { $0.add(action) }.events.first
        } catch ClientFailure.refused(let refusal) {
            guard let number = refusal.repeatedProposal else {
                throw ClientFailure.refused(refusal)
            }
            if let reason { plan.add(.comment(on: number, reason)) }
            plan.result = .entry(number)
            return number
        }
        let step: Plan.Step = plan.add(action)
        plan.result = .step(step)
        let isOpen: Bool =
            events?.all(V1.ProposalChanged.self).contains { $0.status == .open } == true
            || ActionName(action) == .proposeAuthorityChange
        if let reason, isOpen {
            plan.add(.comment(on: LogIndex(0), reason), referringTo: step)
        }
        return nil
    }
}

extension NodeClient {
    /// The transaction that made the proposal of ``Signer/propose(_:reason:in:)``.
    package func proposingReceipt(of done: FinishedOperation<some Any>) async throws
        -> FinalReceipt?
    {
        guard let number = done.number else { return nil }
        if let own = done.receipts.first(where: { $0.index == number }) { return own }
        return try await receipt(ofRepeated: number)
    }
}

extension AnyAction {
    package static func comment(on proposal: LogIndex, _ reason: String, against: Bool = false)
        -> AnyAction
    {
        var action: ProtoCommentOnProposal = .init()
        action.proposal = proposal.rawValue
        action.against = against
        action.reason = reason.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return .commentOnProposal(action)
    }
}
