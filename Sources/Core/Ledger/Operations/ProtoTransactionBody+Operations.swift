import Foundation
package import Primitives
package import Wire

extension ProtoTransactionBody {
    /// The field that needs rules with operations, if the body has one.
    var operationsField: String? {
        if hasGroup { return "group" }
        if hasRound { return "round" }
        if !conditions.isEmpty { return "conditions" }
        return refersBack > 0 ? "refers_back" : nil
    }

    /// The body as the rules read it at an entry: its action names the step that it refers to.
    package func resolved(at index: LogIndex) -> ProtoTransactionBody {
        guard refersBack > 0, UInt64(refersBack) <= index.rawValue,
            let referring = action?.referring(to: index.rawValue - UInt64(refersBack))
        else { return self }
        var body: ProtoTransactionBody = self
        body.action = referring
        return body
    }

    /// What can be judged of group, round, conditions and reference without a state.
    func checkOperationsForm() throws(Refusal) {
        if hasGroup {
            guard group.hash.count == Digest.byteCount, group.position < group.steps,
                (2...LedgerLimits.groupSteps).contains(Int(group.steps))
            else { throw Refusal(.groupInvalid, "group") }
        }
        if case .endRound = action, hasGroup {
            throw Refusal(.groupInvalid, "action", "EndRound is no step of a group.")
        }
        if hasRound { try checkRoundForm() }
        try checkConditionsForm()
        try checkReference(at: Int(group.position))
    }

    func checkReference(at position: Int) throws(Refusal) {
        guard refersBack > 0 else { return }
        guard refersBack <= position else {
            throw Refusal(
                .groupInvalid, "refers_back", "It leads out of the group.", limit: UInt64(position))
        }
        guard action?.referring(to: 0) != nil else {
            throw Refusal(
                .groupInvalid, "refers_back", "The action must have a reference, and leave it 0.")
        }
    }

    private func checkRoundForm() throws(Refusal) {
        guard group.position == 0 else {
            throw Refusal(.roundInvalid, "round", "Only a group's first step has a round.")
        }
        guard round.operation.count == LedgerLimits.operationIDBytes else {
            throw Refusal(
                .roundInvalid, "round.operation",
                "An id has \(LedgerLimits.operationIDBytes) bytes."
            )
        }
        guard KeyRoles(checking: round.role) != nil, round.role.nonzeroBitCount == 1 else {
            throw Refusal(.roundInvalid, "round.role", "It must be exactly one role.")
        }
        guard round.number < .max else { throw Refusal(.roundInvalid, "round.number") }
        let most: Int = LedgerLimits.userDataBytes
        guard round.userData.count <= most else {
            throw Refusal(
                .roundInvalid, "round.user_data", "At most \(most) bytes.", limit: UInt64(most))
        }
    }

    private func checkConditionsForm() throws(Refusal) {
        guard conditions.isEmpty || group.position == 0 else {
            throw Refusal(.groupInvalid, "conditions", "Only a group's first step has conditions.")
        }
        let most: Int = LedgerLimits.conditions
        guard conditions.count <= most else {
            throw Refusal(.countInvalid, "conditions", "At most \(most).", limit: UInt64(most))
        }
    }
}
