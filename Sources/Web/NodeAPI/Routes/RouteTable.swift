import Gateway
import HTTPTypes
import Hummingbird

/// Routes on their way into a router: with each path go `OPTIONS`, `HEAD` where there is `GET`, and
/// an answer 405 that names the methods there are.
struct RouteTable {
    typealias Handler = @Sendable (Request, BasicRequestContext) async throws -> Response

    /// What a route is said to do, and what it does.
    struct Route {
        let operation: OpenAPI.Operation
        let tag: OpenAPI.Tag
        let handler: Handler
    }

    private static let methods: [HTTPRequest.Method] = [
        .get, .post, .put, .patch, .delete, .trace, .connect,
    ]
    let gateway: any LedgerGateway
    /// Under which the description has the routes that are added from now on.
    var tag = OpenAPI.Tag.node
    /// By path and method.
    private(set) var routes: [String: [HTTPRequest.Method: Route]] = [:]

    init(gateway: any LedgerGateway) { self.gateway = gateway }

    mutating func add(
        _ method: HTTPRequest.Method, _ path: String, _ operation: OpenAPI.Operation,
        _ handler: @escaping Handler
    ) {
        routes[path, default: [:]][method] = Route(operation: operation, tag: tag, handler: handler)
    }

    func install(in router: Router<BasicRequestContext>) {
        for (path, routes) in routes.sorted(by: { $0.key < $1.key }) {
            let allow = RouteTable.allow(Set(routes.keys))
            let isRead = routes[.get] != nil
            let refuse: Handler = { _, _ in throw Problem.methodNotAllowed(allow: allow) }
            for method in RouteTable.methods {
                router.on(RouterPath(path), method: method, use: routes[method]?.handler ?? refuse)
            }
            let isOpen = isRead && !MemberRoutes.own(path)
            router.on(RouterPath(path), method: .options) { _, _ in
                RouteTable.preflight(allow: allow, isOpen: isOpen)
            }
            if !isRead { router.on(RouterPath(path), method: .head, use: refuse) }
        }
    }

    private static func allow(_ methods: Set<HTTPRequest.Method>) -> String {
        var names: [String] = []
        for method in RouteTable.methods where methods.contains(method) {
            names += method == .get ? ["GET", "HEAD"] : [method.rawValue]
        }
        return (names + ["OPTIONS"]).joined(separator: ", ")
    }

    /// Pages of other origins may read what anyone may; they may not write.
    private static func preflight(allow: String, isOpen: Bool) -> Response {
        var response = Response(status: .noContent, headers: [.allow: allow])
        if isOpen {
            response.headers[.accessControlAllowMethods] = "GET, HEAD, OPTIONS"
            response.headers[.accessControlAllowHeaders] = "Accept, If-None-Match, Last-Event-ID"
            response.headers[.accessControlMaxAge] = "86400"
        }
        response.headers[.contentLength] = nil
        return response
    }
}
