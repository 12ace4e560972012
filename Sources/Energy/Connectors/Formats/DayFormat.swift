import Intake
import Primitives

/// The way in which a row states its day or hour.
struct DayFormat: Sendable {
    /// Unix times from 1973 on are above this in milliseconds, and below it in seconds.
    private static let firstMillisecond: UInt64 = 100_000_000_000
    /// Smaller numbers, such as 20260701, are not Unix times.
    private static let firstSecond: UInt64 = 100_000_000
    private static let lengthLimit: Int = 40

    let isHourly: Bool
    private let pointers: [JSONPointer]

    init(_ value: DescriptionValue, isHourly: Bool) throws {
        self.isHourly = isHourly
        pointers = try (value.kind == .array ? value.elements() : [value]).map { try $0.pointer() }
        guard pointers.count == 1 || (pointers.count == 3 && !isHourly) else {
            throw value.expected(
                "one JSON Pointer, or three for the year, month and day of daily rows")
        }
    }

    /// A row's day, and a time that tells it from other rows.
    func read(_ row: VendorJSON, in zone: Zone) -> (day: LocalDay, time: Timestamp)? {
        if pointers.count == 3 {
            return Self.date(pointers.map { row[$0]?.integer }).map { (LocalDay($0), $0.start) }
        }
        guard let text: String = row[pointers[0]]?.text, text.utf8.count <= Self.lengthLimit else {
            return nil
        }
        let time: Timestamp
        if let number: UInt64 = UInt64(text) {
            time = Timestamp(number >= Self.firstMillisecond ? number / 1_000 : number)
            guard number >= Self.firstSecond, time <= .maximum else { return nil }
        } else {
            guard
                let date: CivilDay = Self.date(
                    text.prefix(10).split(separator: "-").map { Int($0) })
            else { return nil }
            if !isHourly, text.count <= 10 || text.dropFirst(11).hasPrefix("00:00") {
                return (LocalDay(date), date.start)
            }
            guard let moment: Timestamp = try? zone.moment(of: text) else { return nil }
            time = moment
        }
        // A day is stamped with the vendor's midnight. Taking the nearest one keeps the date even
        // if the vendor ignores daylight saving time or has a neighbouring zone.
        let margin: UInt64 = isHourly ? 0 : Timestamp.secondsPerDay / 2 - 1
        return (LocalDay(Timestamp(time.rawValue + margin), in: zone), time)
    }

    private static func date(_ numbers: [Int?]) -> CivilDay? {
        guard numbers.count == 3, let year: Int = numbers[0], let month: Int = numbers[1],
            let day: Int = numbers[2]
        else { return nil }
        return CivilDay(year: year, month: month, day: day)
    }
}
