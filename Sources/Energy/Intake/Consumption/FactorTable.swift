import Localization
package import Primitives
package import Wire

/// Emission factors in mg per kWh: of countries' grids, or of kinds of off-grid devices.
package struct FactorTable: Sendable {
    /// The factors of one country; nil if unknown.
    package struct Grid: Equatable, Sendable {
        package let average: UInt64?
        package let residual: UInt64?
        package let margin: UInt64?
    }

    /// The lowest factor of one kind of device, and the document that states it.
    package struct OffGrid: Equatable, Sendable {
        package let factor: UInt64
        package let source: String
    }

    private static let rowLimit = 10_000

    package private(set) var countries: [CountryCode: Grid] = [:]
    /// The document that states a country's factors, from the first row that names one.
    package private(set) var sources: [CountryCode: String] = [:]
    package private(set) var offGrid: [ProtoDeviceKind: OffGrid] = [:]

    /// - Throws: ``IntakeError``, also for the first invalid row.
    package init(_ table: TableFile) throws(IntakeError) {
        let columns = try Columns(table)
        var (records, count) = (try table.records(), 0)
        while let found = try records.next() {
            count += found.count
            try table.check(rows: count, limit: Self.rowLimit)
            do throws(RowProblem) {
                for result in found {
                    let record = try result.get()
                    guard record.line > columns.header.line, !record.isEmpty else { continue }
                    try record.checkSurplus(columns: columns.header.fields.count)
                    if columns.hasCountries {
                        try addCountry(record, columns)
                    } else {
                        try addKind(record, columns)
                    }
                }
            } catch {
                throw .row(error, in: table)
            }
        }
        guard countries.isEmpty, offGrid.isEmpty else { return }
        throw table.unsuitable(Phrase("This file has no emission factors."))
    }

    private mutating func addCountry(_ record: TableRecord, _ columns: Columns) throws(RowProblem) {
        let country = try columns.read(columns.key, record, DeviceColumns.countryCode)
        let grid = Grid(
            average: try columns.factors[.average]?.value(in: record, columns.decimal),
            residual: try columns.factors[.residual]?.value(in: record, columns.decimal),
            margin: try columns.factors[.margin]?.value(in: record, columns.decimal))
        guard countries.updateValue(grid, forKey: country) ?? grid == grid else {
            throw record.problem(
                Phrase("an earlier row has other factors for {country}", ["country": country]))
        }
        if sources[country] == nil { sources[country] = Self.source(record.text(columns.source)) }
    }

    /// Nil for a blank cell. A long citation ends in an ellipsis, and does not fail its table.
    private static func source(_ text: String) -> String? {
        var source = text.limited(to: ConsumptionFile.nameLimit + 1)
        while source.utf8.count > ConsumptionFile.nameLimit { source = source.dropLast(2) + "…" }
        return try? ConsumptionFile.name(source)
    }

    private mutating func addKind(_ record: TableRecord, _ columns: Columns) throws(RowProblem) {
        let kind = try columns.read(columns.key, record) { text throws(ValueProblem) in
            if text.nameKey == "gridwithexport" { return ProtoDeviceKind.gridWithExport }
            guard let kind = ProtoDeviceKind(written: text) else {
                throw ValueProblem(text, isNotAmong: DeviceColumns.kinds.keys.sorted())
            }
            return kind
        }
        let column = columns.factors[.average]
        guard let factor = try column?.value(in: record, columns.decimal, isOffGrid: true) else {
            throw record.problem(Phrase("no value"), column: column?.name)
        }
        let source = try columns.read(columns.source, record, ConsumptionFile.name)
        // A buyer may hold only a part of a device's year, so its tier is unknown.
        guard factor < offGrid[kind]?.factor ?? .max else { return }
        offGrid[kind] = OffGrid(factor: factor, source: source)
    }

    private struct Columns {
        let header: TableRecord
        /// The country, or the kind of device.
        let key: Int
        let hasCountries: Bool
        /// A table of countries may lack it.
        let source: Int?
        let factors: [FactorColumn.Kind: FactorColumn]
        let decimal: DecimalRule

        init(_ table: TableFile) throws(IntakeError) {
            for header in try table.head().prefix(20) {
                let factors = try FactorColumn.all(in: header.fields.map(\.trimmed))
                func find(_ words: Set<String>) -> Int? {
                    header.fields.indices.first { place in
                        ColumnName([header.fields[place]]).has(words)
                            && !factors.values.contains { $0.place == place }
                    }
                }
                let country = find(ColumnName.country)
                let source = find(["source", "fuente", "quelle"])
                guard let key = country ?? find(["kind", "type", "tipo"]),
                    country == nil ? source != nil && factors[.average] != nil : !factors.isEmpty,
                    country == nil || find(["kind"]) == nil
                else { continue }
                (self.header, self.key, self.source, self.factors) = (header, key, source, factors)
                hasCountries = country != nil
                decimal = table.form.isByProgram ? .plain : .open
                return
            }
            throw table.unsuitable(
                Phrase(
                    "A table of emission factors has the header {grid}, or {offGrid}.",
                    [
                        "grid":
                            "country,average_g_per_kwh,residual_g_per_kwh,solar_margin_g_per_kwh",
                        "offGrid": "kind,factor_g_per_kwh,source",
                    ]))
        }

        func read<Value>(
            _ place: Int?, _ record: TableRecord, _ parse: (String) throws(ValueProblem) -> Value
        ) throws(RowProblem) -> Value {
            try record.value(place, named: header.text(place), parse)
        }
    }
}
