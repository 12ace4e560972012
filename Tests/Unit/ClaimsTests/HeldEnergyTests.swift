import Primitives
import Testing

@testable import Claims

struct HeldEnergyTests {
    private func ranges(_ serials: String...) throws -> [DRECRange] {
        try serials.map { try #require(DRECRange("DREC101-2026-" + $0)) }
    }

    /// The readings end at 1.5, 7, 9.3 and 12 kWh.
    private func day() throws -> Day {
        var day = try Day(use: Array(repeating: 2_000, count: 24))
        day.generate(1_500, at: 20)
        day.generate(5_500, at: 12)
        day.generate(2_300, at: 0, lasting: 48, onGrid: false)
        day.generate(2_700, at: 14, registered: true)
        return day
    }

    @Test("Packed energy comes back unchanged, and is cut where ranges end")
    func packing() throws {
        var energy = try day().energy
        energy[1].device = DeviceID(1 << 63 + 1)
        energy[2].reading = 9_000
        energy[2].readingSeconds = 86_400
        let packed = PackedEnergy(energy)
        #expect(try packed.energy(in: ranges("1..12")) == energy)
        #expect(
            try packed.energy(in: ranges("2..3", "7", "11")).map(\.axis) == [
                1_000..<1_500, 1_500..<3_000, 6_000..<7_000, 10_000..<11_000,
            ])
    }

    @Test("Only the proofs within the limit are remembered and counted", arguments: [1, 2])
    func limit(fitting: Int) throws {
        let day = try day()
        let parts: [HeldEnergy.Part] = [
            .init(ranges: try ranges("1..7"), energy: PackedEnergy(Array(day.energy[..<2]))),
            .init(ranges: try ranges("8..12"), energy: PackedEnergy(Array(day.energy[2...]))),
        ]
        var held = HeldEnergy(byteLimit: parts[..<fitting].reduce(0) { $0 + $1.energy.byteCount })
        for part in parts { held.add(part) }
        #expect(held.ranges == parts[..<fitting].flatMap(\.ranges))
        var tally = ClaimTally(day.file)
        let devices = try held.count(ranges("2", "6..11"), in: &tally, location: "KEN")
        #expect(devices == [DeviceID(1)])
        #expect(tally.wattHours == (fitting == 1 ? 3_000 : 7_000))
        #expect(ClaimReport(tally, Declarations()).total.hourly == (fitting == 1 ? 2_500 : 4_200))
    }
}
