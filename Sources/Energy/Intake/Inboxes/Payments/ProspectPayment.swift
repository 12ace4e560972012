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
        /// Nil for any other value but null.
        let text: String?

        init(from decoder: any Decoder) throws {
            let value: any SingleValueDecodingContainer = try decoder.singleValueContainer()
            text =
                value.decodeNil()
                ? ""
                : (try? value.decode(String.self)) ?? (try? value.decode(UInt64.self))?.description
        }
    }

    package static let dayLimit: Int = 366
    private static let idLimit: Int = 100

    package let id: String
    package let device: ExternalID
    package let paid: Timestamp
    /// Nil if the sender does not state them.
    package private(set) var days: Int?
    package let isReverted: Bool
    package let isPending: Bool
    /// Empty if the sender states none.
    package let purpose: String
    /// The names of the fields that are not read.
    package let ignoredFields: Set<String>

    init(json bytes: [UInt8]) throws(Problem) {
        guard String(validating: bytes, as: UTF8.self) != nil,
            let row = try? JSONDecoder().decode([String: Cell].self, from: Data(bytes))
        else { throw .row }
        let names: [String] = row.keys.sorted()
        let keys: [String] = names.map(\.nameKey)
        var texts: [PaymentField: String] = [:]
        var unread: Set<String> = Set(names).subtracting(["purpose"])
        for field in PaymentField.allCases {
            guard let index = field.index(among: keys) else { continue }
            guard let text = row[names[index]]?.text else { throw .row }
            texts[field] = text
            unread.remove(names[index])
        }
        ignoredFields = unread
        id = texts[.id] ?? ""
        guard (1...Self.idLimit).contains(id.utf8.count) else { throw .id }
        guard let device = ExternalID(written: texts[.device] ?? "") else { throw .device }
        self.device = device
        guard let paid: Timestamp = Self.time(texts[.time] ?? "") else { throw .time }
        self.paid = paid
        isReverted =
            texts[.reversal]?.isEmpty == false
            || PaymentStatus.isReversal(texts[.status, default: ""])
        isPending = PaymentStatus.isPending(texts[.status, default: ""])
        if PaymentStatus.isFailure(texts[.status, default: ""]) { texts[.days] = "0" }
        purpose = row["purpose"]?.text ?? ""
        guard let text: String = texts[.days], !text.isEmpty else { return }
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
