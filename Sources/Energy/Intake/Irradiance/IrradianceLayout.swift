import Foundation
import Localization

/// Reads an irradiance file line by line. Exports state their place and unit above the header.
struct IrradianceLayout {
    typealias Place = IrradianceFile.Place

    /// One row's sunlight. An hour belongs to the solar day that it lies in.
    struct Value {
        let place: Place
        let day: Int
        let hours: Int
        let wattHours: Double
    }

    private enum Source {
        case table, power, pvgis
    }

    private static let powerColumn: String = "ALLSKY_SFC_SW_DWN"
    private static let tableColumns: [String] = ["latitude", "longitude", "date", "wh_per_m2"]

    private let dates: DateOrder?
    private var source: Source?
    private var columns: [String: Int] = [:]
    /// Of the current line.
    private var cells: [String] = []
    private var latitude: String?
    private var longitude: String?
    /// Of NASA POWER, whose unit and clock depend on the options of the download.
    private var wattHoursPerUnit: Double?
    private var isUTC: Bool = false
    private var isMeanPower: Bool = false

    init(dates: DateOrder?) { self.dates = dates }

    /// Nil for a line of text, and for a missing value.
    mutating func value(in record: TableRecord) throws(ValueProblem) -> Value? {
        // The lines above an export's header can make its separator look like another.
        let line: String = record.fields.joined(separator: ",")
        cells = (source == .table ? record.fields : line.components(separatedBy: ","))
            .map(\.trimmed)
        switch source {
        case .table: return try tableValue()
        case .power: return try powerValue()
        case .pvgis: return try pvgisValue()
        case nil:
            try readHead(line)
            return nil
        }
    }

    private mutating func readHead(_ line: String) throws(ValueProblem) {
        if cells.contains(where: ["time(UTC)", "JAN"].contains) || line.contains("H(h)_m") {
            throw ValueProblem(
                Phrase("Months and typical years do not show the weather of real days."))
        }
        if let slope = line.firstMatch(of: /^Slope:\s*([0-9.]+|-)/)?.1, Double(slope) != 0 {
            throw ValueProblem(
                Phrase(
                    "The slope is {slope} degrees. Download the file with a slope of 0.",
                    ["slope": String(slope).cell]))
        }
        let text: String = line.lowercased()
        if let match = text.firstMatch(of: /latitude[^\d-]*(-?[\d.]+)/) {
            latitude = String(match.1)
        }
        if let match = text.firstMatch(of: /longitude[^\d-]*(-?[\d.]+)/) {
            longitude = String(match.1)
        }
        if text.hasPrefix("dates") { isUTC = text.contains("in utc") }
        if line.hasPrefix(Self.powerColumn) {
            let units: [(name: String, wattHours: Double)] = [
                ("(mj/", 1_000 / 3.6), ("(kw-hr/", 1_000), ("(wh/", 1), ("(w/m", 1), ("(w m-2", 1),
            ]
            isMeanPower = text.contains("(w/m") || text.contains("(w m-2")
            wattHoursPerUnit = units.first { text.contains($0.name) }?.wattHours
        }
        columns = Dictionary(zip(cells.map(\.nameKey), cells.indices)) { first, _ in first }
        if Self.tableColumns.allSatisfy(has) {
            source = .table
        } else if has("YEAR"), has(Self.powerColumn), wattHoursPerUnit != nil {
            source = .power
        } else if has("time"), has("G(i)") || has("Gb(i)") {
            source = .pvgis
        }
    }

    private func has(_ column: String) -> Bool { columns[column.nameKey] != nil }

    private func cell(_ column: String) -> String? {
        columns[column.nameKey].map { $0 < cells.count ? cells[$0] : "" }
    }

    // MARK: Rows

    private func tableValue() throws(ValueProblem) -> Value? {
        guard let energy = cell("wh_per_m2"), !energy.isEmpty else { return nil }
        let date: WrittenTime = try WrittenTime(cell("date") ?? "", order: dates)
        // A person or a spreadsheet may have written this number.
        guard let thousandths = try DecimalText(energy).rounded(places: 3),
            Double(thousandths) <= 1e12
        else { throw ValueProblem(TypedValue.Problem.notANumber.phrase(energy)) }
        // Degrees have no thousands, so any comma is a decimal one.
        let place: Place = try Self.place(
            cell("latitude")?.replacing(",", with: "."),
            cell("longitude")?.replacing(",", with: "."))
        return Value(
            place: place, day: date.dayNumber, hours: 24, wattHours: Double(thousandths) / 1e3)
    }

    private func powerValue() throws(ValueProblem) -> Value? {
        let energy: Double = try Self.exported(cell(Self.powerColumn))
        // -999 marks a missing value.
        guard energy >= 0, let wattHoursPerUnit else { return nil }
        let place: Place = try Self.place(cell("LAT") ?? latitude, cell("LON") ?? longitude)
        var day: Int = try Self.day(cell("YEAR"), cell("MO") ?? "1", cell("DY") ?? "1")
        if !has("DY") { day += Int(try Self.exported(cell("DOY"), within: 1...366)) - 1 }
        guard let hour = cell("HR") else {
            guard !isUTC || abs(place.longitude) <= 100 else {
                throw ValueProblem(
                    Phrase("Days in UTC divide the daylight here. Download local solar time."))
            }
            return Value(
                place: place, day: day, hours: 24,
                wattHours: energy * wattHoursPerUnit * (isMeanPower ? 24 : 1))
        }
        if isUTC {
            day += Self.daysAhead(atHour: try Self.exported(hour, within: 0...23), of: place)
        }
        return Value(place: place, day: day, hours: 1, wattHours: energy * wattHoursPerUnit)
    }

    /// Times are UTC, such as `20200101:0011`, and values are W/m². A legend follows the rows.
    private func pvgisValue() throws(ValueProblem) -> Value? {
        guard let time = cell("time")?.wholeMatch(of: /(\d{4})(\d\d)(\d\d):(\d\d)\d\d/)
        else { return nil }
        var watts: Double = 0
        for column in has("G(i)") ? ["G(i)"] : ["Gb(i)", "Gd(i)", "Gr(i)"] {
            watts += max(try Self.exported(cell(column)), 0)
        }
        let place: Place = try Self.place(latitude, longitude)
        let day: Int =
            try Self.day(String(time.1), String(time.2), String(time.3))
            + Self.daysAhead(atHour: Self.exported(String(time.4), within: 0...23), of: place)
        return Value(place: place, day: day, hours: 1, wattHours: watts)
    }

    // MARK: Values

    private static func daysAhead(atHour hour: Double, of place: Place) -> Int {
        Int(((hour + 0.5 + place.longitude / 15) / 24).rounded(.down))
    }

    private static func day(_ year: String?, _ month: String, _ day: String) throws(ValueProblem)
        -> Int
    {
        func padded(_ text: String) -> String { text.count == 1 ? "0" + text : text }
        return try WrittenTime("\(year ?? "")-\(padded(month))-\(padded(day))").dayNumber
    }

    private static func place(_ latitude: String?, _ longitude: String?) throws(ValueProblem)
        -> Place
    {
        guard latitude != nil, longitude != nil else {
            throw ValueProblem(
                Phrase("The file does not state its place. Keep the lines above its header."))
        }
        return Place(
            latitude: try exported(latitude, within: -90...90),
            longitude: try exported(longitude, within: -180...180))
    }

    /// A number with a decimal point.
    private static func exported(_ text: String?, within range: ClosedRange<Double> = -1e9...1e9)
        throws(ValueProblem) -> Double
    {
        guard let number = Double(text ?? ""), number.isFinite else {
            throw ValueProblem(TypedValue.Problem.notANumber.phrase(text ?? ""))
        }
        guard range.contains(number) else {
            throw ValueProblem(Phrase("“{text}” is out of range", ["text": (text ?? "").cell]))
        }
        return number
    }
}
