import Gateway
import HTTPTypes
import Hummingbird

/// What whoever runs a node asks: whether it lives, whether it is ready, and its metrics.
struct HealthRoutes: Sendable {
    let gateway: any LedgerGateway
    /// The metrics in Prometheus' text format.
    let metrics: @Sendable () -> String
    let metricsAccess: MetricsAccess

    /// Who is sent elsewhere by `/readyz` is a reader: a node that answers rightly is ready,
    /// whatever else is wrong with it. That stands in the answer.
    func add(to table: inout RouteTable) {
        table.add(.get, "/livez", .bytes("Whether the node is alive.", "text/plain")) {
            request, _ in
            HealthRoutes.text("ok\n", request)
        }
        table.add(.get, "/readyz", .bytes("Whether the node is ready.", "text/plain")) {
            request, _ in
            let status = try await gateway.status()
            if let reason = status.notReadyBecause {
                throw Problem.notReady(
                    status.advice.isEmpty ? reason : "\(reason). \(status.advice)")
            }
            let warning = status.warning.map { "warning: \($0)\n" } ?? ""
            return HealthRoutes.text("ok\n" + warning, request)
        }
        table.add(.get, "/metrics", .bytes("Metrics in Prometheus' text format.", "text/plain")) {
            request, _ in
            guard metricsAccess.allows(request.head) else { throw Problem.privateMetrics }
            return HealthRoutes.response(metrics: metrics(), request)
        }
    }

    static func response(metrics: String, _ request: Request) -> Response {
        text(metrics, type: "text/plain; version=0.0.4; charset=utf-8", request)
    }

    private static func text(
        _ text: String, type: String = "text/plain; charset=utf-8", _ request: Request
    ) -> Response {
        Answer(Array(text.utf8), type: type, .none).response(to: request)
    }
}

extension Problem {
    fileprivate static let privateMetrics: Problem = Problem(
        status: .notFound, code: "notFound", title: "The metrics are not public.",
        detail: "The node's operator can set metrics.port, and read them there.")
}
