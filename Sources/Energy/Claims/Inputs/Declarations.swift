/// Statements that no proof covers. Factors are in milligrams per kWh.
///
/// They are not part of the claim's id, since a year's factors are published after its end.
package struct Declarations: ClaimDocument, Equatable {
    /// The factors of a country's grid.
    package struct Country: Codable, Equatable, Sendable {
        package let code: String
        package let name: String
        package var average: Int?
        package var residual: Int?
        /// For avoided emissions.
        package var margin: Int?
        /// The document that states them.
        package var source: String?

        package init(code: String, name: String) { (self.code, self.name) = (code, name) }
    }

    /// The emissions that a kind of device avoids off the grid.
    package struct OffGrid: Codable, Equatable, Sendable {
        package let kind: String
        package let factor: Int
        package let source: String

        package init(kind: String, factor: Int, source: String) {
            (self.kind, self.factor, self.source) = (kind, factor, source)
        }
    }

    /// An owner's statement on a project page.
    package struct Project: Codable, Equatable, Sendable {
        package let name: String
        package let goals: [Int]
        package let peopleServed: Int

        package init(name: String, goals: [Int], peopleServed: Int) {
            (self.name, self.goals, self.peopleServed) = (name, goals, peopleServed)
        }
    }

    /// The report's format; nil for the first.
    package var format: ReportFormat?
    package var countries: [Country] = []
    package var offGrid: [OffGrid] = []
    package var projects: [Project] = []
    package var doubted: [DoubtedRun]?

    package init() {}

    package subscript(country code: String) -> Country? { countries.first { $0.code == code } }

    /// The code stands beside the name, because only the code is proved.
    func label(_ code: String) -> String {
        self[country: code].map { "\($0.name) (\(code))" } ?? code
    }

    package var violation: String? {
        guard format != .first, format != nil || countries.allSatisfy({ $0.source == nil }) else {
            return "format 1 has no member format, and no source of a country"
        }
        guard doubted == nil || format != nil && doubted?.isValid == true else {
            return "doubted needs format 2, and runs that ascend"
        }
        guard countries.map(\.code).ascendsStrictly, offGrid.map(\.kind).ascendsStrictly else {
            return "countries and kinds must ascend"
        }
        guard
            countries.allSatisfy({
                $0.code.isCountry && $0.name.isName && $0.source?.isName != false
                    && [$0.average, $0.residual, $0.margin].areFactors
            }),
            offGrid.allSatisfy({ $0.source.isName && ClaimLimits.factors.contains($0.factor) })
        else { return "a name or a factor is out of bounds" }
        let isValid: Bool = projects.allSatisfy {
            $0.name.isName && $0.goals.allSatisfy((1...17).contains)
                && (0...10_000_000_000).contains($0.peopleServed)
        }
        return isValid ? nil : "a project is out of bounds"
    }
}
