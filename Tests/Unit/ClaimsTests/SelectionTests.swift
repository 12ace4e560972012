import Mutations
import Primitives
import Testing

@testable import Claims

/// Consumption and generation in Kenya from 1 June 2026 on, with times in half hours.
struct Day {
    static let start = 1_780_272_000

    let file: ClaimFile
    private(set) var energy: [ProvedEnergy] = []

    init(use: [Int]) throws {
        let period = Self.start..<Self.start + Seconds.day
        let rows = use.enumerated().map { ConsumptionSite.Row(Self.time(2 * $0, 2), wattHours: $1) }
        var policy = ClaimPolicy(name: "hourly")
        policy.offGrid = false
        let site = ConsumptionSite(name: "<b>", country: "KEN", period: period, rows: rows)
        file = try ClaimFile(
            parsing: EnergyClaim(beneficiary: "Acme", period: period, policy: policy, sites: [site])
                .canonicalJSON().canonicalBytes)
    }

    static func time(_ half: Int, _ halves: Int) -> Range<Int> {
        start + 1_800 * half..<start + 1_800 * (half + halves)
    }

    mutating func generate(
        _ wattHours: Int, at half: Int, lasting halves: Int = 2, onGrid: Bool = true,
        registered: Bool = false
    ) {
        let offset = energy.last?.axis.upperBound ?? 0
        energy.append(
            ProvedEnergy(
                series: SeriesID(project: .first, vintage: 2026),
                axis: offset..<offset + UInt64(wattHours), time: Self.time(half, halves),
                device: DeviceID(1),
                origin: .init(
                    country: "KEN", kind: "rooftop", offTaker: "school", isOnGrid: onGrid),
                commissioningYear: 2021, isRegistered: registered))
    }

    func select() -> (ranges: [DRECRange], score: MarketSelector.Score) {
        var selector = MarketSelector(ClaimTally(file).markets[0])
        selector.add(energy)
        return selector.select()
    }

    /// The hourly figure of the report on some ranges.
    func reported(_ ranges: [DRECRange]) -> Int {
        var tally = ClaimTally(file)
        for range in ranges {
            for var one in energy where one.axis.overlaps(range.energy) {
                one.axis = one.axis.clamped(to: range.energy)
                _ = tally.add(one, location: "KEN", isBound: true)
            }
        }
        return ClaimReport(tally, Declarations()).total.hourly
    }
}

@Suite struct SelectionTests {
    @Test("A school's best twelve certificates are three ranges")
    func example() throws {
        var day = try Day(use: (0..<24).map { (6...10).contains($0) || $0 == 18 ? 2_000 : 0 })
        day.generate(8_000, at: 0, lasting: 48, onGrid: false)
        for (hour, energy) in zip(6..., [1_500, 5_200, 6_300, 4_000, 1_000]) {
            day.generate(energy, at: 2 * hour)
        }
        let (ranges, score) = day.select()
        #expect(ranges.map { $0.first.rawValue...$0.last.rawValue } == [9...13, 16...17, 22...26])
        #expect(score == .init(byHour: true, matched: 8_500, bound: 8_500, optimal: true))
    }

    @Test("Against exhaustive search, selection reaches 63 % and is optimal when it says so")
    func exhaustive() throws {
        var random = SmallRandom(seed: 40)
        let cases = 3_000
        var (optimal, worst) = (0, 100)
        for _ in 0..<cases {
            let use = (0..<4).map { _ in 100 * Int.random(in: 0...20, using: &random) }
            var day = try Day(use: use)
            // The hour of each 100 Wh on the axis; nil if they are off the grid.
            var hours: [Int?] = []
            while hours.count < 70 {
                let (size, hour) = (
                    Int.random(in: 1...19, using: &random), Int.random(in: 0...4, using: &random)
                )
                let onGrid = Int.random(in: 0..<12, using: &random) > 0
                day.generate(100 * size, at: 2 * hour, onGrid: onGrid)
                hours += Array(repeating: onGrid ? hour : nil, count: size)
            }
            let certificates = stride(from: 0, through: hours.count - 10, by: 10).map {
                hours[$0..<$0 + 10]
            }.filter { !$0.contains(nil) }
                .map { parts in SIMD4<Int>((0..<4).map { hour in 100 * parts.count { $0 == hour } })
                }
            let count = min(certificates.count, (use.reduce(0, +) + 999) / 1_000)
            var best = 0
            for subset: Int in 0..<(1 << certificates.count) where subset.nonzeroBitCount == count {
                var supply = SIMD4<Int>.zero
                for (index, one) in certificates.enumerated()
                where !(subset >> index).isMultiple(of: 2) { supply &+= one }
                best = max(best, pointwiseMin(SIMD4<Int>(use), supply).wrappedSum())
            }
            let (ranges, score) = day.select()
            let matched = day.reported(ranges)
            try #require(ranges.reduce(0) { $0 + Int($1.count) } == count)
            try #require(matched <= best && 100 * matched >= 63 * best)
            try #require(best == 0 || score.matched == matched && best <= score.bound)
            try #require(!score.optimal || matched == best)
            if matched == best { optimal += 1 } else { worst = min(worst, 100 * matched / best) }
        }
        print("optimal in \(optimal) of \(cases) cases, \(worst) % at worst")
    }

    @Test("Readings across two hours give the report exactly the planned score")
    func halfHours() throws {
        var random = SmallRandom(seed: 41)
        for _ in 0..<100 {
            var day = try Day(use: (0..<6).map { _ in Int.random(in: 1...4_000, using: &random) })
            for half in 0..<10 {
                day.generate(Int.random(in: 500...5_000, using: &random), at: half)
            }
            let (ranges, score) = day.select()
            #expect(day.reported(ranges) == score.matched)
        }
    }

    @Test(
        """
        Registry certificates are taken whole, with a surplus only if singles cannot fill the \
        rest
        """,
        arguments: [
            (1_500, 0, 2_000), (1_500, 700, 1_500), (1_500, 499, 2_000), (300, 700, 300),
            (9_000, 20, 3_020),
        ])
    func wholeCertificates(use: Int, singles: Int, taken: UInt64) throws {
        var day = try Day(use: [1_000 * use])
        day.generate(1_400_500, at: 2, registered: true)
        day.generate(1_599_500, at: 4, registered: true)
        if singles > 0 { day.generate(1_000 * singles, at: 0) }
        let ranges = day.select().ranges
        #expect(ranges.reduce(0) { $0 + $1.count } == taken)
        #expect(
            ranges.flatMap { [$0.first.rawValue - 1, $0.last.rawValue] }.allSatisfy {
                $0 > 3_000 || $0.isMultiple(of: 1_000)
            })
    }
}
