import Ledger
import Primitives
import SampleNetworks
import Testing
import Wire

@Suite("Inspections (L55)")
struct InspectionTests {
    typealias Sample = SampleNetwork

    private let plan = Sample.plan(draws: 59)
    private var ledger: LedgerHarness
    private let note: UInt64
    private let draw: UInt64
    private let height: UInt64

    private var reveal: Action { Sample.reveal(plan, of: draw, wattHours: 300_000) }

    init() throws {
        ledger = try .sold()
        note = try ledger.perform(Sample.commit(.case), by: .auditor)
        let deadline = ledger.now.rawValue + 10 * secondsPerDay
        draw = try ledger.perform(Sample.draw(plan, note: note, until: deadline), by: .auditor)
        height = ledger.execution.context.height.rawValue
    }

    private func value() throws -> ProtoInspectionValue? {
        try ledger.state.message(ProtoInspectionValue.self, for: .inspection(LogIndex(draw)))
    }

    @Test("Only a reviewer draws, with a note of its own and a near deadline")
    mutating func draws() throws {
        let now = ledger.now.rawValue
        let again = Sample.draw(plan, note: note, until: now + 180 * secondsPerDay)
        try ledger.expect(nil, again, by: .auditor)
        try ledger.expect(.documentInvalid, again, by: .metering)
        #expect(throws: Refusal.self) { try ledger.perform(again, by: .developer) }
        for deadline in [now, now + 180 * secondsPerDay + 1] {
            try ledger.expect(
                .periodInvalid, Sample.draw(plan, note: note, until: deadline), by: .auditor)
        }
    }

    @Test("The seed follows from the secret and the block after the draw, and is revealed once")
    mutating func reveals() throws {
        for _ in 0..<3 {
            try ledger.expect(.inspectionInvalid, reveal, by: .auditor)
            try ledger.seal()
        }
        try ledger.seal()
        let otherSecret = [UInt8](repeating: 8, count: 32)
        for wrong in [
            Sample.reveal(plan, of: draw, wattHours: 300_000, secret: otherSecret),
            Sample.reveal(Sample.plan(draws: 60), of: draw, wattHours: 300_000),
            Sample.reveal(plan, of: draw, wattHours: 0),
            Sample.reveal(plan, of: draw, device: 99, wattHours: 300_000),
        ] {
            try ledger.expect(.inspectionInvalid, wrong, by: .auditor)
        }
        try ledger.expect(.inspectionInvalid, reveal, by: .metering)
        try ledger.perform(reveal, by: .auditor)
        let next = Digest.sha256(Array("block \(height + 1)".utf8))
        let seed = Digest.sha256(Sample.inspectionSecret + next.bytes)
        #expect(try value().map { Array($0.seed) } == seed.bytes)
        try ledger.expect(.inspectionInvalid, reveal, by: .auditor)
        try ledger.expect(
            .inspectionInvalid, Sample.finding(.confirmed, of: [1], in: draw), by: .auditor)
    }

    @Test("The inspector can correct its findings until the deadline")
    mutating func findings() throws {
        let missing = Sample.finding(.missing, of: [1, 3], in: draw)
        try ledger.expect(.inspectionInvalid, missing, by: .metering)
        try ledger.perform(missing, by: .auditor)
        try ledger.perform(Sample.finding(.smaller, of: [1], in: draw, supported: 5), by: .auditor)
        #expect(try value()?.findings.map(\.outcome) == [.smaller, .missing])
        let refused: [(RefusalCode, Action)] = [
            (.countInvalid, Sample.finding(.missing, of: [3, 1], in: draw)),
            (.countInvalid, Sample.finding(.missing, of: Array(1...1_001), in: draw)),
            (.deviceUnknown, Sample.finding(.missing, of: [99], in: draw)),
            (.inspectionInvalid, Sample.finding(.unspecified, of: [1], in: draw)),
            (.inspectionInvalid, Sample.finding(.confirmed, of: [1], in: draw, supported: 5)),
        ]
        for (code, action) in refused { try ledger.expect(code, action, by: .auditor) }
        try ledger.advance(10 * secondsPerDay)
        try ledger.expect(.inspectionInvalid, missing, by: .auditor)
    }

    @Test("A sponsor records no finding about its client")
    mutating func ownClient() throws {
        let own = try ledger.perform(Sample.commit(.case), by: .initiative)
        let inspection = try ledger.perform(
            Sample.draw(plan, note: own, until: ledger.now.rawValue + 1), by: .initiative)
        try ledger.expect(
            .reviewerNotIndependent, Sample.finding(.confirmed, of: [1], in: inspection),
            by: .initiative)
    }

    @Test("A sample of one producer's energy has only its devices")
    mutating func otherProducer() throws {
        var plan = plan
        plan.producer = 4
        let inspection = try ledger.perform(
            Sample.draw(plan, note: note, until: ledger.now.rawValue + 1), by: .auditor)
        for _ in 0..<3 { try ledger.seal() }
        let refusal = try ledger.expect(
            .inspectionInvalid, Sample.reveal(plan, of: inspection, wattHours: 1), by: .auditor)
        #expect(refusal?.field == "sample")
    }
}
