import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import NIOCore
import Primitives
import Wire

/// The routes of members: they submit transactions, try reads out, and keep profiles off the chain.
///
/// What a member may do is judged by the signatures in what is sent, never by who sends it.
struct MemberRoutes: Sendable {
    /// JSON bodies in bytes; base64 and field names make them larger than the transaction.
    static let jsonLimit = 1_024 * 1_024
    /// The longest body that any route takes, in bytes.
    static let bodyLimit = max(jsonLimit, stepsLimit, Profile.byteLimit)

    /// Addresses below `/v1` that the members' port alone has.
    private static let ownNames: Set<Substring> = [
        "operation", "dry-run", "profiles", "submissions", "contents", "files", "invoice-numbers",
    ]

    let gateway: any LedgerGateway

    /// Whether a path is one that the public port does not have, as the router reads it: slashes
    /// more or less make no difference.
    static func own(_ path: String) -> Bool {
        let names = path.split(separator: "/").dropFirst()
        return names.first.map(ownNames.contains) == true || names.dropFirst() == ["resolve"]
    }

    func add(to table: inout RouteTable) {
        table.tag = .members
        table.add(
            .get, "/v1/operation", .json("The network's health, for operators.", "Operation")
        ) { request, _ in
            let operation = try await gateway.operation()
            let troubles = NodeTrouble.all(try await gateway.status(), operation)
            let answer = OperationAnswer(status: operation, troubles: troubles)
            return Answer(CanonicalJSON(answer), .none).response(to: request)
        }
        addSubmissions(to: &table)
        addResolving(to: &table)
        addNames(to: &table)
        addProfiles(to: &table)
        addDocuments(to: &table)
    }

    private func addSubmissions(to table: inout RouteTable) {
        let preferences = """
            `wait=N`: up to N seconds, at most \(Preferences.longestWaitSeconds), until it is \
            final. `return=minimal`: only where it became final, without its effects.
            """
        table.add(
            .post, "/v1/transactions",
            OpenAPI.Operation(
                summary: "Submits a signed transaction, or a group of them.",
                answer: .json(.ref("PendingTransaction")),
                status: "202",
                further: ["200": .json(.anyOf(OpenAPI.finalSubmissions))],
                takes: [
                    "application/json": .ref("SignedTransaction"),
                    "application/protobuf": .text(
                        "SignedTransaction; a single step up to 256 KiB."),
                ], longestBody: LedgerLimits.groupBytes, headers: ["Prefer": preferences])
        ) { request, _ in try await submit(request) }
        table.add(
            .post, "/v1/submissions",
            OpenAPI.Operation(
                summary: "Submits several signed transactions, in their order.",
                answer: .json(.ref("SubmissionResults")),
                takes: [
                    "application/json": .ref("Submissions"),
                    "application/protobuf": .text("Transactions, of transaction.proto."),
                ], longestBody: MemberRoutes.transactionsLimit, headers: ["Prefer": preferences])
        ) { request, _ in try await submitAll(request) }
        table.add(
            .post, "/v1/dry-run",
            OpenAPI.Operation(
                summary:
                    "Which reads or new devices the rules would refuse, or what steps would do.",
                answer: .json(.anyOf(["RefusedRows", "TriedSteps"])),
                takes: ["application/json": .anyOf(["DryRun", "UnsignedSteps"])],
                longestBody: MemberRoutes.stepsLimit)
        ) { request, _ in try await dryRun(request) }
    }

    private func addProfiles(to table: inout RouteTable) {
        table.add(
            .put, "/v1/profiles",
            OpenAPI.Operation(
                summary: "Stores a profile that an account has committed to.", answer: .nothing,
                status: "204", takes: ["application/json": .ref("Profile")])
        ) { request, _ in
            try await gateway.storeProfiles([
                MemberRoutes.json(of: request, limit: Profile.byteLimit)
            ])
            return MemberRoutes.noContent
        }
        table.add(
            .post, "/v1/profiles",
            OpenAPI.Operation(
                summary: "Stores up to 500 profiles that accounts have committed to.",
                answer: .nothing, status: "204", takes: ["application/json": .ref("Profiles")])
        ) { request, _ in
            let body = try await JSONMembers(
                parsing: MemberRoutes.json(of: request), names: ["profiles"])
            try await gateway.storeProfiles(
                body.column("profiles", of: "profiles", atMost: Profile.batchLimit) {
                    $0.canonicalBytes
                })
            return MemberRoutes.noContent
        }
        table.add(
            .get, "/v1/profiles/{id}",
            OpenAPI.Operation(
                summary: "A profile, for those who may see it.", id: .hash,
                answer: .json(.ref("Profile")), further: ["401": .problem, "403": .problem],
                // Readers ignore it, and see the scheme; who looked for it here finds it.
                headers: ["Authorization": "As `\(OpenAPI.signedRequest.name)` says."],
                isSigned: true)
        ) { request, context in
            let bytes = try await RequestParameters(request, context).found("profile", by: .hash) {
                root in
                if let pass = Self.portalPass(in: request) {
                    return try await gateway.names?.profile(root, pass: pass)
                }
                guard let header = request.headers[.authorization],
                    let order = ProfileRequest(authorization: header, root: root)
                else { throw Problem.unauthorized }
                return try await gateway.profile(order)
            }
            return Answer(bytes, type: "application/json", .none).response(to: request)
        }
        table.add(
            .post, "/v1/profiles/{id}/erase",
            OpenAPI.Operation(
                summary: "Erases a profile, by its owner's order.", id: .hash, answer: .nothing,
                status: "204", further: ["403": .problem],
                takes: ["application/json": .ref("EraseOrder")])
        ) { request, context in try await erase(request, RequestParameters(request, context)) }
    }

    private func erase(_ request: Request, _ asked: RequestParameters) async throws -> Response {
        let root = try asked.identified(by: .hash)
        let bytes = try await MemberRoutes.json(of: request)
        let members = try JSONMembers(parsing: bytes, names: ["publicKey", "signature"])
        let key = try members.value("publicKey", .key)
        let signature = try members.value("signature", "128 hexadecimal digits") { json in
            json.string.flatMap { [UInt8](hex: $0) }.flatMap { Signature(bytes: $0) }
        }
        try await gateway.eraseProfile(root: root, key: key, signature: signature)
        return MemberRoutes.noContent
    }

    // MARK: Bodies

    static var noContent: Response {
        var response = Response(status: .noContent, headers: [.cacheControl: "no-store"])
        response.headers[.contentLength] = nil
        return response
    }

    /// The whole body.
    ///
    /// - Throws: ``Problem/bodyTooLarge`` before or while it is read, ``Problem/brokenBody`` where
    ///   it ends before its end or is no HTTP.
    static func body(of request: Request, limit: Int) async throws -> [UInt8] {
        if let text = request.headers[.contentLength], let length = UInt64(decimal: text),
            length > UInt64(limit)
        {
            throw Problem.bodyTooLarge(limit: limit)
        }
        do {
            return Array(try await request.body.collect(upTo: limit).readableBytesView)
        } catch is NIOTooManyBytesError {
            throw Problem.bodyTooLarge(limit: limit)
        } catch {
            // The client's fault, or that of the way between: nothing for the node's own log.
            throw Problem.brokenBody
        }
    }

    /// The whole body, which must be JSON.
    static func json(of request: Request, limit: Int = jsonLimit) async throws -> [UInt8] {
        guard mediaType(of: request) == "application/json" else {
            throw Problem.unsupportedMediaType("application/json")
        }
        return try await body(of: request, limit: limit)
    }

    /// The media type in lower case, without its parameters.
    static func mediaType(of request: Request) -> String {
        var head = (request.headers[.contentType] ?? "").prefix { $0 != ";" }
        while head.last?.isWhitespace == true { head.removeLast() }
        return head.lowercased()
    }
}
