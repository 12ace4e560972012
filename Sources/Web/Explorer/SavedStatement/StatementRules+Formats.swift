import Foundation
import Primitives
import Verifier
import Wire

/// Patterns for every true way to write a value.
extension StatementRules.Formats {
    /// Replaces each `{name}`. Values are not searched for further names.
    static func filled(_ template: String, _ values: [String: String]) -> String {
        template.replacing(/\{([A-Za-z][A-Za-z0-9]*)\}/.matchingSemantics(.unicodeScalar)) {
            values[String($0.1)] ?? "(?!)"
        }
    }

    /// Pages write a character that nobody can see as `[U+202E]`.
    static func literal(_ text: String) -> String {
        PageText.collapsed(text).unicodeScalars.map { scalar in
            guard scalar.isASCII else {
                return "(?:\(scalar)|\\[U\\+\(String(format: "%04X", scalar.value))\\])"
            }
            return String(format: "\\x%02X", scalar.value)
        }.joined()
    }

    /// Any text whose numbers all occur in these texts.
    static func text(withNumbersOf texts: [String]) -> String {
        let runs: [String] = texts.flatMap { text in
            text.unicodeScalars.split { !("0"..."9").contains($0) }.map { String($0) }
        }
        return "(?:[^0-9\\t]|(?:\(Set(runs).sorted().joined(separator: "|")))(?![0-9]))*"
    }

    /// `Rooftop of 5 kW (School), commissioned 1 March 2021 (D1)`.
    func description(of revision: DeviceRevision) -> String {
        func label(_ number: Int, in labels: [String]) -> String {
            Self.literal(labels[labels.indices.contains(number) ? number : 0])
        }
        let details: ProtoDeviceDetails = revision.details
        let watts: UInt64 = details.capacityWatts
        let offTaker: String = label(details.offTaker.rawValue, in: offTakers)
        let day: CivilDay = .init(revision.commissioned)
        return Self.filled(
            device,
            [
                "kind": label(details.kind.rawValue, in: deviceKinds),
                "capacity": watts < 1_000 ? "\(watts) W" : "\(thousandths(watts)) kW",
                "offTaker": offTaker.isEmpty ? "" : " \\(\(offTaker)\\)",
                "day": "(?:\(period(day, day)))", "id": revision.device.description,
            ])
    }

    func number(_ value: UInt64) -> String {
        guard value >= 1_000 else { return String(value) }
        return number(value / 1_000) + groupMark + String(String(1_000 + value % 1_000).dropFirst())
    }

    /// Any number up to the one with these digits.
    func atMost(_ number: String) -> String {
        let digits: [String] = number.map(String.init)
        func any(_ count: Int) -> [String] { Array(repeating: "[0-9]", count: count) }
        var forms: [[String]] = [digits] + (1..<digits.count).map(any)
        for (index, digit) in number.compactMap(\.wholeNumberValue).enumerated() where digit > 0 {
            forms.append(digits[..<index] + ["[0-\(digit - 1)]"] + any(digits.count - index - 1))
        }
        return forms.map { form in
            form.enumerated().map {
                $0 > 0 && (form.count - $0).isMultiple(of: 3) ? groupMark + $1 : $1
            }.joined()
        }.joined(separator: "|")
    }

    func thousandths(_ value: UInt64) -> String {
        let fraction: Substring? = value.thousandth.split(separator: ".").dropFirst().first
        return number(value / 1_000) + (fraction.map { Self.literal(decimalMark) + $0 } ?? "")
    }

    func country(_ code: String) -> String {
        "(?:the )?(?:\((countries[code] ?? [code]).map(Self.literal).joined(separator: "|")))"
    }

    func moment(_ time: Timestamp) -> String {
        let text: [Character] = Array(time.description)
        let (date, clock) = (String(text.prefix(10)), String(text.dropFirst(11).prefix(5)))
        let seconds: String = .init(text.dropFirst(16).prefix(3))
        let day: String = Self.filled(shortDay, names(of: CivilDay(time), "2"))
        return "(?:\(date)|\(day),) \(clock)(?:\(seconds))\(seconds == ":00" ? "?" : "")(?: UTC)?"
    }

    /// - Parameter first: nil if the first day is not known.
    func period(_ first: CivilDay?, _ last: CivilDay) -> String {
        let inYear: Bool = first.map { $0.year == last.year } ?? true
        let inMonth: Bool = inYear && first.map { $0.month == last.month } ?? true
        let areMonths: Bool =
            first?.day ?? 1 == 1 && last.day == CivilDay.days(inMonth: last.month, of: last.year)
        let areYears: Bool = areMonths && first?.month ?? 1 == 1 && last.month == 12
        let forms: KeyValuePairs<String, Bool> = [
            "any": true, "inYear": inYear, "inMonth": inMonth, "day": first == last,
            "month": inMonth && areMonths, "year": inYear && areYears, "years": areYears,
        ]
        let unknown: [String: String] = ["d1": "[0-9]{1,2}", "m1": "[^0-9 ]+", "y1": "[0-9]{4}"]
        let values: [String: String] = names(of: last, "2")
            .merging(first.map { names(of: $0, "1") } ?? unknown) { own, _ in own }
        let templates: [String] = forms.filter(\.value).compactMap { periods[$0.key] }
        return Self.filled(templates.joined(separator: "|"), values)
    }

    private func names(of day: CivilDay, _ suffix: String) -> [String: String] {
        [
            "d" + suffix: String(day.day), "m" + suffix: months[day.month - 1],
            "y" + suffix: String(day.year),
        ]
    }
}
