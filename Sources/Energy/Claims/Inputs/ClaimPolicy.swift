/// The criteria that energy must meet to count towards consumption.
package struct ClaimPolicy: ClaimDocument, Equatable {
    package var name: String
    /// Every other country is a market of its own.
    package var markets: [[String]] = [["CAN", "USA"]]
    package var maxPlantYears: Int?
    /// Widen the permitted period of generation.
    package var daysBefore: Int = 0
    package var daysAfter: Int = 0
    /// Whether energy counts that is off the grid, derived from payments, or unregistered.
    package var offGrid: Bool = true
    package var derived: Bool = true
    package var unregistered: Bool = true
    package var minGrade: ClaimGrade?

    package init(name: String) { self.name = name }

    package func market(of country: String) -> [String] {
        markets.first { $0.contains(country) } ?? [country]
    }

    package var violation: String? {
        let countries: [String] = markets.flatMap(\.self)
        guard name.isName else { return "name must have 1 to 200 bytes" }
        guard countries.allSatisfy(\.isCountry), Set(countries).count == countries.count else {
            return "markets must list codes such as KEN, each once"
        }
        return [maxPlantYears ?? 0, daysBefore, daysAfter].allSatisfy((0...1_000).contains)
            ? nil : "years and days must be 0 to 1000"
    }
}
