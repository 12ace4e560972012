import AsyncHTTPClient
package import Foundation

/// The proxy that the environment names for addresses with https.
///
/// The client speaks with a proxy by CONNECT alone, which proxies grant to TLS and seldom to
/// anything else, so an address with http is always asked directly.
package struct EnvironmentProxy: Hashable, Sendable {
    package let host: String
    package let port: Int
    private let user: String?
    private let password: String

    /// The one for an address, if there is one: `https_proxy` names it, `no_proxy` the names and
    /// addresses that are asked directly, as this machine always is.
    package init?(for address: URL, environment: [String: String]) {
        func setting(_ name: String) -> String? {
            (environment[name] ?? environment[name.uppercased()]).flatMap { $0.isEmpty ? nil : $0 }
        }
        guard address.scheme == "https", let text = setting("https_proxy"),
            let proxy = URL(string: text.contains("://") ? text : "http://\(text)"),
            proxy.scheme == "http", let host = proxy.host, !host.isEmpty,
            let asked = address.host.map(EnvironmentProxy.bare), !EnvironmentProxy.isHere(asked),
            !EnvironmentProxy.isListed(asked, setting("no_proxy") ?? "")
        else { return nil }
        self.host = EnvironmentProxy.bare(host)
        port = proxy.port ?? 80
        user = proxy.user?.removingPercentEncoding
        password = proxy.password?.removingPercentEncoding ?? ""
    }

    /// As this process' environment says.
    static func own(for address: URL) -> EnvironmentProxy? {
        EnvironmentProxy(for: address, environment: processEnvironment)
    }

    /// Read once, since every access copies all variables.
    private static let processEnvironment: [String: String] = ProcessInfo.processInfo.environment

    var authorization: HTTPClient.Authorization? {
        user.map { .basic(username: $0, password: password) }
    }

    /// A host in lower case, without the brackets of IPv6.
    private static func bare(_ host: String) -> String {
        host.lowercased().trimmingCharacters(in: CharacterSet(charactersIn: "[]"))
    }

    private static func isHere(_ host: String) -> Bool {
        host == "localhost" || host.hasSuffix(".localhost") || host == "::1"
            || host.hasPrefix("127.") && host.allSatisfy { $0 == "." || $0.isNumber }
    }

    private static func isListed(_ host: String, _ list: String) -> Bool {
        list.lowercased().split(whereSeparator: { $0 == "," || $0.isWhitespace }).contains {
            let name = $0.drop { $0 == "*" || $0 == "." }
            return $0 == "*" || !name.isEmpty && (host == name || host.hasSuffix(".\(name)"))
        }
    }
}
