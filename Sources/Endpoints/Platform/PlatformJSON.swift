import Foundation
import HTTPTypes
import Hummingbird
import Intake
import NIOCore
import Primitives

/// JSON as the platform has it. Unlike the network's own, it has fractions.
enum PlatformJSON: Equatable, Sendable {
    case null
    case flag(Bool)
    case fraction(Double)
    case string(String)
    case array([PlatformJSON])
    case object([String: PlatformJSON])

    /// No field that is read lies deeper.
    private static let depthLimit: Int = 4

    static func number(_ value: (some BinaryInteger)?) -> Self {
        value.map { .fraction(Double($0)) } ?? .null
    }

    static func text(_ value: (some CustomStringConvertible)?) -> Self {
        value.map { .string($0.description) } ?? .null
    }

    /// `2026-06-01T00:00:00.000Z`
    static func time(_ time: Timestamp) -> Self { .string(time.description.dropLast() + ".000Z") }

    var members: [String: PlatformJSON] { if case .object(let all) = self { all } else { [:] } }
    var items: [PlatformJSON]? { if case .array(let all) = self { all } else { nil } }

    /// The value as a table would have it.
    var cell: String {
        switch self {
        case .null: ""
        case .flag(let value): "\(value)"
        case .fraction(let value): Int64(exactly: value)?.description ?? "\(value)"
        case .string(let value): value
        case .array(let all): all.map(\.cell).joined(separator: ", ")
        case .object: "{…}"
        }
    }

    var fields: PlatformFields { PlatformFields(members.mapValues(\.cell)) }

    func adding(_ others: [String: PlatformJSON]) -> Self {
        .object(members.merging(others) { $1 })
    }

    func bytes() throws -> Data {
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(self)
    }

    func response(_ status: HTTPResponse.Status = .ok) throws -> Response {
        Response(
            status: status, headers: Self.headers,
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: try bytes())))
    }

    static let headers: HTTPFields = [
        .contentType: "application/json; charset=utf-8", .cacheControl: "no-store",
    ]
}

extension PlatformJSON: Codable {
    init(from decoder: any Decoder) throws {
        let value: any SingleValueDecodingContainer = try decoder.singleValueContainer()
        if value.decodeNil() || decoder.codingPath.count > Self.depthLimit {
            self = .null
        } else if let text = try? value.decode(String.self) {
            self = .string(text)
        } else if let number = try? value.decode(Double.self) {
            self = .fraction(number)
        } else if let members = try? value.decode([String: PlatformJSON].self) {
            self = .object(members)
        } else if let flag = try? value.decode(Bool.self) {
            self = .flag(flag)
        } else {
            self = .array(try value.decode([PlatformJSON].self))
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container: any SingleValueEncodingContainer = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .flag(let value): try container.encode(value)
        case .fraction(let value): try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let all): try container.encode(all)
        case .object(let all): try container.encode(all)
        }
    }
}

extension PlatformJSON: ExpressibleByStringLiteral, ExpressibleByDictionaryLiteral {
    init(stringLiteral value: String) { self = .string(value) }

    init(dictionaryLiteral members: (String, PlatformJSON)...) {
        self = .object(Dictionary(members) { $1 })
    }
}
