import Catalogue
import Markup
import Primitives

extension HTML {
    /// The worst verdict, with its amount if other parts have other verdicts.
    static func badge(_ parts: [Standing.Part]) -> HTML {
        guard let (verdict, count) = parts.amounts.first else { return .empty }
        guard count < parts.kilowattHours else { return badge(verdict.label, verdict.tone) }
        return badge("\(Digits.grouped(count)) kWh \(verdict.label.lowercased())", verdict.tone)
    }

    /// The same, but only for a fault.
    static func faultBadge(_ parts: [Standing.Part]) -> HTML {
        parts.worst.isFault ? badge(parts) : .empty
    }

    /// The faults with their amounts and reasons; nothing if no part has one.
    static func warning(_ parts: [Standing.Part]) -> HTML {
        guard let warning = parts.warning(digits: { Digits.grouped($0) }) else { return .empty }
        return "<p class=\"notice bad\"><strong>\(warning)</strong></p>\n"
    }

    /// A line for each note, with its amount. Registries' numbers have rows of their own.
    static func notes(_ parts: [Standing.Part]) -> [HTML] {
        parts.noted.filter { $0.note != .registryNumber }.map { note, count in
            "\(grouped: count) kWh \(note.label)"
        }
    }
}

extension Words {
    /// `130 kWh not used, 100 kWh used`, the worst first.
    static func amounts(of parts: [Standing.Part]) -> String {
        parts.amounts.map { "\(energy($1 &* WattHours.perDREC)) \($0.label.lowercased())" }
            .joined(separator: ", ")
    }

    /// A registry's serial numbers: `number 501`, `numbers 501 to 504`.
    static func serials(_ numbers: ClosedRange<UInt64>) -> String {
        let (first, last) = (numbers.lowerBound, numbers.upperBound)
        return first == last ? "number \(first)" : "numbers \(first) to \(last)"
    }

    /// `0.161 MWh`, the unit in which buyers report.
    static func megawattHours(_ kilowattHours: UInt64) -> String {
        Digits.grouped(decimal: kilowattHours.thousandth) + "\u{A0}MWh"
    }
}
