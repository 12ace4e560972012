import Foundation
import Localization
package import Primitives
package import Wire

/// The fields of a request or a row in the D-REC platform's names. Blank fields count as missing.
package struct PlatformFields: Sendable {
    package let line: Int
    package var cells: [String: String]
    var dates: DateOrder?
    var decimals: DecimalRule = .plain

    package init(_ cells: [String: String], line: Int = 0) {
        self.line = line
        self.cells = cells.mapValues(\.trimmed).filter { !$0.value.isEmpty }
    }

    package subscript(name: String) -> String? { cells[name] }

    package func problem(_ name: String, _ message: String) -> RowProblem {
        RowProblem(line: line, column: name, message: Phrase(verbatim: message))
    }

    package func text(_ name: String) throws(RowProblem) -> String {
        guard let text = cells[name] else { throw problem(name, "no value") }
        return text
    }

    /// A number in units of 10^−places, rounded down.
    package func number(_ name: String, places: Int = 0) throws(RowProblem) -> UInt64 {
        try value(name) { text throws(ValueProblem) in
            let decimal: DecimalText = try DecimalText(text, places > 0 ? decimals : .open)
            guard !decimal.isNegative else {
                throw ValueProblem(TypedValue.Problem.negative.phrase(text))
            }
            guard places > 0 || decimal.isExact(places: 0) else {
                throw ValueProblem(TypedValue.Problem.tooFine(places: 0).phrase(text))
            }
            guard let number = decimal.truncated(places: places),
                number <= CanonicalJSON.largestInteger
            else { throw ValueProblem(TypedValue.Problem.tooLarge.phrase(text)) }
            return UInt64(number)
        }
    }

    /// False if the field is missing. PostgreSQL writes `t` and `f`.
    package func flag(_ name: String) throws(RowProblem) -> Bool {
        let text: String = cells[name] ?? ""
        if let flag = try? ["t": true, "f": false][text] ?? TypedValue.flag(text) { return flag }
        throw problem(name, "\(TypedValue.Problem.notTrueOrFalse.phrase(text))")
    }

    package func country(_ name: String) throws(RowProblem) -> CountryCode {
        try value(name, DeviceColumns.countryCode)
    }

    package func code(_ name: String, prefix: String) throws(RowProblem) -> UInt32 {
        try value(name) { text throws(ValueProblem) in try DeviceColumns.code(text, prefix: prefix)
        }
    }

    package func offTaker() throws(RowProblem) -> ProtoOffTaker {
        try value("offTaker", DeviceColumns.offTaker)
    }

    /// - Parameter unit: nil for that of the field `unit`.
    package func energy(_ name: String, in unit: EnergyUnit? = nil) throws(RowProblem)
        -> NanoWattHours
    {
        let unit: EnergyUnit =
            if let unit { unit } else { try value("unit", EnergyUnit.init(name:)) }
        return try value(name) { text throws(ValueProblem) in try unit.energy(text, decimals) }
    }

    package func kind() throws(RowProblem) -> ProtoReadKind {
        try value("type") { text throws(ValueProblem) in
            if let kind = try? RowReader.kind(text) { return kind }
            throw ValueProblem(text, isNotAmong: ["History", "Delta", "Aggregate"])
        }
    }

    /// A time in whole seconds. Without an offset it is in the field `timezone`, or else in UTC.
    package func time(_ name: String, roundingUp: Bool = false) throws(RowProblem) -> Timestamp {
        let zone: Zone? = cells["timezone"] == nil ? nil : try value("timezone", Zone.named)
        return try value(name) { text throws(ValueProblem) in
            let time: Timestamp = try DeviceColumns.day(Self.iso(text), dates, in: zone ?? .utc)
            let fraction: Substring = text.drop { $0 != ":" }.drop { $0 != "." && $0 != "," }
                .dropFirst().prefix(while: \.isNumber)
            return Timestamp(
                time.rawValue + (roundingUp && fraction.contains { $0 != "0" } ? 1 : 0))
        }
    }

    /// The platform's certificate export prints JavaScript's dates:
    /// `Wed May 01 2024 03:00:00 GMT+0300 (East Africa Time)`.
    private static func iso(_ text: String) -> String {
        let words: [Substring] = text.split(separator: " ")
        guard words.count >= 6, words[5].hasPrefix("GMT"), words[5].count == 8,
            let month = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
                .firstIndex(of: words[1])
        else { return text }
        return "\(words[3])-\(month < 9 ? "0" : "")\(month + 1)-\(words[2])T\(words[4])"
            + "\(words[5].dropFirst(3).prefix(3)):\(words[5].suffix(2))"
    }

    private func value<Value>(_ name: String, _ read: (String) throws(ValueProblem) -> Value)
        throws(RowProblem) -> Value
    {
        let text: String = try text(name)
        do {
            return try read(text)
        } catch {
            throw RowProblem(line: line, column: name, message: error.message)
        }
    }
}
