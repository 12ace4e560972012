import Client
import Explorer
import FairShares
import Foundation
import Hummingbird
import Logging
import NodeAPI
import NodeRuntime
import PortalCore
import Primitives
import ServiceLifecycle

/// The parts that a node's HTTP ports have in common.
struct HTTPPorts {
    let node: DRECNode
    let site: PublicSite
    let events: EventFeed
    let metrics: PrometheusRegistry
    let limits: ServerLimits
    let shares: ShareBook
    let logger: Logger
    let failures: FailedRequests = FailedRequests()
    let slowPages: LongRequests = LongRequests(.system)
    private let turns: Turns = Turns(width: max(2, ProcessInfo.processInfo.activeProcessorCount))

    /// - Parameter portal: for the portal's port, whose requests may be an account's.
    func router(
        for audience: Audience, portal: RequestShares.Identification? = nil,
        metricsAccess: MetricsAccess = .nobody
    ) -> Router<
        BasicRequestContext
    > {
        var site: PublicSite = site
        site.isInPortal = audience == .portal
        return NodeRunner.router(
            node, audience: audience, site: site, events: events, metrics: metrics,
            metricsAccess: metricsAccess,
            shares: RequestShares(shares: shares, turns: turns, portal: portal), failures: failures,
            waiting: SlowPages(requests: slowPages, audience: audience), logger: logger)
    }

    /// The public port, the members' port, and the port for metrics if there is one.
    func servers(_ configuration: NodeConfiguration) -> [any Service] {
        let start: StartNotice = StartNotice(ports: 2)
        let servers: [any Service] = [
            (Audience.everyone, configuration.publicHost, configuration.publicPort, "public"),
            (.members, configuration.memberHost, configuration.memberPort, "member"),
        ].map { audience, host, port, name in
            let access: MetricsAccess = MetricsAccess(
                host: host, isBehindProxy: configuration.publicAddress != nil,
                clientHeader: limits.clientHeader)
            let server = NodeRunner.application(
                router(for: audience, metricsAccess: access), host: host, port: port, name: name,
                limits: limits,
                lastingPaths: PageRoutes.lastingPaths, logger: logger, listens: start.listens)
            return ListeningServer(server: server, host: host, port: port)
        }
        guard configuration.metricsPort > 0 else { return servers }
        return servers + [metricsServer(configuration.metricsHost, configuration.metricsPort)]
    }

    private func metricsServer(_ host: String, _ port: Int) -> any Service {
        let router: Router<BasicRequestContext> = makeMetricsRouter { [metrics, node, events] in
            NodeRunner.text(of: metrics, node, events)
        }
        let server = NodeRunner.application(
            router, host: host, port: port, name: "metrics", limits: limits, logger: logger)
        return ListeningServer(server: server, host: host, port: port)
    }
}
