import Client
import Foundation
import LedgerSchema
import Markup
import Primitives
import Synchronization
import Testing
import Workflows

@testable import FormData
@testable import PortalSamples

/// A node with fixed records. It filters and pages its lists, and counts its requests.
final class TradingNode: NodeTransport {
    typealias Record = [String: CanonicalJSON]

    private let lists: [String: [Record]]
    private let records: [String: Record]
    private let requests = Mutex(0)

    /// Both by their paths below `/v1/`. Accounts, projects and programmes have defaults.
    init(lists: [String: [Record]] = [:], records: [String: Record] = [:]) {
        self.lists = TradingSamples.lists.merging(lists) { $1 }
        self.records = TradingSamples.records.merging(records) { $1 }
    }

    /// For the account A4, on 15 June 2026.
    var trading: Trading {
        let clock = WallClock { AccessSamples.june(15).rawValue * 1_000 }
        return Trading(AccountID(4), NodeClient(transport: self, clock: clock))
    }

    /// Loads a model for a URL, and checks its number of requests. The login needs two more.
    func load<Model>(
        _ url: String? = "", sourceLocation: SourceLocation = #_sourceLocation,
        _ make: (Trading, FormValues) async throws -> Model?
    ) async throws -> Model {
        let query = try #require(url, sourceLocation: sourceLocation).drop { $0 != "?" }.dropFirst()
        requests.withLock { $0 = 0 }
        let model = try await make(trading, FormValues(encoded: query))
        let count = requests.withLock { $0 }
        #expect(count <= 8, sourceLocation: sourceLocation)
        return try #require(model, sourceLocation: sourceLocation)
    }

    func send(_ request: NodeRequest) -> NodeClient.Answer {
        requests.withLock { $0 += 1 }
        let path = String(request.url.path().dropFirst("/v1/".count))
        let parts = path.split(separator: "/").map(String.init)
        let item = lists[parts[0]]?.first {
            parts.count == 2 && Self.text($0["id"] ?? $0["entry"]) == parts[1]
        }
        let list = lists[path] ?? (parts.count == 1 ? [] : nil)
        let query = FormValues(encoded: request.url.query() ?? "")
        let body = records[path] ?? item ?? list.map { page($0, query) }
        let problem: Record = [
            "code": "notFound", "detail": "", "errors": [], "status": 404, "title": "Not found",
        ]
        return NodeClient.Answer(
            status: body == nil ? 404 : 200,
            bytes: CanonicalJSON.object(body ?? problem).canonicalBytes)
    }

    private func page(_ list: [Record], _ query: FormValues) -> Record {
        let filters = query.filled
        let ids = query.filled("ids")?.components(separatedBy: ",")
        let matches = list.filter { item in
            ids?.contains(Self.text(item["id"]) ?? "") != false
                && filters.allSatisfy { Self.text(item[$0.name]) ?? $0.value == $0.value }
        }
        let items = matches.dropFirst(Int(query["cursor"]) ?? 0).prefix(Int(query["limit"]) ?? 0)
        return [
            "items": .array(items.map { .object($0) }),
            "next": items.endIndex < matches.count ? .string("\(items.endIndex)") : .null,
        ]
    }

    private static func text(_ value: CanonicalJSON?) -> String? {
        switch value {
        case .string(let text): text
        case .integer(let number): "\(number)"
        default: nil
        }
    }
}

/// The English problems of a request, by field.
func problems(of request: () async throws -> Any) async throws -> [RequestField: String] {
    do {
        _ = try await request()
        return [:]
    } catch let invalid as InvalidRequest {
        return invalid.problems.mapValues { "\($0)" }
    }
}
