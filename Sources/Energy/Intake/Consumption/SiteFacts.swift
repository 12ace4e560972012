import Localization
import Primitives

/// The cells of a consumption file that readings do not have: countries, factors, covered energy.
struct SiteFacts {
    private(set) var countries: [ExternalID: CountryCode] = [:]
    private(set) var factors: [FactorColumn.Kind: [ExternalID: UInt64]] = [:]
    /// By line, in 10⁻⁹ Wh.
    private(set) var covered: [Int: UInt128] = [:]

    private let columns: ConsumptionColumns
    private let reader: RowReader
    /// Whether a row has the energy of one site and period.
    private let isPlain: Bool
    /// The cells of each site's last row, since most rows repeat them.
    private var latest: [ExternalID: [String]] = [:]

    init(_ file: ReadFile, _ columns: ConsumptionColumns) throws(IntakeError) {
        (self.columns, reader) = (columns, file.reader)
        isPlain =
            !file.hasSeveralReadingsPerRow && file.kind == .energy
            && (file.columns.conversions.isEmpty || columns.covered?.unit != nil)
        try file.forEachRecord { record throws(IntakeError) in
            guard reader.isChosen(record) else { return true }
            do throws(RowProblem) {
                if reader.isRemark(record) { try checkRemark(record) } else { try add(record) }
            } catch {
                throw .row(error, in: file.table)
            }
            return true
        }
    }

    /// A row with a label and energy is either a total or has lost its time.
    private func checkRemark(_ record: TableRecord) throws(RowProblem) {
        let time = record.text(columns.read.start?.column)
        let hasEnergy = columns.read.energies.contains {
            TableHead.isAmount(record.text($0.column))
        }
        guard hasEnergy, !record.isTotal, !(time + record.text(columns.read.device)).isEmpty
        else { return }
        throw reader.problem(
            columns.read.start?.column, line: record.line,
            time.isEmpty ? .noTime : WrittenTime.malformed(time))
    }

    private mutating func add(_ record: TableRecord) throws(RowProblem) {
        if let header = columns.header {
            // Some exports keep a cell without a header for the hour that autumn adds.
            let isPadded =
                columns.slotName != nil
                && record.fields.dropFirst(header.fields.count).joined().allSatisfy("0. ".contains)
            if !isPadded { try record.checkSurplus(columns: header.fields.count) }
            if record.fields.count <= columns.read.energies[0].column {
                try record.check(columns: header.fields.count)
            }
        }
        try addCovered(record)
        let kinds = [FactorColumn.Kind.average, .residual].compactMap { columns.factors[$0] }
        let cells = ([columns.country] + kinds.map(\.place)).map(record.text)
        for energy in columns.read.energies
        where energy.device != nil || energy == columns.read.energies[0] {
            let site = try reader.device(of: record, energy)
            guard latest.updateValue(cells, forKey: site) != cells else { continue }
            let changed = ValueProblem(
                Phrase("an earlier row of “{site}” has another value", ["site": site.text.cell]))
            if !cells[0].isEmpty {
                let country = try reader.told(columns.country, record, DeviceColumns.countryCode)
                let earlier: CountryCode? = countries.updateValue(country, forKey: site)
                if let earlier, earlier != country {
                    throw reader.problem(columns.country, line: record.line, changed)
                }
            }
            for column in kinds {
                guard let value = try column.value(in: record, reader.decimal) else { continue }
                let earlier = factors[column.kind, default: [:]].updateValue(value, forKey: site)
                if let earlier, earlier != value {
                    throw reader.problem(column.place, line: record.line, changed)
                }
            }
        }
    }

    private mutating func addCovered(_ record: TableRecord) throws(RowProblem) {
        guard let column = columns.covered, !record.text(column.column).isNoValue else { return }
        let unit: EnergyUnit =
            if let own = column.unit { own } else {
                try reader.unit(of: record, columns.read.energies[0])
            }
        let energy = try reader.told(column.column, record) { text throws(ValueProblem) in
            guard isPlain else {
                throw ValueProblem(
                    Phrase("covered energy needs a row for each site and period, and no counter"))
            }
            let cell: EnergyCell = EnergyCell(text)
            let number: String = cell.conversion == nil ? cell.number : text
            return try (cell.unit ?? unit).energy(number, reader.decimal)
        }
        if energy.rawValue > 0 { covered[record.line] = energy.rawValue }
    }
}
