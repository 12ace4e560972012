import Gateway
import Metrics
import PortalAutomation
import PortalCore
import Primitives
import ServiceLifecycle

/// A node's portal, as its operator watches it.
struct RunningPortal: Sendable {
    let portal: PortalServices
    /// Its port, and the service behind `/api`.
    let others: [any Service]
    /// Whether it is behind a proxy whose header the node does not read.
    let cannotTellVisitorsApart: Bool

    var services: [any Service] { [portal] + others }
    var gracePeriod: any Service { GracePeriod(for: portal.context.longRequests) }
    var failingRoutines: Int { portal.scheduler.failingRoutines.count }

    /// Also updates the metrics. Failures of accounts' own orders and sources are only counted,
    /// since any account could otherwise wake the operator.
    func troubles() async throws -> [NodeTrouble] {
        let health: PortalHealth = try await portal.health()
        Gauge(label: "drec_portal_mail_waiting_seconds").record(health.mailSeconds)
        Gauge(label: "drec_portal_orders_failing").record(health.failingOrders)
        Gauge(label: "drec_portal_sources_failing")
            .record(health.failingDatabases.count + health.failingConnections)
        var troubles: [NodeTrouble] = health.failingRoutines.map {
            NodeTrouble(
                .routine, "the portal's routine \($0) fails repeatedly",
                advice: "The log has its error. It is retried after a growing pause.")
        }
        if health.hasMailFailed {
            let age: String = Lapse.words(milliseconds: health.mailSeconds * 1_000)
            troubles.append(
                NodeTrouble(
                    .mail, "mail cannot be sent; the oldest has waited \(age)",
                    advice: portal.channels.mailer == nil
                        ? "Set portal.mail. The mail stays queued."
                        : "Look for \"mail\" in the log. The mail stays queued."))
        }
        troubles += health.failingDatabases.map {
            NodeTrouble(
                .source, "the source \($0) fails", advice: "drec node source list shows why.")
        }
        if cannotTellVisitorsApart {
            troubles.append(
                NodeTrouble(
                    .settings, "all visitors of the portal share one visitor's limits",
                    advice:
                        "Set limits.clientHeader to the header in which the proxy names clients."
                ))
        }
        return troubles
    }
}
