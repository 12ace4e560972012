import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// The network's settings, as a node reports them.
extension NodeClient {
    /// The time from which the network's rules have had a difference; nil if they lack it.
    func start(of difference: (Rules) -> Bool) async throws -> Timestamp? {
        try await parameterChanges(with: difference).map(\.effective).min()
    }

    /// The parameters that are or were in force with a difference of the rules.
    func parameterChanges(with difference: (Rules) -> Bool) async throws -> [V1.ParametersChange] {
        try await all(.parameters).filter {
            $0.status != .pending && difference(Rules($0.parameters))
        }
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
        let found = try await all(.policies).first { $0.effective <= time }
        guard let found else { return try await genesis().routes?.policy ?? .initial }
        return ProtoRoutePolicy(found.policy)
    }

    /// A programme's latest terms; nil if there is no such programme.
    package func programme(_ number: UInt64) async throws -> V1.Programme? {
        try await all(.programmes).first { $0.number == number }
    }
}
