package import Hummingbird
package import HummingbirdCore
package import Logging
package import NIOCore

/// A port of the node: its routes behind its limits, for the application and for tests.
///
/// - Parameters:
///   - address: where it listens.
///   - lastingPaths: where the answer is the same as long as the process runs.
///   - onServerRunning: told of the listening channel.
package func makePort(
    _ router: Router<BasicRequestContext>, limits: ServerLimits, address: BindAddress,
    lastingPaths: Set<String> = [], logger: Logger? = nil,
    onServerRunning: @escaping @Sendable (any Channel) async -> Void
) -> Application<PortResponder> {
    let responder = PortResponder(router, limits: limits, lastingPaths: lastingPaths)
    return Application(
        responder: responder,
        server: .http1(configuration: limits.http1(ConnectionTable(limits), responder)),
        configuration: limits.configuration(address: address),
        onServerRunning: onServerRunning, logger: logger)
}
