import LedgerSchema
import Localization
import Mutations
import Primitives
import Testing
import Wire

@Suite("The sample and the bound of an inspection")
struct InspectionBoundTests {
    /// The false share of each device, by its Wh.
    enum Fraud: CaseIterable {
        case largeGhosts, smallGhosts, inflation

        /// Devices of 1, 10 and 100 MWh. 3 % or more of the energy is false.
        var fleet: [(wattHours: UInt64, supported: UInt64)] {
            (0..<60).map { index in
                let energy: UInt64 = index < 30 ? 1_000_000 : index < 40 ? 10_000_000 : 100_000_000
                return switch self {
                case .largeGhosts: (energy, index == 59 ? 0 : energy)
                case .smallGhosts: (energy, index < 35 ? 0 : energy)
                case .inflation: (energy, index.isMultiple(of: 3) ? energy * 4 / 5 : energy)
                }
            }
        }
    }

    private static func bound(_ outcomes: [(draws: UInt32, ProtoVisitOutcome, supported: UInt64)])
        -> InspectionBound
    {
        var sample = ProtoInspectionSample()
        var findings: [ProtoInspectionFinding] = []
        for (index, outcome) in outcomes.enumerated() {
            var device = ProtoSampledDevice()
            device.device = UInt64(index)
            device.draws = outcome.draws
            device.wattHours = 1_000
            sample.devices.append(device)
            guard outcome.1 != .unspecified else { continue }
            findings.append(finding(UInt64(index), outcome.1, supported: outcome.supported))
        }
        return InspectionBound(sample, findings)
    }

    private static func finding(_ device: UInt64, _ outcome: ProtoVisitOutcome, supported: UInt64)
        -> ProtoInspectionFinding
    {
        var finding = ProtoInspectionFinding()
        finding.device = device
        finding.outcome = outcome
        finding.supportedWattHours = supported
        return finding
    }

    @Test func `the example of the format has its draws and its bound`() {
        let draws = (0..<3).map { InspectionFrame.draw($0, seed: .zero, among: 1_000_000_000) }
        #expect(draws == [503_979_211, 5_838_289, 852_170_414])
        let bound = Self.bound([(296, .confirmed, 0), (1, .missing, 0), (2, .smaller, 750)])
        #expect(bound == InspectionBound(estimate: 5_017, atMost: 22_386))
        #expect(
            bound.sentence(frameWattHours: 1_000_000_000).description
                .hasPrefix("An estimated 0.5 % of this energy is overstated, and at most 2.3 % (22")
        )
    }

    @Test(arguments: [(29, 100_000), (59, 50_000), (149, 20_000), (299, 10_000), (598, 5_000)])
    func `so many clean draws are the fewest for a bound`(draws: UInt32, bound: UInt64) {
        #expect(Self.bound([(draws, .confirmed, 0)]).atMost <= bound)
        #expect(Self.bound([(draws - 1, .confirmed, 0)]).atMost > bound)
    }

    @Test func `a refusal and a skipped visit count like a ghost`() {
        let ghost = Self.bound([(58, .confirmed, 0), (1, .missing, 0)])
        #expect(Self.bound([(58, .confirmed, 0), (1, .unreachable, 0)]) == ghost)
        #expect(Self.bound([(58, .confirmed, 0), (1, .unspecified, 0)]) == ghost)
        #expect(Self.bound([(59, .missing, 0)]).atMost == 1_000_000)
    }

    /// `Tests/run --large` has 10,000 rounds for each fraud.
    @Test(arguments: Fraud.allCases)
    func `the bound holds in 95 percent of the rounds`(fraud: Fraud) {
        let fleet = fraud.fleet
        let rounds = TestTier.seeds(300, quick: 300, large: 10_000).count
        var plan = ProtoInspectionPlan()
        plan.end = 1
        plan.draws = 149
        var frame = InspectionFrame(plan, withdrawn: [])
        var total: UInt64 = 0
        for (index, device) in fleet.enumerated() {
            frame.add(
                InspectionFrame.Piece(
                    series: SeriesID(project: PoolID(1), vintage: 2026),
                    energy: total..<total + device.wattHours, device: UInt64(index), start: 0))
            total += device.wattHours
        }
        let findings = fleet.enumerated().map {
            Self.finding(UInt64($0), .smaller, supported: $1.supported)
        }
        let truth = (total - fleet.reduce(0) { $0 + $1.supported }) * 1_000_000 / total
        let bounds = (0..<rounds).map { round in
            let seed = Digest.sha256(Array("\(fraud) \(round)".utf8))
            return InspectionBound(frame.sample(seed: seed) { _ in nil }, findings)
        }
        let held = bounds.count { $0.atMost >= truth }
        let meanEstimate = Double(bounds.reduce(0) { $0 + $1.estimate }) / Double(rounds)
        print("\(fraud): \(truth) ppm are false; the bound held in \(held) of \(rounds) rounds")
        #expect(held * 100 >= rounds * 95)
        #expect(abs(meanEstimate / Double(truth) - 1) < 0.15)
    }

    /// 100 devices of 60 MWh. With `isForBuyer`, the frame has only a twelfth of each.
    private static func frame(isForBuyer: Bool) -> (InspectionFrame, ProtoInspectionPlan) {
        var plan = ProtoInspectionPlan()
        plan.end = 1
        plan.draws = 59
        var range = ProtoRange()
        range.project = 1
        range.vintage = 2026
        range.first = 1
        range.last = 500_000
        if isForBuyer { plan.ranges = [range] }
        var frame = InspectionFrame(plan, withdrawn: [])
        for index in UInt64(0)..<1_200 {
            frame.add(
                InspectionFrame.Piece(
                    series: SeriesID(project: PoolID(1), vintage: 2026),
                    energy: index * 5_000_000..<(index + 1) * 5_000_000, device: index % 100,
                    start: 0))
        }
        return (frame, plan)
    }

    /// In both cases 6 % of the frame is false. The inspector gives up after ten draws.
    @Test(arguments: [true, false])
    func `the bound holds for a cheated buyer, and against repeated draws`(isForBuyer: Bool) {
        let (frame, plan) = Self.frame(isForBuyer: isForBuyer)
        let findings = (UInt64(0)..<100).map {
            Self.finding($0, $0 < 6 ? .smaller : .confirmed, supported: isForBuyer ? 55_000_000 : 0)
        }
        let rounds = TestTier.seeds(300, quick: 300, large: 10_000)
        let tooLow = rounds.count { round in
            (UInt64(0)..<(isForBuyer ? 1 : 10)).contains { earlier in
                let sample = frame.sample(seed: Digest.sha256(Array("\(round) \(earlier)".utf8))) {
                    _ in nil
                }
                return InspectionBound(sample, findings, of: plan, otherDraws: earlier).atMost
                    < 60_000
            }
        }
        #expect(tooLow * 20 <= rounds.count)
    }
}
