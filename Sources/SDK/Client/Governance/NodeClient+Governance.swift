import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// The network's settings, as a node reports them.
extension NodeClient {
    /// When the network switched to these rules or later ones; nil if it has not.
    func start(ofRules rules: UInt64) async throws -> Timestamp? {
        try await all(.parameters).filter { $0.status != .pending && $0.parameters.rules >= rules }
            .map(\.effective).min()
    }

    /// Each country's latest yield, even if it is still pending.
    package func latestYields() async throws -> [String: ProtoYield] {
        var yields: [String: ProtoYield] = [:]
        for item in try await all(.yields()) {
            var yield = ProtoYield()
            yield.kwhPerKwp = item.kilowattHoursPerKilowattPeak
            yield.monthFactorsPpm = item.monthFactorsPPM
            yield.source = item.source
            yields[item.country.description] = yield
        }
        return yields
    }

    /// The latest policy that takes effect by a given time.
    package func policy(at time: Timestamp) async throws -> ProtoRoutePolicy {
        let found = try await policyChanges().first { $0.effective <= time }
        guard let found else { return try await genesis().routes?.policy ?? .initial }
        return ProtoRoutePolicy(found.policy)
    }

    /// The latest first. Nodes of 0.6.0 have them only in their log.
    package func policyChanges() async throws -> [WithJSON<V1.PolicyChange>] {
        if let items = try await allIfSupported(ListResource.policies.withJSON) { return items }
        let log = ListResource<LoggedPolicy>(
            ListResource.transactions(action: .setRoutePolicy).path)
        return try await all(log).map { try $0.change() }.sorted { $0.effective > $1.effective }
    }

    /// A programme's latest terms; nil if there is no such programme.
    package func programme(_ number: UInt64) async throws -> V1.Programme? {
        try await all(.programmes).first { $0.number == number }
    }
}

/// A transaction that set the policy, with the policy's JSON untouched.
private struct LoggedPolicy: V1.Response {
    struct Action: V1.Response {
        let policy: CanonicalJSON
    }

    let action: Action
    let events: V1.Events
    let time: Timestamp

    func change() throws -> WithJSON<V1.PolicyChange> {
        let effective = events.first(V1.RouteChanged.self)?.effective ?? time
        let json: CanonicalJSON = ["effective": .string("\(effective)"), "policy": action.policy]
        return try json.decoded()
    }
}
