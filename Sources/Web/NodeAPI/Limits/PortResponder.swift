import FairShares
import HTTPTypes
package import Hummingbird
import NIOCore

/// What stands before a port's routes: it counts requests of each client, and says so.
package struct PortResponder: HTTPResponder {
    /// A request's context, before the routes have one.
    package struct Context: InitializableFromSource {
        let routes: BasicRequestContext
        let address: SocketAddress?

        package init(source: ApplicationRequestContextSource) {
            routes = BasicRequestContext(source: source)
            address = source.channel.remoteAddress
        }
    }

    private let routes: any HTTPResponder<BasicRequestContext>
    private let ready: ReadyAnswers
    private let limits: ServerLimits
    private let allowance: RequestAllowance?
    private let listeners: ListenerTable
    private let policy: String
    private let clientHeader: HTTPField.Name?

    /// - Parameter lastingPaths: where the answer is the same as long as the process runs.
    package init(
        _ router: Router<BasicRequestContext>, limits: ServerLimits, lastingPaths: Set<String> = []
    ) {
        routes = router.buildResponder()
        ready = ReadyAnswers(bytes: limits.readyBytes, lastingPaths: lastingPaths)
        self.limits = limits
        allowance = RequestAllowance(limits)
        listeners = ListenerTable(limit: limits.listenersPerAddress)
        let window =
            (limits.burst + limits.requestsPerSecond - 1) / max(1, limits.requestsPerSecond)
        policy = "\"client\";q=\(limits.burst);w=\(max(1, window))"
        clientHeader = limits.clientHeader.flatMap { HTTPField.Name($0) }
    }

    package func respond(to request: Request, context: Context) async throws -> Response {
        let client = client(of: request.head, from: context.address)
        let verdict = count(client)
        var response: Response
        if let verdict, !verdict.isAllowed {
            response = ProblemMiddleware.dress(
                Problem.tooManyRequests(after: verdict.seconds).response, for: request)
        } else if let reply = ready.reply(to: request.head) {
            response = reply.response
        } else {
            response = try await answer(to: request, of: client, context)
        }
        if let verdict { response.headers.tell(policy, verdict) }
        return response
    }

    /// The same without a task; nil where it is not ready or not allowed, and nothing was counted.
    func replyAtOnce(to request: HTTPRequest, from address: SocketAddress?) -> ReadyAnswers.Reply? {
        guard var reply = ready.reply(to: request) else { return nil }
        guard let verdict = count(client(of: request, from: address)) else { return reply }
        guard verdict.isAllowed else { return nil }
        reply.ownFields = [:]
        reply.ownFields?.tell(policy, verdict)
        return reply
    }

    private func count(_ client: ClientAddress?) -> RequestAllowance.Decision? {
        client.flatMap { allowance?.take($0, at: NIODeadline.now().uptimeNanoseconds) }
    }

    /// What is not kept ready.
    private func answer(
        to request: Request, of client: ClientAddress?, _ context: Context
    ) async throws -> Response {
        // Shares count by visitor, without learning the address.
        let visitor: Consumer? = client.map { .visitor($0.hashValue) }
        let routed: Response = try await Consumer.$current.withValue(visitor) {
            try await routes.respond(to: request, context: context.routes)
        }
        let response = try await ready.keeping(routed, to: request)
        let isEndless = response.headers[.contentType] == PublicRoutes.eventType
        guard isEndless, request.method == .get else { return response }
        let place = client.flatMap { listeners.place(for: $0) }
        guard client == nil || place != nil else {
            return ProblemMiddleware.dress(Problem.tooManyListenersOfOne.response, for: request)
        }
        return PortResponder.ending(response, with: request, holding: place)
    }

    /// An answer without an end, which ends when its client closes the connection, also on one side
    /// only: otherwise that is seen when there is something to tell, and the listener's place is
    /// taken until then.
    private static func ending(
        _ response: Response, with request: Request, holding place: ListenerTable.Place?
    ) -> Response {
        var response = response
        let body = response.body
        response.body = ResponseBody { writer in
            defer { withExtendedLifetime(place) {} }
            try await request.body.consumeWithCancellationOnInboundClose { _ in
                try await body.write(writer)
            }
        }
        return response
    }

    /// Whose allowance a request is taken from; nil where it is nobody's.
    private func client(of request: HTTPRequest, from remote: SocketAddress?) -> ClientAddress? {
        guard let address = ClientAddress(remote) else { return nil }
        guard address.isLoopback || limits.isProxy(remote) else { return address }
        // The last address is the one that the proxy itself has seen.
        if let clientHeader, let text = request.headerFields[values: clientHeader].last,
            let last = text.split(separator: ",", omittingEmptySubsequences: false).last,
            let named = ClientAddress(text: last)
        {
            return named
        }
        return limits.limitsLoopback || !address.isLoopback ? address : nil
    }
}

extension HTTPFields {
    private static let policyName = HTTPField.Name("RateLimit-Policy")
    private static let limitName = HTTPField.Name("RateLimit")

    /// Says what is left to the client (draft-ietf-httpapi-ratelimit-headers).
    fileprivate mutating func tell(_ policy: String, _ verdict: RequestAllowance.Decision) {
        guard let policyName = HTTPFields.policyName, let limitName = HTTPFields.limitName
        else { return }
        self[policyName] = policy
        self[limitName] = "\"client\";r=\(verdict.remaining);t=\(verdict.seconds)"
    }
}

extension Problem {
    static func tooManyRequests(after seconds: UInt64) -> Problem {
        Problem(
            status: .tooManyRequests, code: "tooManyRequests",
            title: "Too many requests from this address.",
            detail: "Retry in \(seconds) s, and stay within RateLimit-Policy.",
            headers: [.retryAfter: String(seconds)])
    }

    static let tooManyListenersOfOne = Problem(
        status: .tooManyRequests, code: "tooManyListeners",
        title: "This address has reached its limit of event streams.",
        headers: [.retryAfter: "10"])
}
