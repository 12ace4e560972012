/// A header that names a month or a day: `Jan`, `Feb-25 kWh`, `2026-06-14 (kWh)`.
struct PeriodHeading {
    enum Period: Hashable {
        case month(Int, year: Int?)
        /// As written, since only all dates together show the order of day and month.
        case date(String)
    }

    let period: Period
    /// The rest of the header, such as a unit.
    let measure: String

    init?(_ text: String) {
        guard (3...80).contains(text.utf8.count) else { return nil }
        let tokens: [Substring] = text.replacing("(", with: " (").split { $0 == " " || $0 == "_" }
        let date: String = tokens.filter(Self.isOfDate).joined(separator: " ")
        measure = tokens.filter { !Self.isOfDate($0) }.joined(separator: " ")
        let parts: [Substring] = Self.parts(of: date[...])
        let numbers: [Int] = parts.compactMap { Int($0) }
        if let month = parts.lazy.compactMap(MonthName.number).first, numbers.count < 2 {
            guard parts.count == numbers.count + 1,
                numbers.allSatisfy({ (10...99).contains($0) || (2_000...2_099).contains($0) })
            else { return nil }
            period = .month(month, year: numbers.first.map { 2_000 + $0 % 100 })
        } else if numbers.count > 1, TableHead.isTime(date) {
            period = .date(date)
        } else {
            return nil
        }
    }

    private static func parts(of token: Substring) -> [Substring] {
        token.split { !$0.isLetter && !$0.isNumber }
    }

    private static func isOfDate(_ token: Substring) -> Bool {
        let parts: [Substring] = parts(of: token)
        return !parts.isEmpty
            && parts.allSatisfy { $0.first?.isNumber == true || MonthName.number(of: $0) != nil }
    }
}

extension PeriodHeading.Period {
    var lacksYear: Bool {
        if case .month(_, nil) = self { true } else { false }
    }

    /// - Parameter year: of a month that names none.
    func text(year: String) -> String {
        switch self {
        case .month(let month, let own?): "\(own)-\(month)"
        case .month(let month, nil): "\(year)-\(month)"
        case .date(let text): text
        }
    }
}
