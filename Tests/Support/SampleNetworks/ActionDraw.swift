import Foundation
package import Ledger
package import Mutations
import SwiftProtobuf
package import Wire

/// Draws any action of the catalogue, and fills its fields with things that exist. It reads the
/// schema, so a new action joins by itself.
package struct ActionDraw {
    private typealias Field = (name: String, type: String, isList: Bool)

    private static let schema = URL(filePath: #filePath).appending(
        path: "../../../../Sources/Wire/transaction.proto"
    ).standardized

    private var messages: [String: [Field]] = [:]
    private var caseCounts: [String: Int] = [:]
    package var dice = SmallRandom(seed: 0)
    /// Values in protobuf's JSON, by the name of a field or of its type.
    package var known: [String: [String]] = [:]

    package init() throws {
        var current = ""
        let text = try String(contentsOf: Self.schema, encoding: .utf8).split(separator: "\n").map {
            $0.prefix { $0 != "/" }
        }.joined(separator: " ")
        for statement in text.split(whereSeparator: ";{}".contains) {
            let words = statement.split(separator: " ").map(String.init)
            if ["message", "enum"].contains(words.first) { current = words[1] }
            guard let index = words.firstIndex(of: "=") else { continue }
            if index == 1 {
                caseCounts[current, default: 0] += 1
            } else {
                messages[current, default: []].append(
                    (words[index - 1], words[index - 2], words[0] == "repeated"))
            }
        }
    }

    package mutating func pick<Element>(_ all: [Element]) -> Element {
        all[Int(dice.below(UInt64(all.count)))]
    }

    package mutating func action(_ name: ActionName) throws -> ProtoTransactionBody.OneOf_Action? {
        let field = messages["TransactionBody"]?.first {
            $0.name.filter { $0 != "_" } == "\(name)".lowercased()
        }
        guard let field else { return nil }
        return try ProtoTransactionBody(jsonString: "{\"\(name)\":\(message(field.type))}").action
    }

    private mutating func message(_ type: String) -> String {
        var members: [String] = []
        // Some actions need all of their fields, and others refuse those of another step.
        let omitted = pick([UInt64(0), 0, 1, 2])
        for field in messages[type, default: []] where dice.below(4) >= omitted {
            guard let value = value(of: field) else { continue }
            members.append("\"\(field.name)\":" + (field.isList ? "[\(value)]" : value))
        }
        return "{" + members.joined(separator: ",") + "}"
    }

    private mutating func value(of field: Field) -> String? {
        if let values = known[field.type] { return pick(values) }
        if let count = caseCounts[field.type] { return "\(1 + dice.below(UInt64(count - 1)))" }
        if messages[field.type] != nil { return pick([true, false]) ? message(field.type) : nil }
        if field.type == "bool" { return pick(["true", "false", "false"]) }
        guard field.type.hasPrefix("uint"), let values = known[field.name] else { return nil }
        return pick(values)
    }
}
