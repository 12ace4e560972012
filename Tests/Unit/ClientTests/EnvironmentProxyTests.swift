import Client
import Foundation
import Testing

/// Which proxy the environment names for a node's address.
@Suite struct EnvironmentProxyTests {
    private func proxy(_ address: String, _ environment: [String: String]) throws -> String? {
        let address = try #require(URL(string: address))
        return EnvironmentProxy(for: address, environment: environment).map {
            "\($0.host):\($0.port)"
        }
    }

    @Test(
        "addresses with https go through the proxy of https_proxy",
        arguments: [
            ("https_proxy", "http://proxy.example:3128", "proxy.example:3128"),
            ("HTTPS_PROXY", "proxy.example:3128", "proxy.example:3128"),
            ("https_proxy", "http://me:secret@proxy.example", "proxy.example:80"),
            ("https_proxy", "http://[::7]:3128/", "::7:3128"),
            ("https_proxy", "", nil), ("https_proxy", "socks5://proxy.example", nil),
            ("http_proxy", "http://proxy.example:3128", nil),
        ])
    func named(name: String, value: String, expected: String?) throws {
        #expect(try proxy("https://node.example", [name: value]) == expected)
        #expect(try proxy("http://node.example", [name: value]) == nil)
    }

    @Test(
        "this machine and what no_proxy names are asked directly",
        arguments: [
            ("https://localhost:8080", "", true), ("https://127.0.0.9", "", true),
            ("https://[::1]:8080", "", true), ("https://a.localhost", "", true),
            ("https://node.example", "other.example, NODE.example", true),
            ("https://south.node.example", ".node.example", true),
            ("https://south.node.example", "*.node.example", true),
            ("https://node.example", "*", true), ("https://10.0.0.7", "10.0.0.7", true),
            ("https://node.example", "ode.example", false), ("https://node.example", ", .", false),
            ("https://127.example", "", false),
        ])
    func direct(address: String, list: String, isDirect: Bool) throws {
        let environment = ["https_proxy": "http://proxy.example:1", "no_proxy": list]
        #expect((try proxy(address, environment) == nil) == isDirect)
    }
}
