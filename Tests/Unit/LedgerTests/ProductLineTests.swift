import Ledger
import Primitives
import SampleNetworks
import Testing
import Wire

@Suite("Product lines and resold devices (L81, L82)")
struct ProductLineTests {
    private var ledger: LedgerHarness
    private let papers: UInt64
    private let registration: UInt64

    /// D5 has 500 W and D6 one more. Both are newer than the papers.
    init() throws {
        ledger = try .production { $0.rules = 10 }
        papers = try ledger.perform(SampleNetwork.commit(.evidence, to: [7]), by: .developer)
        try ledger.perform(.waiveAllowance(.init()), by: .developer)
        let devices = [UInt64(500), 501].map { watts in
            SampleNetwork.device("w\(watts)") {
                $0.capacityWatts = watts
                $0.latitudeE2 = 0
                $0.longitudeE2 = 3_500
            }
        }
        registration = try ledger.perform(SampleNetwork.devices(devices), by: .developer)
    }

    private func review(_ device: UInt64, seenBefore: UInt64) -> ProtoReviewDocument {
        var body = ProtoTransactionBody()
        body.action = SampleNetwork.approval(papers, of: device...device, from: "2020-01-01")
        body.reviewDocument.seenBefore = seenBefore
        return body.reviewDocument
    }

    @Test mutating func `a line covers small devices as their reviewer saw them`() throws {
        for unseen in [0, registration] {
            try ledger.expect(
                .documentStale, .reviewDocument(review(5, seenBefore: unseen)), by: .auditor)
        }
        try ledger.expect(
            .documentInvalid, .reviewDocument(review(6, seenBefore: registration + 1)), by: .auditor
        )
        try ledger.perform(.reviewDocument(review(5, seenBefore: registration + 1)), by: .auditor)
        #expect(try ledger.state.validReview(of: .device(DeviceID(5)))?.productLine == true)
    }

    @Test(arguments: [false, true])
    mutating func `an approval covers no change that is dated ahead`(
        changesPanels: Bool
    ) throws {
        var update = ProtoUpdateDevice()
        update.device = 6
        update.details = try #require(try ledger.state.lastRevision(of: DeviceID(6))).value.details
        if changesPanels {
            update.details.panelWatts = 700
        } else {
            update.details.capacityWatts = 250_000
        }
        update.effective = ledger.now.rawValue + 400 * secondsPerDay
        try ledger.expect(.effectiveDateInvalid, .updateDevice(update), by: .developer)
        update.effective = ledger.now.rawValue + 2 * secondsPerDay
        try ledger.perform(.updateDevice(update), by: .developer)
        expectRefused(.documentStale) { try ledger.approve(6...6) }
        try ledger.advance(3 * secondsPerDay)
        try ledger.approve(6...6)
    }

    @Test mutating func `only the day on which a meter gets its key may be unsigned`() throws {
        let before = ledger.now
        try ledger.advance(3_600)
        try ledger.revise(6) { $0.meterKey = publicKey("late meter") }
        try ledger.approve(6...6, checksMeters: true)
        try ledger.advance(10 * secondsPerDay)
        for (days, code) in [(1, nil), (9, .meterSignatureMissing)] as [(UInt64, RefusalCode?)] {
            let end = Timestamp(before.rawValue + days * secondsPerDay)
            let row = SampleNetwork.delta(6, before, end, 900)
            #expect(try ledger.refusal(of: [row])?.code == code)
        }
    }

    @Test(arguments: [false, true]) mutating func `only a mere move keeps earlier time approved`(
        changesType: Bool
    ) throws {
        try ledger.perform(.reviewDocument(review(5, seenBefore: registration + 1)), by: .auditor)
        try ledger.advance(secondsPerDay)
        var update = ProtoUpdateDevice()
        update.device = 5
        update.details = try #require(try ledger.state.lastRevision(of: DeviceID(5))).value.details
        update.details.latitudeE2 += 50
        if changesType { update.details.typeCode = update.details.typeCode == 110 ? 120 : 110 }
        try ledger.perform(.updateDevice(update), by: .developer)
        let moved = ledger.now
        try ledger.advance(2 * secondsPerDay)
        #expect(try ledger.submit(march(1...1, of: 5, 900)).placements.isEmpty == changesType)
        let later = ReadRow(
            device: DeviceID(5), start: moved, end: Timestamp(moved.rawValue + secondsPerDay),
            energy: WattHours(900), kind: .delta)
        #expect(try ledger.submit([later]).placements.isEmpty)
        var revocation = ProtoReviewDocument()
        revocation.document = papers
        revocation.devices = review(5, seenBefore: 0).devices
        revocation.revoke = true
        try ledger.perform(.reviewDocument(revocation), by: .auditor)
        #expect(try ledger.submit(march(2...2, of: 5, 900)).placements.isEmpty)
    }
}
