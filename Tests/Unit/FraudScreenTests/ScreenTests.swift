import Foundation
import Localization
import Mutations
import Testing

@testable import FraudScreen

/// Invented plants under one invented sky, near Nairobi.
private struct Town {
    /// The first quarter of 2024.
    static let days = 19_723..<19_814

    var random = SmallRandom(seed: 7)
    private var sky: [Int: Double] = [:]
    var plants: [Plant] = []

    /// - Parameter owners: of honest plants.
    init(owners: [Int] = [1, 2, 3, 4]) {
        for day in Self.days.lowerBound - 460..<Self.days.upperBound + 1 {
            sky[day] = 1 - 0.8 * pow(random.uniform(), 2)
        }
        for owner in owners { plants.append(honest(owner: owner)) }
    }

    mutating func honest(owner: Int = 0, on days: Range<Int> = days) -> Plant {
        let position = Position(latitude: -1.3 + random.uniform() / 10, longitude: 36.8)
        let facts = ScreenedDevice.Facts(
            position: position, kilowatts: 40, isOnGrid: true, owner: owner)
        return Plant(facts: facts).replacing(days) { day in
            let clearness = sky[day] ?? 0
            return 5.5 * clearness * random.noise(0.004 + 0.15 * (1 - clearness))
        }
    }

    mutating func hourly() -> Plant {
        var plant = honest()
        plant.readings = plant.readings.flatMap { day in
            (0..<UInt64(24)).map { hour in
                let start = day.seconds.lowerBound + hour * 3_600
                let share = max(-cos((Double(hour) + 0.5) * .pi / 12), 0) * .pi / 24
                return Plant.Reading(
                    seconds: start..<start + 3_600, wattHours: day.wattHours * share)
            }
        }
        return plant
    }

    /// The last quarter of the first of some further plants.
    func result(_ added: Plant..., irradiance: [IrradiancePoint] = []) throws -> QuarterResult {
        let results = try Screening.results(
            of: (added + plants).map(\.screened), irradiance: irradiance)
        return try #require(results.first { $0.device == 0 && $0.quarter.days == Self.days })
    }

    func detectors(_ plant: Plant) throws -> [Detector] {
        try result(plant).findings.map(\.detector)
    }
}

@Suite("The screen's detectors")
struct ScreenTests {
    private let days = Town.days

    @Test("An honest plant follows the weather, whatever the order of its readings")
    func honest() throws {
        var town = Town()
        var plant = town.hourly()
        #expect(try town.result(plant).verdict == .followsWeather)
        plant.readings.shuffle(using: &town.random)
        #expect(try town.result(plant).verdict == .followsWeather)
    }

    @Test("A device's own readings show night energy, impossible days, a rise and a straight line")
    func ownChecks() throws {
        var town = Town(owners: [])
        let hourly = town.hourly()
        let night = try town.result(hourly.addingAtNight(0.05, on: days)).findings
        #expect(night.map(\.detector) == [.night])
        #expect(
            night.first?.sentence(kilowatts: 40) { "\($0)" }.description.hasPrefix(
                "5 % of the energy") == true)
        let plant = town.honest(on: days.lowerBound - 365..<days.upperBound)
        let real = plant.screened.daily
        #expect(try town.detectors(plant).isEmpty)
        #expect(try town.detectors(plant.replacing(days) { real[$0] * 1.3 }) == [.rise])
        #expect(try town.detectors(plant.replacing(days) { real[$0] * 1.6 }) == [.bright, .rise])
        let filled = days.lowerBound..<days.lowerBound + 12
        let line = try town.result(
            plant.replacing(filled) { 3 + Double($0 - days.lowerBound) / 10 })
        #expect(line.findings == [Finding(detector: .flat, value: 12)])
    }

    @Test("Neighbours show invented weather, raised dull days and too much energy")
    func neighbours() throws {
        var town = Town()
        let plant = town.honest()
        let real = plant.screened.daily
        var random = SmallRandom(seed: 2)
        #expect(
            try town.detectors(plant.replacing(days) { _ in 3 + 2 * random.uniform() }).contains(
                .weather))
        #expect(try town.detectors(plant.replacing(days) { 3.8 + real[$0] / 5 }) == [.dark])
        #expect(try town.detectors(plant.replacing(days) { real[$0] * 1.32 }) == [.level])
        #expect(try town.detectors(plant.monthly(days) { real[$0] * 1.4 }) == [.level])
    }

    @Test("Irradiance is a reference by itself")
    func irradiance() throws {
        var town = Town(owners: [])
        let plant = town.honest()
        let sun = [
            IrradiancePoint(position: plant.facts.position, daily: town.honest().screened.daily)
        ]
        #expect(try town.result(plant).verdict == .untested)
        #expect(try town.result(plant, irradiance: sun).verdict == .followsWeather)
    }

    @Test("A copy names its source, its factor and its lag")
    func copies() throws {
        var town = Town()
        let source = town.honest(owner: 9, on: days.lowerBound - 200..<days.upperBound)
        let real = source.screened.daily
        let plant = town.honest()
        let twin = try #require(
            try town.result(plant.replacing(days) { real[$0] * 0.97 }, source).findings.first)
        #expect(
            twin.sentence(kilowatts: 40) { "D\($0)" }.description
                == "These are the readings of D1 times 0.97.")
        var random = SmallRandom(seed: 3)
        let late = try town.result(
            plant.replacing(days) { real[$0 - 150] * random.noise(0.02) }, source)
        #expect(
            late.findings.filter { $0.detector == .echo }.map { [$0.source, $0.lagDays] } == [
                [1, 150]
            ])
    }

    @Test("An owner's devices must share their weather, but not too evenly")
    func mates() throws {
        var town = Town(owners: Array(repeating: 0, count: 7))
        let plant = town.honest()
        let real = plant.screened.daily
        var random = SmallRandom(seed: 4)
        #expect(try town.detectors(plant).isEmpty)
        #expect(
            try town.detectors(plant.replacing(days) { _ in 3 + 2 * random.uniform() }) == [.apart])
        town.plants = town.plants.map { $0.replacing(days) { real[$0] * random.noise(0.03) } }
        #expect(try town.detectors(plant) == [.alike])
    }

    @Test("A wrong clock or position is a question", arguments: [-8, 5, 12])
    func mistakes(hours: Int) throws {
        var town = Town()
        let hourly = try town.result(town.hourly().shifted(byHours: hours))
        #expect(hourly.verdict == .untested)
        guard case .clock(let found) = hourly.question else { throw ScreenTestError.noQuestion }
        #expect(abs(abs(found) - abs(hours)) <= 1)
        let daily = try town.result(town.honest().shifted(byHours: hours.signum() * 24))
        #expect(daily.verdict == .untested)
        #expect(daily.question == .date)
        var atSea = town.honest()
        atSea.facts.position = Position(latitude: -1.3, longitude: 45)
        let result = try town.result(atSea)
        #expect(result.verdict == .untested)
        guard case .position = result.question else { throw ScreenTestError.noQuestion }
    }

    @Test("Few days, monthly totals, doubled rows and a load-following device are untested")
    func untested() throws {
        var town = Town()
        let plant = town.honest()
        let real = plant.screened.daily
        var doubled = plant
        doubled.readings += plant.readings
        var random = SmallRandom(seed: 5)
        var offGrid = plant.replacing(days) { _ in 3 + random.uniform() }
        offGrid.facts.isOnGrid = false
        let short = plant.replacing(days) { $0 < days.lowerBound + 44 ? 9 : .nan }
        for one in [short, plant.monthly(days) { real[$0] }, doubled, offGrid] {
            #expect(try town.result(one).verdict == .untested)
        }
    }

    @Test("The tree finds the same nearest owners as a full search", arguments: TestTier.seeds(5))
    func nearest(seed: UInt64) {
        var random = SmallRandom(seed: seed)
        let places = (0..<300).map { id in
            NearestPlaces.Place(
                id: id, group: Int(random.below(3 * seed)),
                position: Position(
                    latitude: random.uniform() * 2, longitude: 179 + random.uniform() * 2))
        }
        let tree = NearestPlaces(places)
        for place in places.prefix(40) {
            var seen: Set = [place.group]
            let distances = places.map {
                (place: $0, kilometres: $0.position.kilometres(to: place.position))
            }
            let near = distances.filter { $0.kilometres < 50 }
            let expected = near.sorted { $0.kilometres < $1.kilometres }
                .filter { seen.insert($0.place.group).inserted }.prefix(5).map(\.place.id)
            #expect(
                tree.nearest(5, to: place.position, outside: place.group, kilometres: 50)
                    == expected)
        }
    }
}

private enum ScreenTestError: Error {
    case noQuestion
}
