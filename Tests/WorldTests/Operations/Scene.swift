import Foundation
import Intake
import NIOHTTP1
import Primitives
import Testing

/// A network in which every procedure has something to do. Each trial runs on a copy.
final class Scene {
    /// Lines of `samples.txt`. Those of one subject can get in each other's way.
    let subjects: [[String]]
    private(set) var names: [String: String] = [:]
    private let folder: String
    private var time = SharedNetwork.firstDay.noon

    private static let sellers = ["A2", "A5"]

    init() async throws {
        let template = try #require(SharedNetwork.template)
        folder = "\(template.folder)-scene"
        try FileManager.default.copyItem(atPath: template.folder, toPath: folder)
        subjects = try Self.paragraphs(of: "samples.txt")
        names["programmes"] =
            URL(filePath: #filePath).appending(path: "../../../../Genesis/programmes.csv")
            .standardized.path
        let clock = MovableClock(at: time)
        try await InProcessMember.run(in: folder, clock: clock.wall) { member in
            for line in try Self.paragraphs(of: "scene.txt").joined() {
                try await play(line, clock, port: member.port)
            }
        }
        time = Timestamp(clock.now.rawValue + 60)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private static func paragraphs(of name: String) throws -> [[String]] {
        let file = URL(filePath: #filePath).appending(path: "../Scripts/\(name)").standardized
        return try String(contentsOf: file, encoding: .utf8).replacing("\\\n", with: "")
            .components(separatedBy: "\n\n")
            .map { $0.split(separator: "\n").filter { !$0.hasPrefix("#") }.map(String.init) }
            .filter { !$0.isEmpty }
    }

    private func play(_ line: String, _ clock: MovableClock, port: Int) async throws {
        let words = line.split(separator: " ")
        if words[0] == "wait" {
            return clock.advance(seconds: try #require(UInt64(words[1])) * Timestamp.secondsPerDay)
        }
        if words[0] == "write" {
            return try words.dropFirst(2).map { $0 + "\n" }.joined()
                .write(toFile: "\(folder)/\(words[1])", atomically: false, encoding: .utf8)
        }
        let isNamed = words[1] == "="
        let call = Call(words.dropFirst(isNamed ? 2 : 0).joined(separator: " "), names)
        let answer = try await call.run(in: folder, clock, port: port, hasKey: false)
        guard case .done(let number) = answer else { throw WorldError("\(call): \(answer)") }
        if isNamed { names[String(words[0])] = number }
    }

    /// A running copy.
    struct Copy {
        let folder: String
        let clock: MovableClock
        let port: Int
        /// Lines of `observed.txt`.
        fileprivate let routes: [[String]]

        func run(_ call: Call, port other: Int? = nil) async throws -> Call.Answer {
            try await call.run(in: folder, clock, port: other ?? port)
        }

        func logSize() async throws -> Int {
            try #require(try await Reply(.GET, "/v1/status", port: port).json()["logSize"] as? Int)
        }

        /// The ledger and the books, without entries' numbers and times.
        func observe() async throws -> [String] {
            var lines: [String] = []
            for route in routes {
                let (path, fields) = (route[0], Array(route.dropFirst()))
                lines += try await items(path).map { "\(path) \(Self.pick(fields, of: $0))" }
            }
            var stock: [String: Int] = [:]
            for lot in try await items("/v1/lots") {
                let amount = try #require(lot["kilowattHours"] as? Int)
                stock[Self.pick(["owner", "status"], of: lot), default: 0] += amount
            }
            lines += stock.map { "\($0): \($1) kWh" }
            for seller in Scene.sellers { lines += try await sales(of: seller) }
            return lines.filter { !$0.hasSuffix("endRound") }.sorted()
        }

        private func sales(of seller: String) async throws -> [String] {
            let node = "http://127.0.0.1:\(port)"
            let text = try await clock.run([
                "sale", "list", "--json", "--key", "\(folder)/\(seller).key", "--account", seller,
                "--public", node, "--member", node,
            ])
            let fields = ["seller", "buyer", "stage", "kilowattHours", "total", "balance"]
            return try text.split(separator: "\n").map { line in
                let json = try JSONSerialization.jsonObject(with: Data(line.utf8))
                return Self.pick(fields, of: try #require(json as? [String: Any]))
            }
        }

        private func items(_ path: String, after cursor: String = "") async throws
            -> [[String: Any]]
        {
            let page = try await Reply(.GET, "\(path)?limit=200\(cursor)", port: port).json()
            guard let items = page["items"] as? [[String: Any]] else {
                // A project page is one record, and may have been withdrawn.
                return path.hasPrefix("/v1/pages/") && page["code"] != nil ? [] : [page]
            }
            guard let next = page["next"] as? String else { return items }
            return try await items + self.items(path, after: "&cursor=\(next)")
        }

        private static func pick(_ fields: [String], of item: [String: Any]) -> String {
            fields.map { field in
                let value = field.split(separator: ".").reduce(item as Any?) {
                    ($0 as? [String: Any])?[String($1)]
                }
                if value == nil { Issue.record("no field \(field) in \(item)") }
                return "\(value ?? "")"
            }.joined(separator: " ")
        }
    }

    func copy<Value>(_ body: (Copy) async throws -> Value) async throws -> Value {
        let copy = "\(folder)-\(UUID().uuidString)"
        try FileManager.default.copyItem(atPath: folder, toPath: copy)
        defer { try? FileManager.default.removeItem(atPath: copy) }
        let clock = MovableClock(at: time)
        let routes = try Self.paragraphs(of: "observed.txt").joined().map {
            Call.words(of: $0, names)
        }
        return try await InProcessMember.run(in: copy, clock: clock.wall) {
            try await body(Copy(folder: copy, clock: clock, port: $0.port, routes: routes))
        }
    }
}
