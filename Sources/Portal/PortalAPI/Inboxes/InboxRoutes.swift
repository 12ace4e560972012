import Client
import FairShares
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Localization
import NIOCore
import PortalCore
import PortalImports
import Primitives

/// The parts of InfluxDB's and Prospect's interfaces that senders of data need.
final class InboxRoutes: Sendable {
    private let context: PortalContext
    private let writer: InboxWriter
    /// Large bodies are parsed one at a time, so that they occupy only one core.
    private let parsing: AsyncLock = AsyncLock()

    init(_ context: PortalContext) {
        self.context = context
        writer = InboxWriter(context.store)
    }

    func add(to router: Router<some RequestContext>) {
        func on(
            _ method: HTTPRequest.Method, _ path: String, _ kind: Inbox.Kind,
            _ handle: @escaping @Sendable (InboxRequest) async throws -> InboxResponse
        ) {
            router.on(RouterPath(path), method: method) { request, _ in
                do {
                    return try await self.admit(request, to: kind, handle).response
                } catch let refusal as InboxResponse {
                    return refusal.response
                } catch let exceeded as ShareExceeded {
                    // Telegraf repeats a write after 503, but drops it after most 4xx statuses.
                    return InboxResponse(.serviceUnavailable, exceeded.description).response
                        .telling(exceeded)
                } catch let error where FullDisk.isCause(of: error) {
                    return InboxResponse(.serviceUnavailable, FullDisk.phrase.description).response
                }
            }
        }
        router.get("/ping") { _, _ in InboxResponse(status: .noContent).response }
        router.get("/health") { _, _ in
            InboxResponse(status: .ok, json: ["name": "influxdb", "status": "pass"]).response
        }
        for path in ["/write", "/api/v2/write"] {
            on(.post, path, .counters) { try await $0.write() }
        }
        on(.get, "/query", .counters) { try await $0.answerQuery() }
        on(.post, "/query", .counters) { try await $0.answerQuery() }
        // Grott can use HTTPS only in its version 2 mode, which looks these up.
        on(.get, "/api/v2/buckets", .counters) { $0.lookUp("buckets", by: "name") }
        on(.get, "/api/v2/orgs", .counters) { $0.lookUp("orgs", by: "org") }
        for name in ["payments", "payments_ts"] {
            on(.post, Inbox.prospectPath + name, .payments) { try await $0.storePayments() }
        }
        for name in ["installations", "customers", "agents"] {
            on(.post, Inbox.prospectPath + name, .payments) { try await $0.discard() }
        }
    }

    private func admit(
        _ http: Request, to kind: Inbox.Kind, _ handle: (InboxRequest) async throws -> InboxResponse
    ) async throws -> InboxResponse {
        let query: FormValues = FormValues(encoded: http.uri.query ?? "")
        guard let connection = try await context.store.inbox(withSecret: Self.secret(of: http)),
            connection.inboxKind == kind, connection.state == .active,
            !connection.sealedSeed.isEmpty
        else { throw InboxResponse(.unauthorized, "authorization failed") }
        // Its secret may have been replaced since the backup. Senders repeat a request after 503.
        if let key = connection.key, try await context.store.isPaused(key) {
            throw InboxResponse(.serviceUnavailable, KeyIsPaused.phrase.description)
        }
        let lease: ShareBook.Lease = try context.shares.hold(
            of: .inboxRequests, for: .account(connection.account))
        defer { lease.release() }
        let request: InboxRequest = InboxRequest(
            http: http, query: query, storage: InboxStorage(connection, writer, context),
            parsing: parsing)
        do {
            let response: InboxResponse = try await handle(request)
            try await request.storage.noteContact(problem: response.problem)
            return response
        } catch let refusal as InboxResponse {
            try await request.storage.noteContact(problem: refusal.problem)
            return refusal
        }
    }

    /// The secret or token in a request's query or header; empty if it has none.
    static func secret(of request: Request) -> String {
        FormValues(encoded: request.uri.query ?? "").filled("p")
            ?? secret(in: request.headers[.authorization] ?? "")
    }

    /// Clients of InfluxDB 2 send `Token user:password` to version 1.8.
    private static func secret(in header: String) -> String {
        let words: [Substring] = header.split(separator: " ", maxSplits: 1)
        guard words.count == 2 else { return "" }
        let credentials: String =
            switch words[0].lowercased() {
            case "token", "bearer": String(words[1])
            case "basic":
                String(decoding: Data(base64Encoded: String(words[1])) ?? Data(), as: UTF8.self)
            default: ""
            }
        return String(credentials.split(separator: ":").last ?? "")
    }
}
