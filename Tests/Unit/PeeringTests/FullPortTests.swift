import Peering
import Primitives
import Testing

/// A port that others fill with connections on which nothing happens.
@Suite(.timeLimit(.minutes(10))) struct FullPortTests {
    /// A node with the limits of production, but that who says nothing is never sent away for it.
    private func crowded(
        observers: ObserverPolicy, _ body: (TestNode) async throws -> Void
    ) async throws {
        let node = try TestNode(0, members: [0, 1], observers: observers) {
            $0.perHost = PeeringLimits().perHost
        }
        try await running([node]) {
            let port = await node.port
            var crowd: [RawPeer] = []
            for _ in 0..<(2 * PeeringLimits().halfOpen) {
                crowd.append(try await RawPeer.plain(port: port))
            }
            try await body(node)
            for peer in crowd { peer.close() }
        }
    }

    @Test("an authority and an observer get in at their first attempt", arguments: [1, 2])
    func firstAttempt(key: Int) async throws {
        let newcomer = try TestNode(key, members: [0, 1])
        try await crowded(observers: .anyone) { node in
            try await running([newcomer]) {
                await newcomer.find(node)
                #expect(await newcomer.log.connected(node.key) == .authority)
                #expect(newcomer.status(node.key)?.lastEnd == nil)
                let role = await node.log.connected(newcomer.key)
                #expect(role == (key == 1 ? .authority : .observer))
            }
        }
    }
}
