import FairShares
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import PortalAutomation
import PortalCore
import PortalImports
import ServiceLifecycle
import Wire

/// Serves the D-REC platform's API under `/api`, so that its integrators' scripts keep working.
package struct PlatformService: Service {
    private static let timeout: Duration = .seconds(20)
    private static let logins: [[String]: HTTPResponse.Status] = [
        ["auth", "login"]: .ok, ["auth", "getaccess"]: .created,
    ]

    let authenticator: Authenticator
    let jobs: JobService
    let chain: any HostChain
    let batcher: ReadingBatcher
    let matches: DeviceMatches = DeviceMatches()

    var context: PortalContext { authenticator.context }

    init(_ services: PortalServices, chain: any HostChain) {
        authenticator = services.authenticator
        jobs = services.jobs
        self.chain = chain
        batcher = ReadingBatcher(services.context, node: services.node)
    }

    package func run() async { await cancelWhenGracefulShutdown { await batcher.run() } }

    func add(to router: Router<some RequestContext>) {
        for prefix in ["api", "Api", "API"] {
            for method: HTTPRequest.Method in [.get, .post, .put, .patch, .delete] {
                router.on(RouterPath("/\(prefix)/**"), method: method) { request, _ in
                    do {
                        return try await respond(to: request)
                    } catch {
                        guard let known = PlatformError(error) else { throw error }
                        return try known.response().telling(error as? ShareExceeded)
                    }
                }
            }
        }
    }

    private func respond(to http: Request) async throws -> Response {
        let names: [String] = http.uri.path.split(separator: "/").dropFirst().map {
            $0.removingPercentEncoding ?? String($0)
        }
        let path: [String] = names.map { $0.lowercased() }
        let method: HTTPRequest.Method = http.method == .head ? .get : http.method
        let query: PlatformFields = PlatformRequest.query(of: http)
        if method == .post, let status = Self.logins[path] {
            return try await logIn(http).response(status)
        }
        if method == .get, let list = PlatformCodes.list(at: path, query) {
            return try list.response()
        }
        guard method != .get || !PlatformRoute.shadowed.contains(path),
            let route = PlatformRoute.all.first(where: { $0.method == method && $0.matches(path) })
        else { throw Self.missing(path) }
        let words: [Substring] = (http.headers[.authorization] ?? "").split(separator: " ")
        let caller: TokenClient = try await caller(
            words.count == 2 && words[0].lowercased() == "bearer" ? String(words[1]) : nil)
        let file: String? = path == ["bulk-upload"] ? jobs.files.temporary() : nil
        defer { if let file { try? FileManager.default.removeItem(atPath: file) } }
        let request: PlatformRequest = try await PlatformRequest(
            self, caller, name: route.segments.firstIndex(of: "*").map { names[$0] } ?? "",
            query: query, body: PlatformBody(http, uploadTo: file),
            idempotencyKey: http.idempotencyKey)
        return try await withThrowingTaskGroup(of: Response?.self) { group in
            group.addTask { try await route.handle(request) }
            group.addTask {
                try await Task.sleep(for: Self.timeout)
                return nil
            }
            defer { group.cancelAll() }
            guard case let response?? = try await group.next() else {
                throw PlatformError(
                    .serviceUnavailable,
                    "The network has not confirmed the request yet. It may still take effect.")
            }
            return response
        }
    }

    /// Only tokens are passwords here, so that nobody bypasses a user's second factor.
    private func logIn(_ http: Request) async throws -> PlatformJSON {
        let token: String? = try await PlatformBody(http, limit: FormValues.byteLimit).json.fields[
            "password"]
        _ = try await caller(token)
        return ["accessToken": .text(token)]
    }

    private func caller(_ token: String?) async throws -> TokenClient {
        // Without HTTP, since this runs for every single reading.
        let caller: TokenClient? = try await authenticator.tokenClient(token ?? "") { key in
            try await chain.read { try $0.message(ProtoKeyValue.self, for: .key(key)) }
                .flatMap { $0.removedAt == 0 ? KeyRoles(rawValue: $0.roles) : nil }
        }
        guard let caller else {
            throw PlatformError(
                .unauthorized,
                "Use an API token (drec_…) as password and bearer token. Create one under People."
            )
        }
        return caller
    }

    private static func missing(_ path: [String]) -> PlatformError {
        let first: String = path.first ?? ""
        return PlatformRoute.alternatives.first { $0.prefixes.contains(where: first.hasPrefix) }
            .map { PlatformError(.notImplemented, "drec does not have this route. " + $0.text) }
            ?? PlatformError(.notFound, "There is no such route.")
    }
}
