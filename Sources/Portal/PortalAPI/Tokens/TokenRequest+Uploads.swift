import Client
import FairShares
import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import NIOCore
import PortalCore
import PortalImports
import Primitives
import Wire

extension TokenRequest {
    private static let jsonLimit = 16 * 1_024 * 1_024
    /// How long a response waits for a file to be recorded. After that the client polls.
    private static let timeout: Duration = .seconds(10)

    private var isJSON: Bool { http.headers[.contentType]?.lowercased().contains("json") ?? false }

    /// Records a table of devices or readings in the same way as a user's upload.
    func upload(_ kind: Job.Kind, isDryRun: Bool = false) async throws -> any TokenResponse {
        let account = try await account(requiringAnyOf: kind.roles)
        let query = FormValues(encoded: http.uri.query ?? "")
        let forDevices: [String] = [ReadChoices.clientsName, ReadChoices.doubtsName]
        let known = (kind == .reads ? ReadChoices.names : forDevices) + ["replace"]
        if let other = query.filled.first(where: { !known.contains($0.name) }) {
            throw TokenProblem(.badRequest, unknown: other.name, among: known)
        }
        let opposites: [String] = [ReadChoices.waitName, ReadChoices.declaredName]
        if let name = opposites.first(where: { !["", "yes", "no"].contains(query[$0]) }) {
            throw TokenProblem(.badRequest, "\(name) must be yes or no.")
        }
        guard !opposites.allSatisfy({ query[$0] == "yes" }) else {
            throw TokenProblem(.badRequest, "Give wait=yes or declared=yes, not both.")
        }
        if isDryRun { return try await dryRun(kind, for: account, query) }
        let path = jobs.files.temporary()
        defer { try? FileManager.default.removeItem(atPath: path) }
        let request: OperationRequest = operation(
            "upload \(kind)", roles: kind.roles, content: try await receive(to: path, for: account))
        func start() async throws -> UInt64 {
            let choices = ReadChoices(lookup: query.all)
            let id = try await jobs.add(
                path, named: "API", kind, for: account, caller.key.publicKey, choices,
                channel: isJSON ? .api : .csv)
            try await jobs.start(
                id, caller.key, choices, replaces: query.filled("replace") == "yes")
            return UInt64(id)
        }
        let first: UInt64? = try await context.outbox.once(
            request, by: context.signer(account, caller.key), start)
        var id: Int64 = .init(clamping: first ?? 0)
        let earlier: Job? = try await context.store.job(id)
        if earlier?.publicKey != caller.key.publicKey {
            if let earlier, earlier.state == .done {
                return try JobResponse(earlier, files: jobs.files)
            }
            // The job has expired, or may end with its token. A new one skips the recorded rows.
            id = Int64(try await start())
        }
        let deadline = ContinuousClock.now + (http.prefersAsync ? http.preferredWait : Self.timeout)
        while true {
            let job = try await job(id)
            guard job.state == .waiting, ContinuousClock.now < deadline else {
                return try JobResponse(job, files: jobs.files)
            }
            try await Turn.waiting { try await Task.sleep(for: .milliseconds(20)) }
        }
    }

    /// The job in the path. One for a client is shown only while the token may act for it.
    func job() async throws -> Job {
        let found: Job = try await job(Int64(parameter("id")))
        let missing: TokenProblem = TokenProblem(.notFound, "This token has no such job.")
        guard try await !authenticator.roles(of: caller, for: found.account).isEmpty else {
            throw missing
        }
        // A suspended aggregator's own files hold its clients' data too.
        if try await context.store.mentionsClients(job: found.id),
            try await !context.client.get(.account(caller.account)).mayActForClients
        {
            throw missing
        }
        return found
    }

    private func job(_ id: Int64?) async throws -> Job {
        guard let id, let job = try await context.store.job(id),
            job.publicKey == caller.key.publicKey
        else { throw TokenProblem(.notFound, "This token has no such job.") }
        return job
    }

    /// Writes the body to a file, JSON as a table.
    ///
    /// - Returns: the hash of the file.
    func receive(to path: String, for account: AccountID) async throws -> [UInt8] {
        let handle = try UploadFiles.create(path)
        defer { try? handle.close() }
        let limit = isJSON ? TokenRequest.jsonLimit : UploadFiles.byteLimit
        var size: Int = 0
        var hash: SHA256Hasher = SHA256Hasher()
        for try await buffer in http.body {
            size += buffer.readableBytes
            guard size <= limit else {
                throw TokenProblem(
                    .contentTooLarge,
                    isJSON
                        ? "JSON can be at most 16 MB. Send larger tables as CSV."
                        : "A file can be at most 100 MB.")
            }
            buffer.withUnsafeReadableBytes { hash.update(buffer: $0) }
            try handle.write(contentsOf: buffer.readableBytesView)
        }
        guard isJSON else {
            guard size > 0 else { throw TokenProblem(.badRequest, "The body is empty.") }
            return hash.finalize().bytes
        }
        do {
            return try await jobs.reader.convertJSON(at: path, size: size, for: account)
        } catch let problem as ImportProblem {
            throw TokenProblem(.badRequest, problem.description)
        }
    }
}
