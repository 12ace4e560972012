import Localization

/// Sunlight by place and day: a table `latitude,longitude,date,wh_per_m2`, or an export of NASA
/// POWER or PVGIS.
package struct IrradianceFile: Sendable {
    /// Degrees north and east.
    package struct Place: Hashable, Sendable {
        package let latitude: Double
        package let longitude: Double

        package init(latitude: Double, longitude: Double) {
            self.latitude = latitude
            self.longitude = longitude
        }
    }

    private static let rowLimit: Int = 5_000_000
    /// No day has more, even above the air. Beyond it the unit is wrong.
    private static let mostWattHours: Double = 14_000

    /// The kWh/m² of each whole day, counted from 1970-01-01.
    package let days: [Place: [Int: Double]]

    /// - Throws: ``IntakeError``, ``RowProblem``.
    package init(_ file: TableFile) throws {
        var sums: [Place: [Int: (hours: Int, wattHours: Double)]] = [:]
        var layout: IrradianceLayout = IrradianceLayout(dates: try Self.dateOrder(in: file))
        try Self.forEachRecord(of: file) { record throws(ValueProblem) in
            guard let value = try layout.value(in: record) else { return }
            var sum: (hours: Int, wattHours: Double) = sums[value.place]?[value.day] ?? (0, 0)
            sum.hours += value.hours
            sum.wattHours += value.wattHours
            guard sum.hours <= 24 else {
                throw ValueProblem(Phrase("This place and time appear twice."))
            }
            guard sum.wattHours <= Self.mostWattHours else {
                throw ValueProblem(Phrase("No day has so much sun. Check the unit."))
            }
            sums[value.place, default: [:]][value.day] = sum
        }
        days = sums.mapValues { $0.filter { $1.hours == 24 }.mapValues { $0.wattHours / 1_000 } }
        guard days.values.contains(where: { $0.values.contains { $0 >= 0.1 } }) else {
            throw file.unsuitable(
                Phrase(
                    """
                    No whole day of sunlight was found. Use the columns latitude, longitude, date \
                    and wh_per_m2, or a daily or hourly CSV file of NASA POWER or PVGIS.
                    """))
        }
    }

    private static func dateOrder(in file: TableFile) throws -> DateOrder? {
        var survey: DateSurvey = DateSurvey()
        var column: Int?
        try forEachRecord(of: file) { record in
            survey.add(record.text(column))
            if column == nil { column = record.fields.firstIndex { $0.nameKey == "date" } }
        }
        return try survey.order(unless: nil)
    }

    private static func forEachRecord(
        of file: TableFile, _ body: (TableRecord) throws(ValueProblem) -> Void
    ) throws {
        var records: TableRecords = try file.records()
        while let found = try records.next() {
            for result in found {
                let record: TableRecord = try result.get()
                try file.check(rows: record.line, limit: rowLimit)
                guard !record.isEmpty else { continue }
                do { try body(record) } catch { throw record.problem(error.message) }
            }
        }
    }
}
