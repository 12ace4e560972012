import Foundation
import Mutations
import Testing

@testable import FraudScreen

@Suite("The screen on a large honest fleet", .serialized)
struct LargeFleetTests {
    private static let isLarge = ProcessInfo.processInfo.environment["DREC_TIER"] == "large"
    /// The year 2023.
    private static let days = 19_358..<19_723

    /// Towns of 50 plants of ten owners, 110 km apart, each with weather of its own.
    private func fleet(of count: Int) -> [ScreenedDevice] {
        var random = SmallRandom(seed: 11)
        var sky: [Double] = []
        return (0..<count).map { index in
            let town = index / 50
            if index.isMultiple(of: 50) {
                sky = Self.days.map { _ in 1 - 0.8 * pow(random.uniform(), 3) }
            }
            let position = Position(
                latitude: Double(town % 40 - 20) + random.uniform() / 5,
                longitude: Double(town / 40) + random.uniform() / 5)
            let facts = ScreenedDevice.Facts(
                position: position, kilowatts: 3 + 40 * random.uniform(), isOnGrid: true,
                owner: Int(random.below(10)))
            let quality = 0.5 + 0.1 * random.uniform()
            let plant = Plant(facts: facts).replacing(Self.days) { day in
                let clearness = sky[day - Self.days.lowerBound]
                return position.sunAboveAir(onDay: day) * quality * clearness
                    * random.noise(0.005 + 0.25 * (1 - clearness))
            }
            return plant.screened
        }
    }

    @Test(
        "Chance accuses at most one device in a hundred",
        arguments: isLarge ? [10_000, 100_000] : [100])
    func falseAlarms(count: Int) throws {
        let devices = fleet(of: count)
        var results: [QuarterResult] = []
        let time = try ContinuousClock().measure { results = try Screening.results(of: devices) }
        let accused = Set(results.filter { $0.verdict == .finding }.map(\.device))
        let detectors = Dictionary(grouping: results.flatMap(\.findings), by: \.detector.rawValue)
            .mapValues(\.count)
        print("\(count) devices in \(time): \(accused.count) with a finding, \(detectors)")
        #expect(results.count == 4 * count)
        #expect(accused.count * 100 <= count)
    }
}
