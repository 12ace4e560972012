import Foundation
import Localization
import Primitives
import Wire

/// Reads the cells of one row: what they are is known, what they mean together is not its matter.
struct RowReader: Sendable {
    /// What a row says of one device.
    struct Value {
        let line: Int
        let device: ExternalID
        /// Start of the window, or the row's one time; nil where a row may leave it out.
        let start: WrittenTime?
        let end: WrittenTime?
        var energy: NanoWattHours
        /// Nil where neither row nor option tells.
        let kind: ProtoReadKind?
        let zone: Zone
        /// The value of the energy's last written digit, as a power of ten of 10⁻⁹ Wh.
        var lastDigit = 0
        /// Whether it is a sum that lacks one of its parts.
        var isPartial = false
        /// Whether it is mean power, so that `energy` is that of an hour.
        var isPower = false
        var lacksRepeatedHour = false
        var unit: EnergyUnit?

        var key: Key? { (start ?? end).map { Key(device: device, time: $0.axis) } }

        mutating func add(_ other: Value) throws(RowProblem) {
            guard isPower == other.isPower else {
                throw RowProblem(
                    line: other.line, message: Phrase("power and energy cannot be added up"))
            }
            guard let sum = NanoWattHours(energy.rawValue + other.energy.rawValue) else {
                throw RowProblem(line: other.line, message: Phrase("the sum is beyond 2⁶⁴ Wh"))
            }
            (energy, lastDigit) = (sum, min(lastDigit, other.lastDigit))
        }
    }

    /// What two rows have in common that are of the same window.
    struct Key: Hashable {
        let device: ExternalID
        let time: Int
    }

    typealias Prepared = [Int: Result<[Outcome], RowProblem>]

    enum Outcome {
        case value(Value)
        /// The row has a time and no value.
        case blank(Value?)
        /// Totals, remarks, and rows that the row filter leaves out.
        case skipped
    }

    let columns: ReadColumns
    var options: ReadOptions
    var order: DateOrder?
    var decimal: DecimalRule
    /// Whether a window that ends with a day has all of it; nil if the question does not arise.
    var hasWholeEnds: Bool?
    /// The length of periods that are dated by their last day.
    var closedPeriod: Step?
    var hourNumbers: HourNumbers?
    /// Zones that are loaded already, by name.
    var zones: [String: Zone] = [:]
    /// Whether generation is written as negative numbers.
    var isNegated = false
    /// A missing part counts as 0 in a sum of energy, but would make a sum of counters fall.
    var needsAllParts = false
    /// By line, where the outcome depends on other rows: payments, and rows that are added up.
    var prepared: Prepared?

    /// Reads a record, a value for each column of energy.
    func read(_ record: TableRecord) throws(RowProblem) -> [Outcome] {
        if prepared != nil, record.part > 0 { return [] }
        let outcomes: [Outcome] =
            if let prepared { try prepared[record.line]?.get() ?? [.skipped] } else {
                try cells(of: record)
            }
        guard needsAllParts else { return outcomes }
        return outcomes.map { outcome in
            if case .value(let value) = outcome, value.isPartial { .blank(value) } else { outcome }
        }
    }

    /// Whether the row filter keeps a row.
    func isChosen(_ record: TableRecord) -> Bool {
        columns.conditions.allSatisfy { $0.texts[text($0.column, record).nameKey] != nil }
            && !columns.excluded.contains { $0.value.contains(record.text($0.key)) }
    }

    private func cells(of record: TableRecord) throws(RowProblem) -> [Outcome] {
        guard isChosen(record) else { return [.skipped] }
        if columns.isOwn { try record.check(columns: columns.names.count) }
        if isRemark(record) { return [.skipped] }
        var outcomes: [Outcome] = []
        var device = try device(of: record, columns.energies.first)
        let kind = try kind(of: record)
        let zone = try zone(of: record)
        let times = try times(of: record, in: zone)
        var slots: [Times]?
        if columns.energies.first?.slot != nil, let day = times.start {
            slots = self.slots(of: record, on: day, in: zone)
        }
        for (index, energy) in columns.energies.enumerated() {
            if index == slots?.count { break }
            if energy.device != nil { device = try self.device(of: record, energy) }
            let own = slots?[index] ?? times
            let value = Value(
                line: record.line, device: device, start: own.start, end: own.end,
                energy: NanoWattHours(.zero), kind: kind, zone: zone,
                lacksRepeatedHour: own.lacksRepeatedHour)
            outcomes.append(try read(record, energy, into: value))
        }
        guard columns.isSum else { return outcomes }
        var (sum, parts): (Value?, Int) = (nil, 0)
        for case .value(let value) in outcomes {
            parts += 1
            if sum == nil { sum = value } else { try sum?.add(value) }
        }
        sum?.isPartial = parts < outcomes.count
        return [sum.map(Outcome.value) ?? outcomes[0]]
    }

    private func read(
        _ record: TableRecord, _ column: ReadColumns.Energy, into value: Value
    ) throws(RowProblem) -> Outcome {
        let written = text(column.column, record)
        guard !written.isNoValue else { return .blank(value) }
        let cell: EnergyCell = EnergyCell(written)
        var text: String = cell.conversion == nil || columns.isConsumption ? cell.number : written
        let own: EnergyUnit? = cell.conversion == nil ? cell.unit : .kilowattHour
        if isNegated {
            text = text.withPlainDigits.hasPrefix("-") ? String(text.dropFirst()) : "-" + text
        }
        if columns.nettedValues > 0, RowReader.isNegative(text) { text = "0" }
        // 12.5 kWh
        let unit: EnergyUnit = if let own { own } else { try unit(of: record, column) }
        var value = value
        do throws(ValueProblem) {
            let measured = try unit.measurement(text, decimal)
            value.energy = measured.energy
            value.unit = unit
            value.lastDigit = measured.lastDigit
            if let conversion = own == nil
                ? stating(column, in: record).conversion : cell.conversion
            {
                guard let energy = conversion.convert(measured.energy) else {
                    throw ValueProblem(Phrase("“{text}” is beyond 2⁶⁴ Wh", ["text": text.cell]))
                }
                value.energy = energy
                value.isPower = conversion.isPower
            }
            guard text.utf8.count < 10 || !RowReader.errorValues.contains(text.nameKey) else {
                throw ValueProblem(
                    Phrase("“{text}” is a logger's code for no value", ["text": text.cell]))
            }
        } catch {
            throw problem(column.column, line: record.line, error)
        }
        return .value(value)
    }

    /// The device and the end of a delta, even if its value is missing or unreadable.
    func deltaEnd(of record: TableRecord) -> (device: ExternalID, time: WrittenTime, zone: Zone)? {
        guard isChosen(record), (try? kind(of: record)) == .delta,
            let end = try? time(columns.end, record)
        else { return nil }
        return try? (device(of: record), end, zone(of: record))
    }

    // MARK: Cells

    private func kind(of record: TableRecord) throws(RowProblem) -> ProtoReadKind? {
        try told(columns.kind, record, RowReader.kind) ?? options.kind
    }

    func zone(of record: TableRecord) throws(RowProblem) -> Zone {
        try told(columns.zone, record) { name throws(ValueProblem) in
            if let known = zones[name] { known } else { try Zone.named(name) ?? options.timeZone }
        }
    }

    /// The unit in which a number is parsed. One that is converted afterwards is parsed as kWh.
    func unit(
        of record: TableRecord, _ column: ReadColumns.Energy
    ) throws(RowProblem) -> EnergyUnit {
        let stated = stating(column, in: record)
        if let place = columns.unit, stated.column != place, !text(place, record).isEmpty {
            return try told(place, record, EnergyUnit.init(name:))
        }
        if stated.conversion != nil { return .kilowattHour }
        guard let unit = stated.unit ?? options.unit else {
            throw problem(columns.unit ?? column.column, line: record.line, ValueProblem.noUnit)
        }
        return unit
    }

    /// The row's own unit if it is a known label, or else the column's.
    private func stating(_ column: ReadColumns.Energy, in record: TableRecord) -> ReadColumns.Energy
    {
        columns.rowUnits.isEmpty
            ? column : columns.rowUnits[record.text(columns.unit), default: column]
    }

    static func isNegative(_ text: String) -> Bool {
        text.utf8.first == UInt8(ascii: "-") && TableHead.isNumber(text)
    }

    func device(
        of record: TableRecord, _ column: ReadColumns.Energy? = nil
    ) throws(RowProblem) -> ExternalID {
        var id = try deviceName(in: record, column)
        if let place = columns.client { id.client = text(place, record) }
        return id
    }

    private func deviceName(in record: TableRecord, _ column: ReadColumns.Energy?)
        throws(RowProblem) -> ExternalID
    {
        if let device = column?.device ?? columns.site { return device }
        if columns.isConsumption {
            return try told(columns.device, record) { _ throws(ValueProblem) in
                let meter = columns.meter.map { " (\(record.text($0)))" } ?? ""
                return ExternalID(
                    site: try ConsumptionFile.name(record.text(columns.device) + meter))
            }
        }
        // Somebody else's file names a plant by the portal's own name.
        if let given = options.deviceExternalID, !columns.isOwn { return given }
        return try told(columns.device, record) { name throws(ValueProblem) in
            if name.isEmpty, let given = options.deviceExternalID { return given }
            return try DeviceColumns.externalID(name)
        }
    }

    static func kind(_ name: String) throws(ValueProblem) -> ProtoReadKind? {
        switch name.lowercased() {
        case "": return nil
        case "history": return .history
        case "delta": return .delta
        case "aggregate": return .aggregate
        default:
            throw ValueProblem(
                name, isNotAmong: ["history", "delta", "aggregate"])
        }
    }

    /// A row without a time that is no read: totals, units below the header, or who made the file.
    ///
    /// In our own layouts a row of a device is one that was meant, and is told what it lacks.
    func isRemark(_ record: TableRecord) -> Bool {
        if columns.isConsumption, Self.totals.contains(record.text(columns.device).lowercased()) {
            return true
        }
        func hasNumber(_ time: ReadColumns.Time?) -> Bool {
            text(time?.column, record).contains { $0.isNumber }
        }
        guard !hasNumber(columns.start), !hasNumber(columns.end) else {
            return columns.isConsumption && isFootnote(record)
        }
        guard columns.isOwn, let place = columns.device else { return true }
        let device = text(place, record).lowercased()
        return device.isEmpty || RowReader.totals.contains(device)
    }

    /// A note such as "Downloaded on 3 May 2026" has digits, but neither a time nor a value.
    private func isFootnote(_ record: TableRecord) -> Bool {
        guard record.text(columns.start?.column).first?.isLetter == true else { return false }
        return !record.fields.contains { TableHead.isAmount($0.trimmed) }
            && TableHead.timePlace(record) == nil
    }

    /// The digits of the largest 32-bit numbers, which Modbus devices send instead of a value.
    private static let errorValues: Set = ["2147483647", "2147483648", "4294967295"]

    static let totals: Set = [
        "total", "totals", "sum", "summe", "gesamt", "grand total", "totale", "somme", "suma",
        "totalt", "totaal", "summa", "yhteensä", "razem", "kokku",
    ]

    /// Full-width digits and letters, which keyboards of East Asia type, are read as the usual
    /// ones.
    func text(_ column: Int?, _ record: TableRecord) -> String {
        let text: String = record.text(column)
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return text }
        // Normalising is slow, and some exports have no-break spaces in every row.
        let spaced: String = text.withPlainSpaces
        return spaced.utf8.allSatisfy { $0 < 0x80 }
            ? spaced : spaced.precomposedStringWithCompatibilityMapping
    }

    func told<Value>(
        _ column: Int?, _ record: TableRecord,
        _ read: (String) throws(ValueProblem) -> Value
    ) throws(RowProblem) -> Value {
        do {
            return try read(text(column, record))
        } catch {
            throw problem(column, line: record.line, error)
        }
    }

    func problem(_ column: Int?, line: Int, _ problem: ValueProblem) -> RowProblem {
        .init(
            line: line, column: columns.name(column), message: problem.message,
            remedy: problem.remedy)
    }
}

extension RowReader {
    init(_ table: TableFile, _ columns: ReadColumns, _ options: ReadOptions) {
        var options: ReadOptions = options
        if options.timeZone.isAssumed, let named = columns.namedZone { options.timeZone = named }
        if columns.isStampedAtEnd { options.timestampMeans = .end }
        self.init(
            columns: columns, options: options, order: options.dateOrder,
            decimal: options.decimalMark.map { .known($0) }
                ?? (table.form.isByProgram ? .plain : .open))
    }
}
