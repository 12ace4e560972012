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

    /// Foundation's encoder is too slow for a fleet's list.
    func bytes() throws -> [UInt8] {
        var bytes: [UInt8] = []
        try write(to: &bytes)
        return bytes
    }

    private func write(to bytes: inout [UInt8]) throws {
        switch self {
        case .null: bytes += "null".utf8
        case .fraction(let value) where !value.isFinite:
            throw PlatformError(.internalServerError, "A number is out of range.")
        case .flag, .fraction: bytes += cell.utf8
        case .string(let text): bytes += CanonicalJSON.string(text).canonicalBytes
        case .array(let items):
            bytes.append(UInt8(ascii: "["))
            for (index, item) in items.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                try item.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "]"))
        case .object(let members):
            bytes.append(UInt8(ascii: "{"))
            for (index, name) in members.keys.sorted().enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                try Self.string(name).write(to: &bytes)
                bytes.append(UInt8(ascii: ":"))
                try members[name]?.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "}"))
        }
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

extension PlatformJSON: Decodable {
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
}

extension PlatformJSON: ExpressibleByStringLiteral, ExpressibleByDictionaryLiteral {
    init(stringLiteral value: String) { self = .string(value) }

    init(dictionaryLiteral members: (String, PlatformJSON)...) {
        self = .object(Dictionary(members) { $1 })
    }
}
