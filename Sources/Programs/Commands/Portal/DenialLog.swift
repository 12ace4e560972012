import FairShares
import HTTPTypes
import Hummingbird
import Logging
import Primitives
import Synchronization

/// Logs the portal's responses with status 401 or 403.
///
/// A line names the route's pattern and never the URL, which may hold a secret.
final class DenialLog: RouterMiddleware, Sendable {
    typealias Context = BasicRequestContext

    private struct Minute {
        let start: ContinuousClock.Instant
        /// By sender, so that strangers cannot hide the denials of an account.
        var counts: [String: Int] = [:]
    }

    /// For each account, and for all strangers together, so that nobody can fill the disk.
    private static let linesPerMinute: Int = 20

    private let logger: Logger
    private let minute: Mutex<Minute> = Mutex(Minute(start: ContinuousClock.now))

    init(logger: Logger) { self.logger = logger }

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        let response: Response = try await next(request, context)
        guard response.status == .unauthorized || response.status == .forbidden else {
            return response
        }
        let sender: String = Self.name(of: Consumer.current)
        guard countDenial(of: sender) <= Self.linesPerMinute else { return response }
        let route: String = context.endpointPath ?? ""
        let metadata: Logger.Metadata = [
            "account": "\(sender)", "method": "\(request.method.rawValue)", "route": "\(route)",
            "status": "\(response.status.code)",
        ]
        logger.info("access denied", metadata: metadata, source: "Portal")
        return response
    }

    private static func name(of consumer: Consumer?) -> String {
        guard case .account(let account)? = consumer else { return "none" }
        return account.description
    }

    /// Returns the sender's number of denials in the current minute, including this one.
    private func countDenial(of sender: String) -> Int {
        let now: ContinuousClock.Instant = ContinuousClock.now
        return minute.withLock { current in
            if current.start.duration(to: now) >= .seconds(60) { current = Minute(start: now) }
            let count: Int = current.counts[sender, default: 0] + 1
            current.counts[sender] = count
            return count
        }
    }
}
