package import Gateway
package import Hummingbird
package import LedgerSchema
import Synchronization

/// Whom a port serves.
package enum Audience: Sendable {
    /// Anyone: reads only.
    case everyone
    /// Members: the same reads, and what they submit.
    case members
    /// The portal's users: the same reads, and token routes that the portal adds.
    case portal
}

/// Builds all that a port of the node answers, but for the pages; application and tests use this.
///
/// Every answer passes through the problem documents' layer, also those of routes that are added to
/// the router afterwards.
///
/// - Parameters:
///   - audience: whether the routes of members are there at all.
///   - tokenRecords: the responses of the portal's token routes, for the OpenAPI document.
///   - metrics: the metrics in Prometheus' text format.
///   - metricsAccess: who gets them on this port.
///   - report: told of each request that failed on the node's side.
///   - count: told of each response with status 429 or 5xx.
///   - events: where listeners hear from; the port's own where none is given.
///   - middleware: runs around every route, inside the layer of problem documents.
package func makeRouter(
    for audience: Audience, gateway: any LedgerGateway, events: EventFeed? = nil,
    tokenRecords: [RecordType] = [],
    middleware: (any MiddlewareProtocol<Request, Response, BasicRequestContext>)? = nil,
    metrics: @escaping @Sendable () -> String,
    metricsAccess: MetricsAccess = .directRequests(clientHeader: nil),
    report: @escaping @Sendable (FailureReport) -> Void,
    count: @escaping @Sendable (HTTPResponse.Status) -> Void = { _ in }
) -> Router<BasicRequestContext> {
    let router = Router(
        context: BasicRequestContext.self, options: .autoGenerateHeadEndpoints)
    router.add(middleware: ProblemMiddleware(report: report, count: count))
    if let middleware { router.add(middleware: middleware) }
    let events = events ?? EventFeed(gateway: gateway)
    let health: HealthRoutes = .init(
        gateway: gateway, metrics: metrics, metricsAccess: metricsAccess)
    routeTable(for: audience, events: events, tokenRecords: tokenRecords, health: health)
        .install(in: router)
    return router
}

/// The routes of a port as text, `GET /v1/status`, in ascending order.
package func routeNames(for audience: Audience, gateway: any LedgerGateway) -> [String] {
    let events = EventFeed(gateway: gateway)
    let health: HealthRoutes = .init(gateway: gateway, metrics: { "" }, metricsAccess: .nobody)
    let table = routeTable(for: audience, events: events, tokenRecords: [], health: health)
    return table.routes.flatMap { path, routes in
        routes.keys.map { "\($0.rawValue) \(path)" }
    }.sorted()
}

private func routeTable(
    for audience: Audience, events: EventFeed, tokenRecords: [RecordType], health: HealthRoutes
) -> RouteTable {
    let gateway = events.gateway
    var table = RouteTable(gateway: gateway)
    health.add(to: &table)
    PublicRoutes(gateway: gateway, events: events).add(to: &table)
    if audience == .members { MemberRoutes(gateway: gateway).add(to: &table) }
    table.tag = .node
    // A place first, so that the document describes its own address.
    let operation = OpenAPI.Operation.bytes("This document.", "application/json")
    table.add(.get, OpenAPI.path, operation) { _, _ in throw Problem.notFound }
    let description = RouteDescription(of: table, for: audience, tokenRecords: tokenRecords)
    table.add(.get, OpenAPI.path, operation) { request, _ in
        description.answer.response(to: request)
    }
    return table
}

/// The description of a port's routes, made when it is first asked for.
private final class RouteDescription: Sendable {
    private let table: RouteTable
    private let audience: Audience
    private let tokenRecords: [RecordType]
    private let made = Mutex<Answer?>(nil)

    init(of table: RouteTable, for audience: Audience, tokenRecords: [RecordType]) {
        self.table = table
        self.audience = audience
        self.tokenRecords = tokenRecords
    }

    var answer: Answer {
        made.withLock { made in
            if let made { return made }
            let answer = Answer(
                OpenAPI.document(of: table, for: audience, tokenRecords: tokenRecords), .head)
            made = answer
            return answer
        }
    }
}
