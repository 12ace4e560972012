import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("Approvals, waiting energy and grades (L47 to L51)")
struct ApprovalTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness

    init() throws { ledger = try .production() }

    @Test("An invented plant gets the allowance, and the rest waits for a reviewer")
    mutating func example() throws {
        let invented = try ledger.submit(march(1...10, of: 1, 300_050))
        let real = try ledger.submit(march(1...10, of: 3, 400_000))
        #expect(try ledger.issued() == [.declared: 900_150])
        #expect(try [ledger.waiting(1), ledger.waiting(3)] == [2_100_350, 4_000_000])
        try ledger.approve(1...1)
        try ledger.approve(3...3)
        try ledger.mint(invented)
        let last = try ledger.mint(real, by: .buyer)
        #expect(try ledger.issued() == [.declared: 900_150, .reviewed: 6_100_350])
        let issue = try #require(last.receipt.events.last?.energyPlaced.issues.first)
        #expect(issue.first == 2_101 && issue.last == 6_100 && issue.owner == 3)
        expectRefused(.evidenceMinted) { try ledger.mint(real) }
        try ledger.seal()
    }

    @Test("Only a request of the owner's side spends allowance, on arrival or later")
    mutating func request() throws {
        ledger.usesAllowance = false
        let first = try ledger.submit(march(1...2, of: 1, 400_000))
        try ledger.replace([(first, [1])], by: march(2...2, of: 1, 300_000))
        let deferred = try ledger.submit(march(1...1, of: 3, 1_000), deferred: true)
        try ledger.mint(deferred, by: .developer)
        expectRefused(.approvalMissing) { try ledger.mint(first, by: .developer) }
        ledger.usesAllowance = true
        expectRefused(.approvalMissing) { try ledger.mint(first, by: .buyer) }
        #expect(try ledger.issued() == [:] && ledger.waiting(1) == 700_000)
        try ledger.mint(first, by: .developer)
        try ledger.approve(3...3)
        try ledger.mint(deferred)
        #expect(try ledger.issued() == [.declared: 400_000, .reviewed: 1_000])
        try ledger.seal()
    }

    @Test("Rules 10 spend allowance unasked, and their waiver lapses with rules 11")
    func waiver() throws {
        var ledger = try LedgerHarness.production { $0.rules = 10 }
        try ledger.submit(march(1...1, of: 1, 1_000))
        try ledger.perform(.waiveAllowance(.init()), by: .developer)
        let waiting = try ledger.submit(march(2...2, of: 1, 20_000))
        expectRefused(.approvalMissing) { try ledger.mint(waiting, by: .developer) }
        ledger.usesAllowance = true
        expectRefused(.rulesNotInForce) { try ledger.mint(waiting, by: .developer) }
        expectRefused(.rulesNotInForce) { try ledger.submit(march(3...3, of: 1, 1)) }
        var parameters = ledger.execution.context.parameters
        parameters.rules = 11
        try ledger.perform(.setParameters(.with { $0.parameters = parameters }), by: .initiative)
        try ledger.advance(1)
        try ledger.mint(waiting, by: .developer)
        #expect(try ledger.issued() == [.declared: 21_000])
    }

    @Test("Accounts share their sponsor's allowance for a year, and keep their own for life")
    func allowances() throws {
        var ledger = try LedgerHarness.production { $0.sponsorAllowanceWh = 500_000 }
        let submission = try ledger.submit(march(1...6, of: 1, 200_000))
        try ledger.submit(march(1...3, of: 2, 100_000), as: 6, by: "client")
        #expect(try ledger.issued() == [.declared: 400_000])
        #expect(try ledger.issued(to: 6) == [.declared: 300_000])
        for (year, total): (Int, UInt64) in [(2024, 800_000), (2025, 1_000_000)] {
            try ledger.seal(at: time("\(year)-01-01"))
            expectRefused(.approvalMissing) { try ledger.mint(submission) }
            try ledger.mint(submission, by: .developer)
            #expect(try ledger.issued() == [.declared: total])
        }
        try ledger.seal(at: time("2026-01-01"))
        expectRefused(.approvalMissing) { try ledger.mint(submission, by: .developer) }
    }

    @Test("An intermediary has no allowance to give")
    mutating func intermediary() throws {
        try ledger.apply(
            Sample.registration("broker", .intermediary), as: 1, by: "initiative", "broker")
        try ledger.apply(Sample.registration("shell", .developer), as: 9, by: "broker", "shell")
        try ledger.apply(Sample.devices(named: ["ghost"]), as: 10, by: "shell")
        try ledger.submit(march(1...1, of: 5, 1), as: 10, by: "shell")
        #expect(try ledger.issued(to: 10) == [:] && ledger.waiting(5) == 1)
        try ledger.seal()
    }

    @Test("Each row of an entry is decided alone, by its device and its first day")
    func rows() throws {
        var ledger = try LedgerHarness.production { $0.accountAllowanceWh = 0 }
        try ledger.approve(1...1, from: "2023-03-02")
        let submission = try ledger.submit(
            march(1...3, of: 1, 1_000) + march(1...2, of: 3, 10_000) + march(3...3, of: 3, 0))
        #expect(try ledger.issued() == [.reviewed: 2_000])
        try ledger.approve(3...3, from: nil)
        expectRefused(.approvalMissing) { try ledger.mint(submission) }
        try ledger.approve(3...3)
        let second = try ledger.mint(submission)
        #expect(try ledger.issued() == [.reviewed: 22_000] && ledger.waiting(1) == 1_000)
        expectRefused(.rowsInvalid) {
            try ledger.withdraw([3], of: submission, placedBy: submission)
        }
        expectRefused(.rowsInvalid) { try ledger.withdraw([1], of: submission, placedBy: second) }
        try ledger.withdraw([3], of: submission, placedBy: second)
        try ledger.withdraw([0, 2], of: submission, placedBy: submission)
        expectRefused(.rowsInvalid) { try ledger.withdraw([0], of: submission, placedBy: second) }
        expectRefused(.evidenceMinted) { try ledger.mint(submission, by: .developer) }
        #expect(
            try ledger.lots(of: 103) == [
                "2023 1...1 active", "2023 2...2 retired", "2023 3...12 retired",
                "2023 13...22 active",
            ])
        try ledger.submit(march(1...1, of: 1, 500))
        #expect(try ledger.waiting(1) == 500)
        try ledger.seal()
    }

    @Test("Withdrawn energy gives no allowance back")
    mutating func withdrawal() throws {
        let first = try ledger.submit(march(1...2, of: 1, 400_000))
        try ledger.replace([(first, [0])], by: march(1...1, of: 1, 300_000))
        #expect(try ledger.waiting(1) == 300_000)
        try ledger.seal()
    }

    @Test("An approval ends with any changed fact, and outlasts a smaller capacity")
    func revisions() throws {
        let table: [((inout ProtoDeviceDetails) -> Void, isCovered: Bool)] = [
            ({ $0.latitudeE2 += 1 }, false), ({ $0.longitudeE2 += 1 }, false),
            ({ $0.kind = .miniGrid }, false), ({ $0.source = .manual }, false),
            ({ $0.capacityWatts += 1 }, false), ({ $0.capacityWatts -= 1 }, true),
            ({ $0.offTaker = .school }, false),
        ]
        for (number, (change, isCovered)) in table.enumerated() {
            var ledger = ledger
            try ledger.approve(1...1)
            try ledger.revise(1, change)
            let row = try ledger.nextHour(of: 1, 1_000)
            try ledger.submit([row])
            #expect(try ledger.issued() == [isCovered ? .reviewed : .declared: 1_000], "\(number)")
            #expect(try (ledger.state.validReview(of: .device(DeviceID(1))) != nil) == isCovered)
        }
    }

    @Test("The energy of a closed device can still be approved")
    mutating func closedDevice() throws {
        let submission = try ledger.submit(march(1...3, of: 1, 400_000))
        try ledger.perform(.closeDevice(.with { $0.device = 1 }), by: .developer)
        try ledger.approve(1...1)
        try ledger.mint(submission)
        #expect(try ledger.issued() == [.declared: 800_000, .reviewed: 400_000])
    }

    @Test("Rows of a raised capacity wait, even after it is lowered again")
    func capacity() throws {
        var ledger = try LedgerHarness.production { $0.accountAllowanceWh = 0 }
        try ledger.approve(1...1)
        try ledger.revise(1) { $0.capacityWatts = 250_000 }
        let row = try ledger.nextHour(of: 1, 200_000)
        let submission = try ledger.submit([row])
        try ledger.revise(1) { $0.capacityWatts = 100_000 }
        try ledger.approve(1...1)
        expectRefused(.approvalMissing) { try ledger.mint(submission) }
    }

    @Test("An approval pauses with its reviewer, and ends with a ban or a revocation")
    func sanctions() throws {
        var ledger = try LedgerHarness.production { $0.accountAllowanceWh = 0 }
        let papers = try ledger.approve(1...1)
        try ledger.suspend(7)
        let submission = try ledger.submit(march(1...1, of: 1, 1_000))
        expectRefused(.approvalMissing) { try ledger.mint(submission, by: .buyer) }
        try ledger.perform(.approveAccount(.with { $0.account = 7 }), by: .initiative)
        var ban = ProtoSetAttestor()
        ban.account = 7
        ban.banned = true
        let endings: [(Action, RefusalCode)] = [
            (.setAttestor(ban), .approvalMissing),
            (Sample.review(papers, devices: 1...1, content: nil), .approvalMissing),
            (Sample.suspend(device: 1), .deviceSuspended),
            (.suspendAccount(.with { $0.account = 3 }), .accountNotActive),
        ]
        for (action, code) in endings {
            var copy = ledger
            try copy.perform(action, by: .initiative)
            expectRefused(code) { try copy.mint(submission, by: .buyer) }
        }
        try ledger.mint(submission, by: .buyer)
        #expect(try ledger.issued() == [.reviewed: 1_000])
    }

    @Test("A reviewer's limit counts each watt once, and starts again at New Year")
    func reviewerLimit() throws {
        var ledger = try LedgerHarness.production { $0.reviewerWatts = 200_000 }
        for _ in 0..<2 { try ledger.approve(3...4) }
        expectRefused(.reviewerLimitReached) { try ledger.approve(1...1) }
        try ledger.approve(1...1, by: .metering)
        try ledger.seal(at: time("2024-01-01"))
        try ledger.approve(1...1)
    }

    @Test("Only the owner issues what it deferred, and held rows also need a release")
    func deferral() throws {
        var ledger = try LedgerHarness.production { $0.accountAllowanceWh = 0 }
        let deferred = try ledger.submit(march(1...1, of: 1, 1_000), deferred: true)
        expectRefused(.notAuthorised) { try ledger.mint(deferred) }
        try ledger.mint(deferred, by: .developer)
        var strict = ledger.execution.context.parameters
        strict.expectationSigmasPpm = 1
        try ledger.perform(.setParameters(.with { $0.parameters = strict }), by: .initiative)
        try ledger.advance(1)
        let held = try ledger.submit(march(1...8, of: 3, 620_000), deferred: true)
        expectRefused(.evidenceHeld) { try ledger.mint(held) }
        try ledger.perform(Reviewed.review(held, .release), by: .auditor)
        expectRefused(.approvalMissing) { try ledger.mint(held) }
        try ledger.approve(1...1)
        try ledger.approve(3...3)
        for submission in [deferred, held] { try ledger.mint(submission) }
        #expect(try ledger.issued() == [.reviewed: 4_961_000])
        try ledger.seal()
    }

    @Test("A checked meter signs every row, and its later windows are signed")
    mutating func checkedMeter() throws {
        expectRefused(.meterKeyInvalid) { try ledger.approve(3...4, checksMeters: true) }
        try ledger.approve(4...4, checksMeters: true)
        let network = ledger.network
        try ledger.submit(march(1...1, of: 4, 1_000).map { Sample.signed($0, in: network) })
        let row = try ledger.nextHour(of: 4, 20_000)
        #expect(try ledger.refusal(of: [row])?.code == .meterSignatureMissing)
        let signed = try ledger.submit([Sample.signed(row, in: network)])
        #expect(try ledger.issued() == [.reviewed: 1_000, .signed: 20_000])
        let half = Timestamp(row.start.rawValue + 1_800)
        let refused = [
            [Sample.delta(4, row.start, row.end, 20_001)], march(2...2, of: 4, 1),
            [Sample.delta(4, row.start, half, 10_000), Sample.delta(4, half, row.end, 10_001)],
        ]
        for rows in refused {
            expectRefused(.meterSignatureMissing) { try ledger.replace([(signed, [])], by: rows) }
        }
        try ledger.replace([(signed, [])], by: [Sample.delta(4, row.start, row.end, 15_000)])
        #expect(try ledger.issued()[.reviewed] == 16_000)
        try ledger.revise(4) { $0.meterKey = publicKey("another meter") }
        let later = try ledger.nextHour(of: 4, 3_000)
        try ledger.submit([later])
        #expect(try ledger.issued() == [.declared: 3_000, .reviewed: 16_000, .signed: 20_000])
        try ledger.seal()
    }

    @Test("A reservation gets a pool for each grade, and stops at its target")
    func reservation() throws {
        var ledger = try LedgerHarness.production { $0.accountAllowanceWh = 30_500 }
        let asked = try ledger.apply(Reserving.reserve(3...4), as: 5, by: "buyer")
        try ledger.perform(Reserving.answer(asked, 3...4), by: .developer)
        let submission = try ledger.submit([
            Sample.history(3, "2023-06-02", 30_500), Sample.history(4, "2023-06-02", 108_000),
        ])
        // Waiting rows came in time, however late they are issued.
        try ledger.seal(at: time("2023-12-01"))
        try ledger.approve(4...4)
        let mint = try ledger.mint(submission)
        #expect(try ledger.issued(to: 5) == [.declared: 30_500, .reviewed: 70_000])
        #expect(try ledger.issued() == [.reviewed: 38_000])
        expectRefused(.notOwner) { try ledger.withdraw([1], of: submission, placedBy: mint) }
        try ledger.perform(
            Sample.trade([Sample.range(1, 70, project: 104, vintage: 2023)], to: 3), by: .buyer)
        try ledger.withdraw([1], of: submission, placedBy: mint)
        try ledger.seal()
    }

    @Test("Before approvals are required, rules 9 grade energy and stop nobody")
    func transition() throws {
        var ledger = try LedgerHarness.production { $0.approvalsFrom = time("2023-07-01").rawValue }
        try ledger.approve(3...3)
        try ledger.submit(march(1...5, of: 1, 400_000) + march(1...1, of: 3, 1_000))
        #expect(try ledger.issued() == [.declared: 2_000_000, .reviewed: 1_000])
        func change(to start: String?) -> Action {
            var parameters = ledger.execution.context.parameters
            parameters.approvalsFrom = start.map { time($0).rawValue } ?? 0
            return .setParameters(.with { $0.parameters = parameters })
        }
        try ledger.expect(.parametersInvalid, change(to: nil), by: .initiative)
        try ledger.expect(nil, change(to: "2023-08-01"), by: .initiative)
        try ledger.seal(at: time("2023-07-01"))
        try ledger.expect(.parametersInvalid, change(to: "2023-08-01"), by: .initiative)
        try ledger.submit(march(6...8, of: 1, 400_000))
        #expect(try ledger.waiting(1) == 400_000)
    }

    @Test("Older rules refuse the new fields")
    func olderRules() throws {
        var ledger = try LedgerHarness.withParties()
        let papers = try ledger.perform(Sample.commit(.evidence, to: [7]), by: .client)
        let approval = Sample.approval(papers, of: 2...2, from: "2020-01-01")
        try ledger.expect(.rulesNotInForce, approval, by: .auditor)
        let rows = march(1...1, of: 1, 1)
        try ledger.expect(.rulesNotInForce, Sample.mint(0, for: 3), by: .auditor, reads: rows)
        let parameters = ledger.execution.context.parameters.requiringApprovals(from: ledger.now)
        let change = Action.setParameters(.with { $0.parameters = parameters })
        try ledger.expect(.parametersInvalid, change, by: .initiative)
    }
}
