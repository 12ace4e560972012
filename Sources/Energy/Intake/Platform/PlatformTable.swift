/// A table of any size that was exported from the D-REC platform, or written for it.
package struct PlatformTable: RowLayout {
    private static let batchSize: Int = 5_000
    private static let numberColumns: [String] = ["value", "readvalue_watthour", "capacity"]

    private let places: [String: Int]
    private let columnCount: Int
    /// The platform writes a reservation's name without quotation marks, even if it has commas.
    private let freeText: Int?
    private var dates: DateOrder?
    private var decimals: DecimalRule = .plain

    /// Reads the file once to learn how it writes dates and numbers, and returns its rows.
    ///
    /// A column is given as its name, followed by its other names: `endDate|endtimestamp`.
    ///
    /// - Parameter usualDates: the order of day and month if no date in the file shows it.
    package static func rows(
        of file: TableFile, required: [String], optional: [String] = [],
        usualDates: DateOrder? = nil
    )
        throws(IntakeError) -> RowFile<PlatformTable>
    {
        var rows: RowFile<PlatformTable> = try RowFile(file, batchSize: batchSize) {
            header throws(IntakeError) in
            try PlatformTable(header, required, optional)
        }
        var (survey, marks): (DateSurvey, Set<DecimalMark>) = (DateSurvey(), [])
        let times: [String] = (required + optional).map(name).filter {
            $0.nameKey.hasSuffix("date") || $0 == "createdAt"
        }
        while let batch = try rows.nextBatch() {
            for case .success(let row) in batch {
                // Most files have ISO dates, which need no survey.
                for text in times.compactMap({ row[$0] })
                where !text.utf8.prefix(4).allSatisfy(DecimalText.isDigit) {
                    survey.add(text)
                }
                marks.formUnion(
                    numberColumns.compactMap {
                        row[$0].flatMap { NumberForm(Array($0.utf8))?.mark }
                    })
            }
        }
        // An ambiguous value is reported with its line.
        let dates: DateOrder? = survey.isOpen ? usualDates : try? survey.order(unless: nil)
        let isPlain: Bool = marks.isEmpty && file.form.separator != UInt8(ascii: ";")
        let decimals: DecimalRule =
            isPlain ? .plain : marks.count == 1 ? marks.first.map { .known($0) } ?? .open : .open
        return try RowFile(file, batchSize: batchSize) { header throws(IntakeError) in
            var table: PlatformTable = try PlatformTable(header, required, optional)
            (table.dates, table.decimals) = (dates, decimals)
            return table
        }
    }

    private static func name(of column: String) -> String { String(column.prefix { $0 != "|" }) }

    private init(_ header: TableRecord, _ required: [String], _ optional: [String])
        throws(IntakeError)
    {
        let keys: [String] = header.fields.map(\.nameKey)
        var places: [String: Int] = [:]
        for column in required + optional {
            let names: [String] = column.split(separator: "|").map { String($0).nameKey }
            guard let key = names.first(where: keys.contains) else { continue }
            // A listed reading has both `startDate` and `startdate`.
            let spellings: [String] = header.fields.filter { $0.nameKey == key }
            guard Set(spellings).count == spellings.count else {
                throw .duplicateColumn(Self.name(of: column))
            }
            places[Self.name(of: column)] = keys.firstIndex(of: key)
        }
        let missing: [String] = required.map(Self.name).filter { places[$0] == nil }
        guard missing.isEmpty else {
            throw .missingColumns(missing, layout: required.map(Self.name).joined(separator: ","))
        }
        (self.places, columnCount) = (places, keys.count)
        freeText = keys.firstIndex(of: "reservationname")
    }

    package func row(from record: TableRecord) throws(RowProblem) -> PlatformFields {
        var fields: [String] = record.fields
        // Surplus cells belong to the name only until the date that follows it.
        while let freeText, fields.count > columnCount, !fields[freeText + 1].contains(":") {
            fields.remove(at: freeText + 1)
        }
        try TableRecord(line: record.line, fields: fields).check(columns: columnCount)
        var row: PlatformFields = PlatformFields(
            places.mapValues { ["null", "NULL"].contains(fields[$0]) ? "" : fields[$0] },
            line: record.line)
        (row.dates, row.decimals) = (dates, decimals)
        return row
    }

    /// A total below the table has no time, so it is not a device of that name.
    package func isRemark(_ record: TableRecord) -> Bool {
        RowReader.totals.contains(record.text(0).lowercased())
            && places.allSatisfy {
                !$0.key.nameKey.hasSuffix("date") || record.text($0.value).isEmpty
            }
    }
}
