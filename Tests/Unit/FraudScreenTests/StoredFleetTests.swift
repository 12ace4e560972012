import Mutations
import Testing

@testable import FraudScreen

@Suite("The screen's stored fleet")
struct StoredFleetTests {
    /// The first quarter of 2024.
    private let days = 19_723..<19_814
    private let blank = Plant(
        facts: ScreenedDevice.Facts(
            position: Position(latitude: 0, longitude: 0), kilowatts: 40, isOnGrid: true, owner: 1))

    @Test("Any days can be read in any order, also before and after a device's readings")
    func windows() throws {
        let device = blank.replacing(19_000..<20_000) { Double($0 - 18_000) / 500 }.screened
        let fleet = StoredFleet(store: MemoryStore())
        try fleet.append(device)
        for first in [19_500, 19_590, 19_600, 18_000, 18_950, 19_950, 21_000, 19_500] {
            let days = first..<first + 92
            let read = try fleet.daily(of: 0, over: days)
            #expect(read[days].all.map(\.bitPattern) == device.daily[days].all.map(\.bitPattern))
        }
    }

    @Test("Devices without readings have no results")
    func empty() throws {
        let device = blank.replacing(days) { _ in 4 }.screened
        let results = try Screening.results(of: [blank.screened, device, blank.screened])
        #expect(results.map(\.device) == [1])
        #expect(try Screening.results(of: []).isEmpty)
    }

    @Test("Of two series four years apart, the one recorded later is the copy", arguments: [0, 1])
    func backdated(copy: Int) throws {
        var random = SmallRandom(seed: 1)
        let yields = days.map { _ in 2 + 3 * random.uniform() }
        let devices = [days.lowerBound - 1_461, days.lowerBound].enumerated().map { index, first in
            var device = DeviceReadings(blank.facts)
            for reading in blank.replacing(first..<first + days.count, by: { yields[$0 - first] })
                .readings
            {
                device.add(
                    wattHours: UInt64(reading.wattHours), in: reading.seconds,
                    entry: index == copy ? 2 : 1)
            }
            return device.finish()
        }
        let twins = try Screening.results(of: devices).filter { result in
            result.findings.contains { $0.detector == .twin }
        }
        #expect(twins.map(\.device) == [copy])
    }
}
