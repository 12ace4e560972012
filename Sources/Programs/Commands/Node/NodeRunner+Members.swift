import Gateway
import NodeRuntime

extension NodeRunner {
    static func memberChecks(_ node: DRECNode, _ configuration: NodeConfiguration) -> [TroubleWatch
        .Check]
    {
        [
            .init("the membership") { try await node.membershipTroubles() },
            .init("the settings") { configuration.memberTroubles },
        ]
    }
}

extension NodeConfiguration {
    /// Reads the file again, so that a change needs no restart.
    func observerList() throws -> MemberExchange.ObserverList? {
        try observers.file.map { try AdmittedObservers.list(in: $0, "observers") }
    }

    fileprivate var memberTroubles: [NodeTrouble] {
        var troubles: [NodeTrouble] = []
        if portal != nil, voteKey == nil, profilesFrom == nil {
            troubles.append(
                NodeTrouble(
                    .settings, "this portal gets no profiles or documents",
                    advice: "Name your authority in profilesFrom."))
        }
        do { _ = try observerList() } catch {
            troubles.append(
                NodeTrouble(
                    .settings, "\(error)",
                    advice: "Correct it. Until then the earlier list applies."))
        }
        return troubles
    }
}
