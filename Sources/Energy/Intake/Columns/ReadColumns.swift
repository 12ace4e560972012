/// Which column of a file of reads says what.
struct ReadColumns: Sendable {
    /// A time in one column, or its date and its clock in two.
    struct Time: Equatable, Sendable {
        enum Half { case start, end }

        var column: Int
        var clock: Int?
        /// Which end is meant, if one cell has both: that of the clock, or else that of the date.
        var half: Half?
        /// Whether the clock's column has ``HourNumbers``.
        var isNumbered = false
    }

    /// Energy, in the file's unit or that of its column.
    struct Energy: Equatable, Sendable {
        var column: Int
        var unit: EnergyUnit?
        /// The device that the column is of, where each has its own.
        var device: ExternalID?
        /// The seconds of the row's day that the column is for, where each hour has its own.
        var slot: Range<Int>?
        /// Consumption only: the column's unit, if that is not one of watt-hours.
        var conversion: ConvertedUnit?
        /// The text that states the unit, if that is not the column's name.
        var label: String?

        var hasUnit: Bool { unit != nil || conversion != nil }
    }

    /// Line of the header's last row: what is above has no reads.
    var headerLine = 0
    /// Names by column, for messages.
    var names: [String] = []
    /// The start of the window, or its one time.
    var start: Time?
    /// Nil where a row has one time.
    var end: Time?
    /// Whether a row says its window by itself.
    var hasWindows = false
    /// Whether the user marked a row's only time as the end of its window.
    var isStampedAtEnd = false
    /// Whether the file says which end of its window a row's only time is.
    var isNamedStart = false
    var isNamedEnd = false
    var energies: [Energy] = []
    var device: Int?
    var client: Int?
    var unit: Int?
    var kind: Int?
    var zone: Int?
    /// Times that are UTC whatever the zone.
    var utcTimes: Set<Int> = []
    /// The zone that the header or a title names.
    var namedZone: Zone?
    /// Rows count only where these columns have these texts: as the user wrote them, by their
    /// ``Swift/String/nameKey``.
    var conditions: [(column: Int, texts: [String: String])] = []
    /// Whether the header is one of our own: then a name in a row is a device, and a row whose
    /// value cannot be read is told.
    var isOwn = false
    /// What the columns of numbers were taken for.
    var uses: [ColumnUse] = []
    /// The text above the rows, and the columns of text, which can contradict a column's name.
    var titles: [TableRecord] = []
    var labels: [Int] = []
    /// Whether drec chose the column, so that its values must look like solar energy.
    var needsEvidence = false
    /// Whether the user or the column's name says that it is generation.
    var isNamedGeneration = false
    /// The question to ask unless the values give a better reason to refuse the column.
    var doubt: ReadQuestion?
    /// Whether the energy is consumption. Its devices are sites, which may have any name.
    var isConsumption = false
    /// The only site of a file that names none.
    var site: ExternalID?
    /// Further columns whose numbers are written like the energy.
    var otherNumbers: [Int] = []
    /// Consumption only: by column, the labels of rows that are of other flows.
    var excluded: [Int: Set<String>] = [:]
    /// Consumption only: the unit that each text in the column of units states.
    var rowUnits: [String: Energy] = [:]
    /// Consumption only: the column that tells the meters of a site apart.
    var meter: Int?
    /// Consumption only: the number of negative values, if they are exports that count as 0.
    var nettedValues = 0

    /// Whether the start of a row is UTC whatever the zone.
    var startsInUTC: Bool { utcTimes.contains { $0 == start?.column } }
    var hasUnit: Bool { unit != nil || energies.allSatisfy(\.hasUnit) }

    /// Whether the columns of energy are parts of one value.
    var isSum: Bool {
        energies.count > 1 && energies.allSatisfy { $0.device == nil && $0.slot == nil }
    }

    func isFiltered(_ column: Int) -> Bool { conditions.contains { $0.column == column } }

    func name(_ column: Int?) -> String? {
        guard let column else { return nil }
        let isNamed: Bool = names.indices.contains(column) && !names[column].isEmpty
        return isNamed ? names[column] : "column \(column + 1)"
    }
}

/// The three layouts of our own, told by the names of their columns.
extension ReadColumns {
    /// As people are told them.
    static let ownHeaders = [
        "id,timestamp,value,unit",
        "deviceExternalId,timezone,type,unit,value,startDate,endDate", "device,start,end,wh",
    ]

    /// Nil for a header of others.
    ///
    /// - Throws: ``IntakeError/missingColumns(_:layout:)``, ``IntakeError/duplicateColumn(_:)``.
    init?(own record: TableRecord) throws(IntakeError) {
        let header = Header(record)
        if header.contains("deviceExternalId") || ReadColumns.isPlatform(header) {
            let missing: [String] = ["type", "unit", "value", "startDate", "endDate"]
                .filter { !header.contains($0) }
            guard missing.isEmpty else {
                throw .missingColumns(missing, layout: Self.ownHeaders[1])
            }
            device = try header.place(of: "deviceExternalId")
            zone = try header.place(of: "timezone")
            kind = try header.place(of: "type")
            unit = try header.place(of: "unit")
            start = try header.place(of: "startDate").map { Time(column: $0) }
            end = try header.place(of: "endDate").map { Time(column: $0) }
            hasWindows = true
            energies = try header.place(of: "value").map { [Energy(column: $0)] } ?? []
        } else if header.contains("wh"), header.contains("start") || header.contains("start_utc"),
            !header.names.contains(where: { ColumnName([$0]).has(ColumnName.direction) })
        {
            device = try header.place(of: "device")
            energies =
                try header.place(of: "wh").map { [Energy(column: $0, unit: .wattHour)] } ?? []
            start = try window(header, "start")
            end = try window(header, "end")
            hasWindows = true
        } else if header.contains("timestamp"), header.contains("value"), header.contains("unit"),
            !ReadColumns.saysMore(header)
        {
            device = try header.place(of: "id")
            unit = try header.place(of: "unit")
            start = try header.place(of: "timestamp").map { Time(column: $0) }
            energies = try header.place(of: "value").map { [Energy(column: $0)] } ?? []
        } else {
            return nil
        }
        names = header.names
        headerLine = record.line
        isOwn = true
    }

    /// The platform's layout without its device column. Others use `startDate` as well.
    private static func isPlatform(_ header: Header) -> Bool {
        ["startDate", "type", "value"].allSatisfy(header.contains) && !saysMore(header)
    }

    /// Whether rows are of several meters or directions that our own layout does not know.
    private static func saysMore(_ header: Header) -> Bool {
        let words: Set<String> = ColumnName.direction.union(
            header.contains("id") ? [] : ColumnName.device)
        return header.names.contains { ColumnName([$0]).has(words) }
    }

    private mutating func window(_ header: Header, _ name: String) throws(IntakeError) -> Time {
        let (plain, utc) = (try header.place(of: name), try header.place(of: name + "_utc"))
        guard plain == nil || utc == nil else { throw .duplicateColumn(name) }
        if let plain { return Time(column: plain) }
        guard let utc else { throw .missingColumns([name], layout: ReadColumns.ownHeaders[2]) }
        utcTimes.insert(utc)
        return Time(column: utc)
    }
}
