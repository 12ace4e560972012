import Intake
import Mutations
import Primitives
import Testing

struct CounterWindowsTests {
    /// Hours from midnight in Berlin on 22 October 2026. Clocks go back on the 25th.
    private static func time(_ hour: Int) -> Timestamp {
        Timestamp(UInt64(1_792_620_000 + hour * 3_600))
    }

    /// A device of 5 kW whose counters show watt-hours, with the state that the portal stores.
    private struct Device {
        var counters: [[Int: Int]]
        var scale = CounterScale.wattHour
        var recorded: [Range<Timestamp>] = []
        var zone = "+02:00"
        var windows: [CounterWindows.Window] = []
        var restarts: [Timestamp] = []
        var last: CounterWindows?

        var energy: [Int] { windows.map { Int($0.energy.rawValue) } }

        mutating func run(day: Int) throws {
            let series = counters.enumerated().map { index, values in
                CounterSeries(
                    scale: scale, baseline: last?.baselines[index],
                    samples: values.filter { $0.key <= day * 24 }.map {
                        CounterSample(
                            time: time($0.key), value: SampleValue("\($0.value)") ?? .zero)
                    })
            }
            let result = CounterWindows(
                series, capacity: Watts(5_000), zone: try #require(Zone(zone)),
                progress: last?.progress ?? .init(floor: time(0), end: time(0), nanojoules: 0),
                recorded: recorded + windows.map(\.period), now: time(day * 24))
            windows += result.windows
            restarts += result.restarts.values
            last = result
        }
    }

    /// 1 kWh in each hour from 7:00 to 17:00, shown through a fault.
    private func counter(days: Int = 8, _ fault: (_ hour: Int, _ count: Int) -> Int? = { $1 })
        -> [Int: Int]
    {
        (0...days * 24).reduce(into: [:]) { values, hour in
            values[hour] = fault(
                hour, 900_000 + hour / 24 * 10_000 + min(10, max(0, hour % 24 - 7)) * 1_000)
        }
    }

    private func run(_ counters: [Int: Int]...) throws -> Device {
        var device = Device(counters: counters)
        for day in 1...8 { try device.run(day: day) }
        return device
    }

    @Test func settledDaysAreLocalDays() throws {
        var device = Device(counters: [counter()], zone: "Europe/Berlin")
        try device.run(day: 8)
        #expect(device.windows.map(\.period.upperBound) == [24, 48, 72, 97].map(Self.time))
        #expect(device.energy == [10_000, 10_000, 10_000, 10_000])
    }

    @Test(arguments: [0, 17, 905_000, 921_000, 960_000, 4_294_967_295], [0..<1, 36..<37, 44..<52])
    func dipsAndSpikesCostNothing(value: Int, hours: Range<Int>) throws {
        let device = try run(counter { hours.contains($0) ? value : $1 })
        #expect(device.energy.reduce(0, +) == 50_000 && device.restarts.isEmpty)
    }

    @Test(arguments: [-915_000, 40_000])
    func aNewLevelCostsOneHour(shift: Int) throws {
        let device = try run(counter { $0 >= 36 ? $1 + shift : $1 })
        #expect(
            device.energy == [10_000, 9_000, 10_000, 10_000, 10_000]
                && device.restarts == [Self.time(36)])
    }

    @Test func aNightOfRestExplainsNoJump() throws {
        let device = try run(counter { $0 >= 29 ? $1 + 40_000 : $1 })
        #expect(device.energy.reduce(0, +) == 50_000 && device.restarts == [Self.time(29)])
    }

    @Test(arguments: [nil, 0, 915_000])
    func anOutageGivesOneLongWindow(shown: Int?) throws {
        let device = try run(counter { (37..<84).contains($0) ? shown : $1 })
        #expect(device.energy == [10_000, 5_000, 25_000, 10_000])
        #expect(device.windows.dropFirst(2).first?.period.upperBound == Self.time(96))
    }

    @Test func dailyCountersPowerAndAWrongScaleRecordNothing() throws {
        let cases: [([Int: Int], CounterSeries.Defect)] = [
            (counter { $1 - 900_000 - $0 / 24 * 10_000 }, .keepsFalling),
            (counter { hour, _ in max(0, 3_000 - abs(hour % 24 - 12) * 500) }, .keepsFalling),
            (counter { $1 * 10 }, .risesTooFast),
        ]
        for (values, defect) in cases {
            let device = try run(values)
            #expect(device.windows.isEmpty && device.last?.defects == [defect])
        }
    }

    @Test func recordedPeriodsAreLeftOut() throws {
        var device = Device(
            counters: [counter()],
            recorded: [Self.time(24)..<Self.time(48), Self.time(58)..<Self.time(60)])
        for day in 1...7 { try device.run(day: day) }
        #expect(device.energy == [10_000, 3_000, 5_000, 10_000])
        #expect(device.windows.map(\.period.lowerBound) == [0, 48, 60, 72].map(Self.time))
    }

    @Test func aSilentCounterDelaysTheOthersFor35Days() throws {
        var device = try run(counter(), counter(days: 2))
        #expect(device.energy == [20_000])
        try device.run(day: 38)
        #expect(device.energy == [20_000, 20_000, 10_000])
    }

    /// Meters that count tenths of a watt-hour, behind loggers that sleep, fail and misread.
    @Test(arguments: TestTier.seeds(30))
    func recordedEnergyIsTheGeneratedEnergy(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        var device = Device(counters: [], scale: .tenthWattHour, zone: "Europe/Berlin")
        var generated = 0
        for _ in 0...random.below(2) {
            var (count, offline, values) = (70_000_000, 0, [0: 70_000_000])
            let (sleeps, reset) = (random.below(2) == 0, 24 * Int(3 + random.below(10)) + 12)
            for hour in 1...20 * 24 {
                let energy =
                    (8...17).contains(hour % 24) && hour != reset ? Int(random.below(20_000)) : 0
                count = hour == reset ? 0 : count + energy
                generated += energy
                if random.below(150) == 0 { offline = hour + Int(random.below(120)) }
                if hour < 10 || abs(hour - reset) < 2 || hour > 19 * 24 {
                    values[hour] = count
                } else if hour > offline, energy > 0 || !sleeps {
                    let faults = [0, 4_294_967_295, count + 30_000]
                    values[hour] = random.below(30) == 0 ? faults[Int(random.below(3))] : count
                }
            }
            device.counters.append(values)
        }
        for day in 1...24 where random.below(3) == 0 { try device.run(day: day) }
        try device.run(day: 60)
        #expect(device.energy.reduce(0, +) == generated / 10)
        #expect(device.restarts.count == device.counters.count)
        #expect(
            zip(device.windows, device.windows.dropFirst()).allSatisfy {
                $0.period.upperBound <= $1.period.lowerBound
            })
    }
}
