import CYields
import Client
import Intake
package import Ledger
import Localization
import Primitives

/// A table of `country,kwh_per_kwp,source`, and optionally `jan_ppm` to `dec_ppm`.
package enum YieldTable {
    private static let months = [
        "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
    ].map { $0 + "_ppm" }

    /// - Returns: the yields in the order of their countries' codes.
    package static func yields(in path: String) throws -> [GenesisDocument.CountryYield] {
        try TableFile.reading(path, yields(of:))
    }

    /// The CSV file that comes with the program.
    static var packagedFile: [UInt8] { Array(String(cString: drec_packaged_yields()).utf8) }

    static func packaged() throws -> [GenesisDocument.CountryYield] {
        try yields(of: TableFile(bytes: packagedFile))
    }

    private static func yields(of table: TableFile) throws -> [GenesisDocument.CountryYield] {
        var yields: [CountryCode: GenesisDocument.CountryYield] = [:]
        let rows = try NamedTable.rows(
            of: table, requiring: ["country", "kwh_per_kwp", "source"], freeText: "source")
        for row in rows {
            let yield = try yield(row)
            guard yields.updateValue(yield, forKey: yield.country) == nil else {
                throw RowProblem(
                    line: row.line, message: Phrase(verbatim: "\(yield.country) appears twice"))
            }
        }
        return yields.values.sorted { $0.country < $1.country }
    }

    private static func yield(_ row: NamedTable.Row) throws -> GenesisDocument.CountryYield {
        let (name, source) = (row["country"] ?? "", row["source"] ?? "")
        guard let country = CountryCode(name) ?? Country.named(name)?.code else {
            throw RowProblem(
                line: row.line, column: "country", message: Phrase(verbatim: "no such country"))
        }
        guard let value = try row.whole("kwh_per_kwp"), !source.isEmpty else {
            throw RowProblem(
                line: row.line, message: Phrase(verbatim: "country,kwh_per_kwp,source expected"))
        }
        let factors = try months.compactMap(row.whole)
        guard factors.isEmpty || factors.count == months.count else {
            throw RowProblem(
                line: row.line, message: Phrase(verbatim: "twelve month factors or none expected"))
        }
        return GenesisDocument.CountryYield(
            country: country, kwhPerKwp: value, monthFactorsPpm: factors, source: source)
    }
}
