/// What stands between a number and its fraction.
package enum DecimalMark: String, CaseIterable, Sendable {
    case point, comma

    var other: DecimalMark { self == .point ? .comma : .point }
}

/// How the numbers of a column are read where a number alone has two readings.
enum DecimalRule: Equatable {
    case known(DecimalMark)
    /// `1.234` is a fraction, as programs write it; `1,234` stays open.
    case plain
    /// Nothing is assumed.
    case open

    fileprivate func mark(of written: DecimalMark?) -> DecimalMark? {
        switch self {
        case .known(let mark): mark
        case .plain: written == .point ? .point : nil
        case .open: nil
        }
    }
}

/// The marks in a number with no sign: what they can mean.
struct NumberForm {
    /// Digits between the marks.
    private var groups: [[UInt8]] = [[]]
    private var marks: [DecimalMark] = []
    private(set) var exponent: Int = 0

    /// Nil for what is no number however it is read.
    init?(_ bytes: [UInt8]) {
        var rest = bytes[...]
        if let place = rest.firstIndex(where: { $0 | 0x20 == UInt8(ascii: "e") }) {
            let written: String = .init(decoding: rest[(place + 1)...], as: UTF8.self)
            // Windows programs pad an exponent to three digits.
            guard written.count(where: \.isNumber) <= 3, let power = Int(written), abs(power) < 100
            else { return nil }
            exponent = power
            rest = rest[..<place]
        }
        // Thousands may be set apart by blanks and apostrophes too; those have one meaning.
        var spaced: [Int] = []
        let text = String(decoding: rest, as: UTF8.self)
        for scalar in text.unicodeScalars {
            switch scalar {
            case "0"..."9": groups[groups.count - 1].append(UInt8(truncatingIfNeeded: scalar.value))
            case ".", ",":
                marks.append(scalar == "." ? .point : .comma)
                groups.append([])
                spaced = []
            case " ", "\u{A0}", "\u{202F}", "\u{2009}", "'", "\u{2019}":
                // Only before a mark, and only between groups of three.
                let count = groups[groups.count - 1].count
                guard marks.isEmpty, count > 0, count - (spaced.last ?? 0) <= 3,
                    spaced.isEmpty || count - (spaced.last ?? 0) == 3
                else { return nil }
                spaced.append(count)
            default: return nil
            }
            if let last = spaced.last, groups[groups.count - 1].count - last > 3 { return nil }
        }
        if let last = spaced.last, marks.isEmpty, groups[0].count - last != 3 { return nil }
    }

    /// Which mark stands before a fraction, by this number alone: `1.234,5` and `0,5` tell it,
    /// `1,234` does not.
    var mark: DecimalMark? {
        guard let last = marks.last else { return nil }
        if marks.count == 1 {
            let isGroup =
                groups[1].count == 3 && (1...3).contains(groups[0].count)
                && groups[0] != [UInt8(ascii: "0")]
            return isGroup && exponent == 0 ? nil : last
        }
        return marks.dropLast().allSatisfy { $0 != last } ? last : last.other
    }

    /// Whether the number has a mark that can be either.
    var isOpen: Bool { !marks.isEmpty && mark == nil }

    /// The digits before and after the fraction's mark; nil where that is open, or where thousands
    /// are not in groups.
    func parts(_ rule: DecimalRule) -> [[UInt8]]? {
        guard !marks.isEmpty else { return groups }
        guard let decimal = mark ?? rule.mark(of: marks.last) else { return nil }
        let hasFraction = marks.last == decimal
        let wholes = hasFraction ? groups.dropLast() : groups[...]
        guard marks.dropLast(hasFraction ? 1 : 0).allSatisfy({ $0 != decimal }),
            // India's lakh and crore are groups of two, the last one of three.
            wholes.count == 1
                || (wholes.dropFirst().dropLast().allSatisfy { (2...3).contains($0.count) }
                    && wholes.last?.count == 3 && (1...3).contains(wholes.first?.count ?? 0))
        else { return nil }
        return [Array(wholes.joined()), hasFraction ? groups.last ?? [] : []]
    }
}

extension String {
    /// What loggers and spreadsheets write where they have no value.
    var isNoValue: Bool {
        switch utf8.count {
        case 0: true
        case 1: self == "-" || self == "?"
        case 2...14:
            utf8.first.map(DecimalText.isDigit) == false && String.noValues.contains(lowercased())
        default: false
        }
    }

    private static let noValues: Set<String> = [
        "--", "---", "—", "–", "nan", "null", "nil", "none", "n/a", "na", "#n/a", "#value!",
        "#div/0!", "#ref!", "unavailable", "unknown", "no data", "not available", "not applicable",
    ]
}
