import Foundation
import Mutations

typealias Window = Range<Date>

/// A solar plant and the energy that it really generates.
struct Plant: Equatable {
    let name: String
    let country: String
    let latitude: Double
    let longitude: Double
    /// Local time less UTC.
    let offsetHours: Double
    let kilowatts: Int
    /// The mean yield in Wh per kW and day.
    let dailyYield: Int
    /// Whether its owner submits counter values instead of energy.
    var hasCounter = false

    static let roof = Plant("roof", "USA", 40, -74, -5, kilowatts: 90, dailyYield: 1_600)
    static let annex = Plant(
        "annex", "USA", 40.4, -74.4, -5, kilowatts: 50, dailyYield: 1_600, hasCounter: true)
    static let field = Plant("field", "IND", 21, 79, 5.5, kilowatts: 45, dailyYield: 3_400)
    static let shed = Plant(
        "shed", "IND", 22, 78, 5.5, kilowatts: 20, dailyYield: 3_400, hasCounter: true)
    /// So dark in winter that a mistyped reading can be unexpected and still possible.
    static let north = Plant("north", "DEU", 53.5, 10, 1, kilowatts: 140, dailyYield: 850)
    /// Has no meter until another plant gives one up.
    static let barn = Plant("barn", "USA", 40.8, -74.8, -5, kilowatts: 70, dailyYield: 1_600)
    /// Its energy is derived from payments.
    static let kit = Plant("kit", "KEN", -1, 37, 3, kilowatts: 9, dailyYield: 1_200)

    /// The year of the first readings. No story's clock gets beyond the second year after it, so a
    /// program with the system's clock can continue every chain.
    static let year = (calendar.dateComponents([.year], from: Date()).year ?? 0) - 3
    /// The weather counts from this day, so that it is the same whenever the tests run.
    private static let firstDay = Int(north.midnight(month: 1, day: 2).timeIntervalSince1970 / .day)
    private static let calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()

    /// Whether its owner submits energy, which every way in takes.
    var reportsEnergy: Bool { !hasCounter && self != .kit }
    var offset: TimeInterval { offsetHours * 3_600 }
    /// Its time zone, without summer time.
    var zone: String {
        offsetHours == 5.5 ? "Asia/Kolkata" : String(format: "Etc/GMT%+d", -Int(offsetHours))
    }

    /// The local midnights at which meters are read: three a month, from November to February.
    var readingTimes: [Date] {
        (11...14).flatMap { month in [1, 11, 21].map { midnight(month: month, day: $0) } }
            + [midnight(month: 15, day: 1)]
    }

    /// Months count from January of the first year and continue beyond 12.
    func midnight(month: Int, day: Int) -> Date {
        let date = Self.calendar.date(from: DateComponents(year: Self.year, month: month, day: day))
        return (date ?? .distantPast) - offset
    }

    /// The local years that a window touches.
    func years(of window: Window) -> ClosedRange<Int> {
        let ends = [window.lowerBound, window.upperBound - 1].map {
            Self.calendar.component(.year, from: $0 + offset)
        }
        return ends[0]...ends[1]
    }

    func energy(in window: Window, seed: UInt64) -> Int {
        stride(from: window.lowerBound, to: window.upperBound, by: 3_600).reduce(0) {
            $0 + energy(inHourFrom: $1, seed: seed)
        }
    }

    /// The Wh generated in the hour from `start`, under the weather that `seed` brings.
    func energy(inHourFrom start: Date, seed: UInt64) -> Int {
        let hours = Int(start.timeIntervalSince1970 / 3_600 + offsetHours)
        let daylight = [2, 6, 12, 15, 15, 15, 15, 12, 6, 2]
        guard daylight.indices.contains(hours % 24 - 7) else { return 0 }
        let day = hours / 24 - Self.firstDay
        var weather = SmallRandom(seed: seed &* 1_000_003 &+ UInt64(abs(day) * kilowatts))
        let perMille = 600 + Int(weather.below(800))
        return kilowatts * dailyYield * daylight[hours % 24 - 7] * perMille / 100_000
    }
}

extension Plant {
    fileprivate init(
        _ name: String, _ country: String, _ latitude: Double, _ longitude: Double,
        _ offsetHours: Double, kilowatts: Int, dailyYield: Int, hasCounter: Bool = false
    ) {
        self.init(
            name: name, country: country, latitude: latitude, longitude: longitude,
            offsetHours: offsetHours, kilowatts: kilowatts, dailyYield: dailyYield,
            hasCounter: hasCounter)
    }
}

/// A physical meter, which can move from one plant to another.
final class Meter {
    let serial: String
    /// The plants that it measured, oldest first.
    var postings: [(plant: Plant, from: Date)]
    /// The counter values that the ledger was last given, right or wrong.
    var reported: [Date: Int] = [:]
    /// The counter values that the owner sent, and whose readings were not recorded.
    var refused: [Date: Int] = [:]

    init(_ serial: String, at plant: Plant, from: Date) {
        self.serial = serial
        postings = [(plant, from)]
    }

    var plant: Plant { postings[postings.count - 1].plant }

    func energy(in window: Window, seed: UInt64) -> Int {
        stride(from: window.lowerBound, to: window.upperBound, by: 3_600).reduce(0) { sum, hour in
            let plant = postings.last { $0.from <= hour }?.plant
            return sum + (plant?.energy(inHourFrom: hour, seed: seed) ?? 0)
        }
    }

    /// Counts from 0 at its first posting.
    func counter(at time: Date, seed: UInt64) -> Int {
        energy(in: min(postings[0].from, time)..<time, seed: seed)
    }
}

/// A plant as somebody registered it.
final class Device {
    let id: String
    let name: String
    let owner: String
    let plant: Plant
    /// The meters that its owner named for it, oldest first.
    var meters: [(meter: Meter, from: Date)]
    var isAttested = false
    /// Its owner makes up readings that look like a real plant's.
    var isInvented = false
    /// The earliest day that any auditor has vouched for.
    var approvedFrom = Date.distantFuture
    /// When an auditor checked its meter's key, and the readings that the meter has signed.
    var meterChecked: Date?
    var signedRows: Set<Row> = []
    var closed: Date?
    /// The account that bought it and has not taken it over yet.
    var buyer: String?
    /// The devices of the same plant and meter that have been suspended since before it existed.
    var suspendedPredecessors: [String] = []
    /// Energy before this time has certificates of another scheme.
    var certifiedElsewhereUntil = Date.distantPast

    init(_ id: String, name: String, owner: String, plant: Plant, meter: Meter) {
        (self.id, self.name, self.owner, self.plant) = (id, name, owner, plant)
        meters = [(meter, .distantPast)]
    }

    func meter(at time: Date) -> Meter { (meters.last { $0.from <= time } ?? meters[0]).meter }

    /// Divides a window at the changes of meter within it.
    func parts(of window: Window) -> [Window] {
        let changes = meters.map(\.from).filter { $0 > window.lowerBound && $0 < window.upperBound }
        let times = [window.lowerBound] + changes.sorted() + [window.upperBound]
        return zip(times, times.dropFirst()).map { $0..<$1 }
    }
}
