import Foundation
package import Primitives

/// A payment in Prospect's format, without its amount, payer and provider.
package struct ProspectPayment: Hashable, Sendable {
    /// The reason why a row is refused, as its sender reads it.
    package enum Problem: String, Error {
        case row = "the row is not an object of strings and whole numbers"
        case id = "payment_external_id is not 1 to 100 bytes"
        case device = "account_external_id is not 1 to 64 letters, digits, _, - or blanks"
        case time = "paid_at is not a time such as 2026-07-01 10:00:00.000Z"
        case days = "days_active is not 0 to 366"
    }

    /// MicroPowerManager sends numbers as strings; other programs send ids as numbers.
    private struct Cell: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            let value: any SingleValueDecodingContainer = try decoder.singleValueContainer()
            text = try (try? value.decode(String.self)) ?? String(value.decode(UInt64.self))
        }
    }

    private struct Row: Decodable {
        enum CodingKeys: String, CodingKey {
            case id = "payment_external_id"
            case device = "account_external_id"
            case paid = "paid_at"
            case days = "days_active"
            case reverted = "reverted_at"
            case purpose
        }

        let id: Cell?
        let device: Cell?
        let paid: Cell?
        let days: Cell?
        let reverted: Cell?
        let purpose: Cell?
    }

    package static let dayLimit: Int = 366
    private static let idLimit: Int = 100

    package let id: String
    package let device: ExternalID
    package let paid: Timestamp
    /// Nil if the sender does not state them.
    package private(set) var days: Int?
    package let isReverted: Bool
    /// Empty if the sender states none.
    package let purpose: String

    init(json bytes: [UInt8]) throws(Problem) {
        guard String(validating: bytes, as: UTF8.self) != nil,
            let row: Row = try? JSONDecoder().decode(Row.self, from: Data(bytes))
        else { throw .row }
        id = row.id?.text ?? ""
        guard (1...Self.idLimit).contains(id.utf8.count) else { throw .id }
        guard let device = ExternalID(written: row.device?.text ?? "") else { throw .device }
        self.device = device
        guard let paid: Timestamp = Self.time(row.paid?.text ?? "") else { throw .time }
        self.paid = paid
        isReverted = row.reverted?.text.isEmpty == false
        purpose = row.purpose?.text ?? ""
        guard let text: String = row.days?.text, !text.isEmpty else { return }
        guard let count = try? TypedValue.number(text), count <= Self.dayLimit else { throw .days }
        days = Int(count)
    }

    /// A time without an offset is UTC.
    private static func time(_ text: String) -> Timestamp? {
        let clock: String = String(text.prefix(19).map { $0 == " " ? "T" : $0 })
        let offset: Substring = text.dropFirst(19).drop { $0 == "." || $0 == " " || $0.isNumber }
        return (Moment(argument: clock + offset) ?? Moment(argument: clock + offset + "Z"))?
            .timestamp
    }
}
