import Ledger
import Primitives
import Testing

/// L18 in numbers that were worked out apart.
struct ExpectationTests {
    struct Case: Sendable {
        let device: (watts: UInt64, remainingPpb: UInt64, yieldMilli: UInt64, latitude: Int32)
        let month: (number: Int, days: UInt64)
        let own: (ppm: UInt64, days: UInt64)
        let results: (expected: UInt64, sigma: UInt64, line: UInt64)
    }

    static let cases = [
        Case(
            device: (5_000, 1_000_000_000, 1_700_000, -150), month: (3, 7), own: (0, 0),
            results: (170_838, 392_337, 304_890)),
        Case(
            device: (5_000, 1_000_000_000, 1_700_000, -150), month: (3, 31), own: (0, 0),
            results: (756_569, 288_349, 1_192_880)),
        Case(
            device: (5_000, 995_000_000, 1_700_000, -150), month: (3, 31), own: (880_000, 365),
            results: (752_787, 246_262, 988_725)),
        Case(
            device: (250_000, 985_074_875, 1_550_000, 1_900), month: (7, 31), own: (950_000, 200),
            results: (33_748_968, 246_262, 47_852_586)),
        Case(
            device: (5, 1_000_000_000, 2_000_000, 600), month: (12, 30), own: (0, 0),
            results: (766, 289_539, 1_209)),
        Case(
            device: (27_600, 1_000_000_000, 1_100_000, 4_750), month: (12, 31), own: (0, 0),
            results: (1_188_697, 425_023, 2_199_144)),
        Case(
            device: (250_000, 1_000_000_000, 10_000_000, 6_500), month: (6, 31),
            own: (4_000_000, 730), results: (403_000_000, 714_594, 3_915_851_056)),
    ]

    @Test(arguments: cases)
    func `a month's line is the one that was worked out`(known: Case) {
        let (device, days) = (known.device, known.month.days)
        let expected = Expectation.energy(
            capacity: Watts(device.watts), remainingPpb: device.remainingPpb,
            yieldMilli: device.yieldMilli,
            seasonPpm: Season.factorPpm(latitude: device.latitude, month: known.month.number),
            seconds: days * 86_400)
        #expect(expected == known.results.expected)
        #expect(
            Expectation.sigmaPpm(latitude: device.latitude, days: days, ownDays: known.own.days)
                == known.results.sigma)
        #expect(
            Expectation.line(
                expected: expected,
                own: Expectation.OwnPast(ppm: known.own.ppm, days: known.own.days),
                latitude: device.latitude, days: days, sigmasPpm: 2_000_000) == known.results.line)
    }
}
