import Foundation

/// The unit of a quantity: fixed, or named in each row or once in the response.
struct UnitFormat: Sendable {
    /// In W or Wh. It is beyond any plant, and keeps sums far from overflowing.
    private static let quantityLimit: Decimal = 1_000_000_000_000
    private static let smallestScale: Decimal = 1 / quantityLimit
    /// The case matters: `m` is milli.
    private static let factors: [String: Decimal] = [
        "": 1, "k": 1_000, "K": 1_000, "M": 1_000_000, "G": 1_000_000_000,
    ]

    private let symbols: [String]
    private let fixed: String?
    private let pointer: JSONPointer?
    /// Points to a factor that the value needs to be in its unit.
    private let scale: JSONPointer?

    init(_ value: DescriptionValue, symbols: [String], scale: JSONPointer? = nil) throws {
        self.scale = scale
        self.symbols = symbols
        fixed = try? value.choice(
            ["", "k", "M", "G"].flatMap { prefix in symbols.map { prefix + $0 } })
        pointer = try? value.pointer()
        guard fixed != nil || pointer != nil else {
            throw value.expected("a unit such as k\(symbols[0]), or a JSON Pointer")
        }
    }

    /// The unit of rows that name none.
    func general(in body: VendorJSON) -> String? { fixed ?? body[pointer]?.text }

    /// A value in W or Wh.
    func quantity(_ value: VendorJSON, in row: VendorJSON, general: String?) throws -> Decimal {
        guard let unit: String = row[pointer]?.text ?? general,
            let symbol: String = symbols.first(where: {
                unit.suffix($0.count).lowercased() == $0.lowercased()
            }),
            unit.utf8.count <= symbol.count + 1,
            let factor: Decimal = Self.factors[String(unit.dropLast(symbol.count))]
        else { throw VendorFailure.invalidResponse(code: "unknown unit") }
        // Bounding both factors keeps their product within the range of Decimal.
        guard let number: Decimal = value.decimal,
            let multiplier: Decimal = scale == nil ? 1 : row[scale]?.decimal, number >= 0,
            (Self.smallestScale...Self.quantityLimit).contains(multiplier),
            number * multiplier * factor <= Self.quantityLimit
        else { throw VendorFailure.invalidResponse(code: "invalid value") }
        return number * multiplier * factor
    }

    /// The nearest integer, with halves rounded up.
    static func rounded(_ quantity: Decimal) -> UInt64 {
        let parts: [Substring] = quantity.description.split(separator: ".")
        let isUp: Bool = parts.count == 2 && parts[1] >= "5"
        return (parts.first.flatMap { UInt64($0) } ?? 0) + (isUp ? 1 : 0)
    }
}
