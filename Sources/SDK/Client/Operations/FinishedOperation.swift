package import Primitives

/// An operation of which everything is done.
package struct FinishedOperation<Value> {
    /// What the last plan returned; nil if an earlier run has finished the operation.
    package let value: Value?
    /// The steps of all rounds, in order.
    package let receipts: [FinalReceipt]
    /// The entry that ``Plan/result`` names; nil if nothing had to be done and none was set.
    package let number: LogIndex?

    /// - Parameter last: the steps of the round whose plan named the result.
    init(_ value: Value?, result: Plan.Result?, earlier: [FinalReceipt], last: [FinalReceipt]) {
        self.value = value
        // A plan that is sent singly may name steps of an interrupted run again.
        let again: Set<LogIndex> = .init(last.map(\.index))
        receipts = earlier.filter { !again.contains($0.index) } + last
        number = result?.entry(among: last) ?? receipts.last?.index
    }
}

extension Plan.Result {
    /// Nil if it names a later step than these first ones of its round.
    func entry(among steps: [FinalReceipt]) -> LogIndex? {
        switch self {
        case .entry(let entry): entry
        case .step(let step): steps.dropFirst(step.position).first?.index
        }
    }
}

extension FinishedOperation: Sendable where Value: Sendable {}

/// A plan that the ledger would accept now.
package struct PreviewedPlan<Value> {
    package let value: Value
    package let plan: Plan
    /// What each step would do.
    package let events: [V1.Events]
}
