import HTTPTypes

/// Whom a port gives the metrics, which are for the node's operator only.
package enum MetricsAccess: Equatable, Sendable {
    case nobody
    /// Programs on this machine that ask the port themselves. The port must listen on a loopback
    /// address only.
    ///
    /// - Parameter clientHeader: the header in which the operator's proxy names each visitor.
    case directRequests(clientHeader: String?)

    /// A port is closed if the node cannot tell its visitors from local programs. That is so if it
    /// listens beyond this machine, where a container's port mapping may hide their addresses, and
    /// behind a proxy that does not name them.
    package init(host: String, isBehindProxy: Bool, clientHeader: String?) {
        let isClosed: Bool = !Self.isLoopback(host) || isBehindProxy && clientHeader == nil
        self = isClosed ? .nobody : .directRequests(clientHeader: clientHeader)
    }

    func allows(_ request: HTTPRequest) -> Bool {
        guard case .directRequests(let clientHeader) = self else { return false }
        let ownHeader: String = clientHeader?.lowercased() ?? ""
        let isForwarded: Bool = request.headerFields.map(\.name.canonicalName).contains { name in
            [ownHeader, "via"].contains(name) || name.contains("forwarded")
                || name.hasSuffix("-ip")
        }
        return !isForwarded && Self.isLoopback(request.authority ?? "")
    }

    /// - Parameter host: a name or an address, with or without a port.
    private static func isLoopback(_ host: String) -> Bool {
        host.prefix { $0 != ":" }.lowercased() == "localhost"
            || ClientAddress(text: host)?.isLoopback == true
    }
}
