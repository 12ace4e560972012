import Ledger
package import Localization
import Primitives
package import Wire

extension Signer {
    /// Carries out an operation once and whole: plans a round, uploads, signs, submits, and plans
    /// again until the procedure is done.
    ///
    /// - Parameters:
    ///   - confirm: gets the first round's consequences before it is signed, and again if a new
    ///     plan has others. It throws to stop.
    ///   - procedure: only reads, and fills the plan. It may run many times.
    /// - Throws: a refusal, after which nothing more follows; ``KeyOfOtherRequest``; or another
    ///   failure, after which a run with the same key finishes the operation.
    package func run<Value>(
        _ request: OperationRequest, channel: ProtoChannel,
        confirm: (Phrase) async throws -> Void = { _ in },
        _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value> {
        var request: OperationRequest = request
        if let store = request.store.take() {
            return try await store.run(
                request, by: self, channel: channel, confirm: confirm, procedure)
        }
        var runner: Runner<Value> = try await .init(request, by: self, channel: channel)
        return try await runner.run(procedure, confirm: confirm)
    }

    /// The plan of an operation's first round, tried on the ledger's present state.
    package func preview<Value>(_ procedure: (Plan) async throws -> Value) async throws
        -> PreviewedPlan<Value>
    {
        let plan: Plan = try await blankPlan()
        plan.isPreview = true
        let value: Value = try await procedure(plan)
        return PreviewedPlan(value: value, plan: plan, events: try await client.dryRun(plan))
    }

    func blankPlan() async throws -> Plan {
        Plan(
            by: self, network: try await genesis().hash,
            seed: Array(OperationRequest.randomKey().utf8), earlier: [], lostRaces: 0)
    }
}

extension Plan {
    /// The events that the steps so far would have, for a procedure that words its consequences
    /// from them.
    ///
    /// - Throws: the ledger's refusal.
    package func tried() async throws -> [V1.Events] {
        try await steps.first?.signer.client.dryRun(self) ?? []
    }
}
