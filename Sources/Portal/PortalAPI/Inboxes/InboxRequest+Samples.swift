import Client
import FileFormats
import FormData
import HTTPTypes
import Hummingbird
import Intake
import PortalImports
import Primitives

/// InfluxDB's writes and queries.
extension InboxRequest {
    private static let smallBodyBytes: Int = 65_536
    private static let databaseNameLimit: Int = 64

    func write() async throws -> InboxResponse {
        let bytes: [UInt8] = try await body(upTo: InfluxWrite.byteLimit)
        if bytes.count <= Self.smallBodyBytes,
            let small = try? expand(bytes, upTo: Self.smallBodyBytes)
        {
            return try await write(small)
        }
        // A large body takes many times its size once it is expanded and parsed.
        return try await parsing.run {
            try await write(expand(bytes, upTo: InfluxWrite.byteLimit))
        }
    }

    private func write(_ lines: [UInt8]) async throws -> InboxResponse {
        let parsed: (write: InfluxWrite, prefix: String) = try parse(lines)
        let dropped: Int = try await storage.store(parsed.write, prefix: parsed.prefix)
        let full: String =
            "partial write: too many series: link them, or send only counters dropped=\(dropped)"
        guard dropped > 0 || parsed.write.problem != nil else {
            return InboxResponse(status: .noContent)
        }
        let problem: String = parsed.write.problem ?? full
        // After a refusal Grott exits, and Venus's loader loses linked counters' values too.
        return parsed.write.hasInvalidLines || storage.reportsDroppedSamples
            ? InboxResponse(.badRequest, problem)
            : InboxResponse(status: .noContent, problem: problem)
    }

    func answerQuery() async throws -> InboxResponse {
        let bytes: [UInt8] = try await body(upTo: InfluxQuery.byteLimit)
        let form: FormValues = FormValues(
            encoded: String(decoding: try expand(bytes, upTo: InfluxQuery.byteLimit), as: UTF8.self)
        )
        guard
            let json = InfluxQuery.response(
                to: query.filled("q") ?? form["q"], database: Inbox.database)
        else {
            throw InboxResponse(.badRequest, "an inbox only takes writes, and cannot be queried")
        }
        return InboxResponse(status: .ok, json: json)
    }

    /// Every bucket and organisation exists.
    func lookUp(_ list: String, by parameter: String) -> InboxResponse {
        let item: CanonicalJSON = [
            "id": "0000000000000001", "name": .string(query.filled(parameter) ?? Inbox.database),
            "retentionRules": [],
        ]
        return InboxResponse(status: .ok, json: [list: [item]])
    }

    private func body(upTo limit: Int) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        try await readBody(upTo: limit) { bytes += $0 }
        return bytes
    }

    private func expand(_ bytes: [UInt8], upTo limit: Int) throws -> [UInt8] {
        let encoding: String = http.headers[.contentEncoding]?.lowercased() ?? "identity"
        if encoding == "identity" || bytes.isEmpty { return bytes }
        do {
            return try GzipBody.expand(bytes, limit: limit)
        } catch {
            throw error == .tooLarge
                ? InboxResponse.tooLarge(limit)
                : InboxResponse(.badRequest, "the body is not valid gzip")
        }
    }

    /// - Returns: also the prefix of its series' names.
    private func parse(_ bytes: [UInt8]) throws -> (write: InfluxWrite, prefix: String) {
        guard let precision = TimePrecision(query["precision"]) else {
            throw InboxResponse(.badRequest, "precision must be ns, us, ms, s, m or h")
        }
        // A bucket may end with a retention policy.
        let database: Substring = (query.filled("db") ?? query["bucket"]).prefix { $0 != "/" }
        guard database.utf8.count <= Self.databaseNameLimit else {
            throw InboxResponse(
                .badRequest, "the database's name is longer than \(Self.databaseNameLimit) bytes")
        }
        let prefix: String = database.isEmpty || database == Inbox.database ? "" : database + ": "
        return (InfluxWrite(bytes, precision: precision, now: Timestamp(storage.now)), prefix)
    }
}
