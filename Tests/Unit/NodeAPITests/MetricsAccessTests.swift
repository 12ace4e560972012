import HTTPTypes
import Testing

@testable import NodeAPI

@Suite("Who gets the metrics")
struct MetricsAccessTests {
    private func isAllowed(
        host: String = "127.0.0.1", isBehindProxy: Bool = false, clientHeader: String? = nil,
        asking authority: String? = "127.0.0.1:8080", header: String = "Accept"
    ) throws -> Bool {
        let request = HTTPRequest(
            method: .get, scheme: "http", authority: authority, path: "/metrics",
            headerFields: [try #require(HTTPField.Name(header)): "192.0.2.1"])
        return MetricsAccess(host: host, isBehindProxy: isBehindProxy, clientHeader: clientHeader)
            .allows(request)
    }

    @Test(
        "A program on this machine does",
        arguments: ["127.0.0.1:8080", "127.0.0.1", "localhost:9", "[::1]:8080"])
    func direct(authority: String) throws {
        #expect(try isAllowed(asking: authority))
        #expect(try isAllowed(host: "::1", asking: authority))
        #expect(try isAllowed(isBehindProxy: true, clientHeader: "Visitor", asking: authority))
    }

    @Test(
        "A forwarded request does not",
        arguments: [
            "X-Forwarded-For", "X-Forwarded-Proto", "Forwarded", "Via", "X-Real-IP", "visitor",
        ])
    func forwarded(header: String) throws {
        #expect(try !isAllowed(clientHeader: "Visitor", header: header))
    }

    @Test(
        "Nor does one for another host",
        arguments: ["drec.example", "localhost.example", "127.0.0.1.example", "192.0.2.1:80", nil])
    func otherHost(authority: String?) throws {
        #expect(try !isAllowed(asking: authority))
    }

    @Test("Nobody does where visitors could look local")
    func published() throws {
        for host in ["0.0.0.0", "::", "192.0.2.1", "node.example"] {
            #expect(try !isAllowed(host: host))
        }
        #expect(try !isAllowed(isBehindProxy: true))
    }
}
