import Explorer
import HTTPTypes
import Hummingbird
import Logging
import Metrics
import NodeAPI
import NodeRuntime
import PortalAPI

extension NodeRunner {
    /// What a port answers: the reads, for members what they submit, and the pages.
    static func router(
        _ node: DRECNode, audience: Audience, site: PublicSite, events: EventFeed,
        metrics: PrometheusRegistry, metricsAccess: MetricsAccess = .nobody,
        shares: RequestShares? = nil,
        failures: FailedRequests = FailedRequests(), waiting: SlowPages? = nil, logger: Logger
    ) -> Router<BasicRequestContext> {
        let router = makeRouter(
            for: audience, gateway: node.gateway, events: events,
            tokenRecords: EndpointRoutes.tokenRecords, middleware: shares,
            metrics: { text(of: metrics, node, events) }, metricsAccess: metricsAccess,
            report: { failure in
                failures.note(failure)
                logger.error(
                    "request failed",
                    metadata: [
                        "request": "\(failure.requestID)", "route": "\(failure.route)",
                        "code": "\(failure.code)", "error": "\(failure.errorType)",
                    ])
            },
            count: { status in
                Counter(
                    label: "drec_http_responses_refused",
                    dimensions: [("port", "\(audience)"), ("status", "\(status.code)")]
                ).increment()
            })
        PageRoutes(
            gateway: node.gateway, isForMembers: audience == .members, site: site, waiting: waiting,
            commands: ManualHelp.commandHelp
        )
        .add(to: router)
        return router
    }

    static func text(of metrics: PrometheusRegistry, _ node: DRECNode, _ events: EventFeed)
        -> String
    {
        node.show(in: metrics)
        metrics.setGauge("drec_event_listeners", Double(events.listenerCount))
        return metrics.text()
    }
}
