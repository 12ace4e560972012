import NIOCore
import NIOEmbedded
import Testing

@testable import NodeAPI

@Suite("Connections that give way")
struct ConnectionTableTests {
    /// Closing takes a moment, in which many more may come.
    @Test("Each newcomer of a burst takes the place of another one")
    func burst() throws {
        var limits = ServerLimits()
        limits.connections = 3
        let table = ConnectionTable(limits)
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: 1)
        let channels = (0..<8).map { _ in EmbeddedChannel() }
        for (index, channel) in channels.enumerated() {
            try channel.connect(to: address).wait()
            _ = table.admit(channel, at: UInt64(index + 1))
        }
        #expect(channels.map(\.isActive) == (0..<8).map { $0 >= 5 })
    }
}
