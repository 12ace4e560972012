import Foundation
package import Primitives
import Synchronization

/// Numbers, dates, countries and lists as a language writes them. Times are UTC.
extension Language {
    package func number(_ value: some BinaryInteger) -> String { number(decimal: String(value)) }

    /// Rewrites digits such as `-1234.5` without rounding them.
    package func number(decimal text: String) -> String {
        let sign = text.prefix { !$0.isNumber }
        let whole = text[sign.endIndex...].prefix(while: \.isNumber)
        var result = String(sign)
        for (digit, remaining) in zip(whole, (0..<whole.count).reversed()) {
            result.append(digit)
            if remaining > 0, remaining.isMultiple(of: 3) { result += groupMark }
        }
        return result + text[whole.endIndex...].map { $0 == "." ? decimalMark : $0 }
    }

    /// `18 Dec 2026`
    package func day(_ day: CivilDay) -> String {
        guard self != .plain else { return String(day.start.description.prefix(10)) }
        return Phrase(
            "{day} {month} {year}", context: "short date",
            ["day": dayOfMonth(day), "month": shortMonthName(day.month), "year": String(day.year)]
        ).text(in: self)
    }

    /// `18 December 2026`
    package func longDay(_ day: CivilDay) -> String {
        Phrase(
            "{day}\u{A0}{month} {year}", context: "long date",
            ["day": dayOfMonth(day), "month": monthName(day.month), "year": String(day.year)]
        ).text(in: self)
    }

    /// French writes the first day as an ordinal.
    private func dayOfMonth(_ day: CivilDay) -> String {
        guard day.day == 1, !isEnglish else { return String(day.day) }
        return Phrase("{day}", context: "first day of a month", ["day": day.day]).text(in: self)
    }

    /// `December 2026`
    package func month(_ month: CivilMonth) -> String {
        Phrase("{month} {year}", ["month": monthName(month.month), "year": String(month.year)])
            .text(in: self)
    }

    /// `18 Dec 2026, 13:45`, with seconds only if there are some.
    package func time(_ time: Timestamp) -> String {
        guard self != .plain else { return time.description }
        let clock = time.description.dropFirst(11).prefix(time.rawValue.isMultiple(of: 60) ? 5 : 8)
        return "\(day(CivilDay(time))), \(clock)"
    }

    /// A time with its zone. English keeps the order of logs and commands:
    /// `2026-12-18 13:45:00 UTC`.
    package func exactTime(_ time: Timestamp) -> String {
        guard isEnglish else { return self.time(time) + " UTC" }
        let text: String = time.description
        return "\(text.prefix(10)) \(text.dropFirst(11).prefix(8)) UTC"
    }

    /// - Parameter month: 1 to 12.
    package func monthName(_ month: Int) -> String { names.months[month - 1] }

    package func shortMonthName(_ month: Int) -> String { names.shortMonths[month - 1] }

    /// The name for an alpha-3 code. The ledger checks only a code's form, so an unknown one stays.
    package func country(_ code: String) -> String { names.countries[code] ?? code }

    /// `a, b and c`
    package func list(_ items: [String]) -> String {
        guard let last = items.last, items.count > 1 else { return items.first ?? "" }
        let others = items.dropLast().joined(separator: ", ")
        return Phrase("{others} and {last}", ["others": others, "last": last]).text(in: self)
    }

    private static let knownNames = Mutex<[String: Names]>([:])

    private var names: Names {
        Language.knownNames.withLock { known in
            if let names = known[code] { return names }
            let names = Names(self)
            known[code] = names
            return names
        }
    }
}

/// Names of months and countries, from the Unicode CLDR data in Foundation.
private struct Names: Sendable {
    let months: [String]
    let shortMonths: [String]
    var countries: [String: String] = [:]

    init(_ language: Language) {
        func shown(_ name: String) -> String {
            language == .pseudo ? PseudoTranslation.accented(name) : name
        }
        let locale = Locale(identifier: language.isEnglish ? "en_US" : language.code)
        var calendar = Calendar(identifier: .gregorian)
        calendar.locale = locale
        months = calendar.monthSymbols.map(shown)
        shortMonths = calendar.shortMonthSymbols.map(shown)
        for country in Country.all {
            let code = country.code.description
            // English names must match those that commands print.
            let local = language.isEnglish ? nil : locale.localizedString(forRegionCode: code)
            countries[code] = shown(local ?? country.name)
        }
    }
}
