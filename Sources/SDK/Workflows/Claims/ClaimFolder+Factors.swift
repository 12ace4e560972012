import Claims
package import Intake
import LedgerSchema
import Localization
import Primitives
import Verifier
import Wire

/// The emission factors of a claim.
extension ClaimFolder {
    static let factorsName: String = "factors.json"

    /// Adds a buyer's factors to those that it gave before.
    package func add(factors tables: [FactorTable]) throws {
        var declared: Declarations = try load(Self.factorsName) ?? Declarations()
        for table in tables { declared = Declarations(table).completed(by: declared) }
        try save(declared, as: Self.factorsName)
    }

    /// The names and factors of some countries.
    ///
    /// - Parameter standard: the operator's factors, which the buyer's own precede.
    func declarations(for countries: Set<String>, standard: FactorTable?) throws -> Declarations {
        let own: Declarations = try load(Self.factorsName) ?? Declarations()
        var declared: Declarations = standard.map { own.completed(by: Declarations($0)) } ?? own
        declared.format = .latest
        declared.countries = countries.sorted().map { declared[country: $0] ?? .init($0) }
        return declared
    }
}

extension Declarations {
    fileprivate init(_ table: FactorTable) {
        self.init()
        countries = table.countries.map { code, grid in
            var country: Declarations.Country = .init("\(code)")
            (country.average, country.residual) = (
                grid.average.map(Int.init), grid.residual.map(Int.init)
            )
            country.margin = grid.margin.map(Int.init)
            country.source = table.sources[code]
            return country
        }
        offGrid = table.offGrid.map {
            OffGrid(
                kind: DeviceRevision.kinds[$0.rawValue], factor: Int($1.factor), source: $1.source)
        }
    }

    fileprivate func completed(by other: Declarations) -> Declarations {
        var both: Declarations = self
        both.countries = Dictionary((countries + other.countries).map { ($0.code, $0) }) {
            own, old in
            var country: Declarations.Country = own
            (country.average, country.residual) = (
                own.average ?? old.average, own.residual ?? old.residual
            )
            country.margin = own.margin ?? old.margin
            // A source is named only if it states all of the country's factors.
            let inherits: Bool = country != own
            if inherits, own.source != old.source { country.source = nil }
            return country
        }.values.sorted { $0.code < $1.code }
        both.offGrid = Dictionary((other.offGrid + offGrid).map { ($0.kind, $0) }) { $1 }.values
            .sorted { $0.kind < $1.kind }
        return both
    }
}

extension Declarations.Country {
    fileprivate init(_ code: String) {
        self.init(code: code, name: Country.named(code)?.name ?? code)
    }
}
