package import Hummingbird

/// Builds the port that has only the metrics. It is never published, so it answers everybody.
package func makeMetricsRouter(
    _ metrics: @escaping @Sendable () -> String
) -> Router<BasicRequestContext> {
    let router: Router<BasicRequestContext> = Router(options: .autoGenerateHeadEndpoints)
    router.get("/metrics") { request, _ in HealthRoutes.response(metrics: metrics(), request) }
    return router
}
