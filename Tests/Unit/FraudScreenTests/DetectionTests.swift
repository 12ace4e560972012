import Foundation
import Mutations
import Primitives
import Testing

@testable import FraudScreen

@Suite(
    "The screen on measured fleets", .disabled(if: RealFleet.root.isEmpty, "DREC_DATA is not set"))
struct DetectionTests {
    /// The whole table takes an optimised build, so other runs try one device-year of a few cases.
    private static let isWhole = ProcessInfo.processInfo.environment["DREC_TIER"] == "large"

    private struct DeviceYear: Hashable {
        let device: Int
        let year: Int
    }

    @Test("Few honest device-years have a finding, and synthetic fraud has its share")
    func table() throws {
        let fleet = try RealFleet("fleets/second")
        let devices = fleet.plants.map(\.screened)
        let results = try Screening.results(of: devices, irradiance: fleet.irradiance)
        let tested = results.filter { devices[$0.device].daily[$0.quarter.days].isEnough }
        let years = Dictionary(grouping: tested) {
            DeviceYear(device: $0.device, year: $0.quarter.year)
        }
        let accused = years.values.count { $0.contains { $0.verdict == .finding } }
        print("honest, real: \(accused) of \(years.count)")
        #expect(years.count > 150)
        #expect(accused * 100 <= 3 * years.count)

        let loads = try fleet.loads()
        let scenes = years.filter { $1.count >= 3 }.keys.sorted {
            ($0.device, $0.year) < ($1.device, $1.year)
        }
        .map { (device: $0.device, scene: scene(of: $0, in: fleet, devices, loads)) }
        for fraud in Fraud.all where Self.isWhole || fraud.percent == 95 {
            let share = try percentage(of: fraud, scenes, devices, fleet.irradiance)
            #expect(share >= Double(fraud.percent), "\(fraud.name)")
        }
        for honest in Fraud.honest {
            let share = try percentage(of: honest, scenes, devices, fleet.irradiance)
            #expect(share <= Double(honest.percent), "\(honest.name)")
        }
    }

    private func scene(
        of one: DeviceYear, in fleet: RealFleet, _ devices: [ScreenedDevice], _ loads: [[Double]]
    ) -> Fraud.Scene {
        let ends = [one.year, one.year + 1].map {
            Int((CivilDay(year: $0, month: 1, day: 1)?.start.rawValue ?? 0) / 86_400)
        }
        let facts = devices[one.device].facts
        let others = devices.filter { $0.facts.owner != facts.owner }
            .map { (kilometres: $0.facts.position.kilometres(to: facts.position), daily: $0.daily) }
        return Fraud.Scene(
            plant: fleet.plants[one.device], days: ends[0]..<ends[1],
            real: devices[one.device].daily,
            others: others.sorted { $0.kilometres < $1.kilometres }, loads: loads)
    }

    /// Each case is screened by itself, among the other real devices.
    private func percentage(
        of fraud: Fraud, _ scenes: [(device: Int, scene: Fraud.Scene)], _ real: [ScreenedDevice],
        _ irradiance: [IrradiancePoint]
    ) throws -> Double {
        var random = SmallRandom(seed: 1)
        var cases = 0
        var found = 0
        for (device, scene) in scenes where Self.isWhole || cases == 0 {
            let made = fraud.make(scene, &random).map(\.screened)
            guard let first = made.first else { continue }
            var devices = real + made.dropFirst()
            devices[device] = first
            // Of a fleet of ghosts, one is the case.
            let suspect = made.count > 1 ? real.count : device
            cases += 1
            let isFound = try Screening.results(of: devices, irradiance: irradiance).contains {
                $0.device == suspect && scene.days.overlaps($0.quarter.days)
                    && $0.verdict == .finding
            }
            if isFound { found += 1 }
        }
        try #require(cases > 0, "\(fraud.name)")
        let share = Double(found) * 100 / Double(cases)
        print("\(fraud.name): \(String(format: "%.1f", share)) % of \(cases)")
        return share
    }
}
