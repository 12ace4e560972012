import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("Recalls against a producer who resists (L68 to L73)")
struct ResistedRecallTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let named = [serials(1, 100)]
    private let ownSale = Sample.trade([serials(299, 300)], to: 4)

    init() throws { ledger = try .sold() }

    @Test("One reviewer restricts a producer for seven days in 90")
    mutating func sevenDays() throws {
        try ledger.recall(named, confirming: false)
        let refusal = try ledger.expect(.replacementsOwed, ownSale, by: .developer)
        #expect(refusal?.limit == ledger.now.rawValue + 7 * secondsPerDay)
        try ledger.expect(.replacementsOwed, .closeDevice(.with { $0.device = 3 }), by: .developer)
        for days in [UInt64(7), 82] {
            try ledger.advance(days * secondsPerDay)
            try ledger.recall(named, confirming: false)
            try ledger.expect(nil, ownSale, by: .developer)
        }
        try ledger.advance(secondsPerDay)
        try ledger.recall(named, confirming: false)
        try ledger.expect(.replacementsOwed, ownSale, by: .developer)
    }

    @Test("Named readings stay after the seven days, and others can be withdrawn again")
    mutating func withdrawals() throws {
        let suspect = try ledger.submit(march(4...4, of: 1, 100_000))
        let other = try ledger.submit(march(4...4, of: 3, 100_000))
        try ledger.recall(named, confirming: false)
        expectRefused(.replacementsOwed) { try ledger.withdraw([], of: other, placedBy: other) }
        try ledger.advance(8 * secondsPerDay)
        try ledger.withdraw([], of: other, placedBy: other)
        expectRefused(.replacementsOwed) { try ledger.withdraw([], of: suspect, placedBy: suspect) }
    }

    @Test("A pause survives an edit and a change of reviewer, and only another reviewer ends it")
    mutating func pause() throws {
        try ledger.approve(1...1)
        let recall = try ledger.recall(named, confirming: false)
        try ledger.approve(1...1, by: .metering)
        try ledger.perform(Sample.recall(.confirm, recall), by: .metering)
        try ledger.revise(1) { $0.latitudeE2 += 100 }
        let later = try ledger.submit(march(4...4, of: 1, 1_000))
        #expect(try ledger.waiting(1) == 1_000)
        expectRefused(.approvalMissing) { try ledger.mint(later, by: .developer) }
        expectRefused(.reviewerNotIndependent) { try ledger.approve(1...1) }
        try ledger.approve(1...1, by: .metering)
        try ledger.mint(later)
        #expect(try ledger.issued() == [.declared: 300_000, .reviewed: 1_000])
        expectRefused(.reviewerNotIndependent) { try ledger.approve(1...1) }
    }

    @Test("An expired recall does not excuse the reviewer who approved during it")
    mutating func secondRecall() throws {
        try ledger.approve(1...1)
        try ledger.recall(named, confirming: false)
        try ledger.approve(1...1, by: .metering)
        try ledger.advance(31 * secondsPerDay)
        try ledger.recall([serials(201, 300)])
        var sale = ProtoCloseDevice()
        sale.device = 1
        sale.buyer = 4
        try ledger.expect(.replacementsOwed, .closeDevice(sale), by: .developer)
        expectRefused(.reviewerNotIndependent) { try ledger.approve(1...1, by: .metering) }
        try ledger.approve(1...1)
        try ledger.expect(nil, .closeDevice(sale), by: .developer)
    }

    @Test("A paid sale is owed once, whenever it was paid", arguments: [true, false])
    mutating func paidSale(isPaidFirst: Bool) throws {
        let request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let sale = try ledger.perform(
            Sample.openSale(
                request, [serials(81, 120)], to: 5, payBy: ledger.now.rawValue + 9 * secondsPerDay),
            by: .developer)
        if isPaidFirst { try ledger.perform(Sample.settle(sale, .paid), by: .buyer) }
        let recall = try ledger.recall(named)
        if !isPaidFirst {
            #expect(try ledger.owed(for: recall) == 60)
            try ledger.expect(.frozen, Sample.settle(sale, .deliver), by: .developer)
            try ledger.perform(Sample.settle(sale, .paid), by: .buyer)
        }
        #expect(try ledger.owed(for: recall) == 80)
        try ledger.expect(.stepNotAllowed, Sample.settle(sale, .cancel), by: .developer)
        var cancelled = ledger
        try cancelled.perform(Sample.settle(sale, .cancel), by: .buyer)
        #expect(try cancelled.owed(for: recall) == 60)
        try ledger.perform(Sample.settle(sale, .deliver), by: .developer)
        try ledger.expect(.frozen, Sample.trade([serials(81, 81)], to: 4), by: .buyer)
        try ledger.perform(
            Sample.replace(serials(81, 100), of: 5, with: serials(201, 220), in: recall),
            by: .developer)
        #expect(try ledger.owed(for: recall) == 60)
    }

    @Test("Only a holder waives, and only a final debt")
    mutating func waiver() throws {
        var waiver = ProtoRecall()
        waiver.step = .replace
        waiver.recall = try ledger.recall(named)
        waiver.holder = 5
        waiver.ranges = [serials(1, 60)]
        try ledger.expect(.recallInvalid, .recall(waiver), by: .buyer)
        try ledger.advance(31 * secondsPerDay)
        #expect(throws: Refusal.self) { try ledger.perform(.recall(waiver), by: .developer) }
        try ledger.perform(.recall(waiver), by: .buyer)
        try ledger.expect(nil, ownSale, by: .developer)
        try ledger.expect(.frozen, Sample.trade([serials(30, 30)], to: 4), by: .buyer)
    }

    @Test("A delegate can recall but not approve, and never approves after it has acted")
    mutating func delegates() throws {
        for reviewer in [Party.auditor, .metering] {
            try ledger.delegate(.metering, of: .developer, to: reviewer)
        }
        try ledger.submit(march(4...4, of: 3, 1_000), by: "auditor")
        expectRefused(.reviewerNotIndependent) { try ledger.approve(3...3, by: .metering) }
        let recall = try ledger.recall(named)
        #expect(try ledger.owed(for: recall) == 60)
        for reviewer in [Party.auditor, .metering] {
            try ledger.delegate([], of: .developer, to: reviewer)
        }
        try ledger.approve(3...3, by: .metering)
        expectRefused(.reviewerNotIndependent) { try ledger.approve(3...3) }
    }

    @Test("Sponsors count through eight intermediaries", arguments: [1, 8, 9])
    mutating func intermediaries(count: Int) throws {
        var last = Party.auditor
        for index in 0...count {
            let name = "shell \(index)"
            try ledger.apply(
                Sample.registration(name, index < count ? .intermediary : .developer),
                as: last.account, by: last.keys[0], name)
            last = Party(account: 9 + UInt64(index), keys: [name])
        }
        try ledger.perform(Sample.devices([Sample.device("ghost")]), by: last)
        let papers = try ledger.perform(Sample.commit(.evidence, to: [7, 8]), by: last)
        let approval = Sample.approval(papers, of: 5...5)
        try ledger.expect(.reviewerNotIndependent, approval, by: .auditor)
        try ledger.expect(count > 8 ? .reviewerNotIndependent : nil, approval, by: .metering)
    }

    @Test("A holder dismisses nothing until a reviewer is banned, and then even a final recall")
    mutating func ownCase() throws {
        try ledger.perform(Sample.trade([serials(70, 70)], to: 1), by: .developer)
        let recall = try ledger.recall(named)
        try ledger.expect(.partyToDispute, Sample.recall(.dismiss, recall), by: .initiative)
        try ledger.advance(31 * secondsPerDay)
        var ban = ProtoSetAttestor()
        ban.account = 8
        ban.banned = true
        try ledger.perform(.setAttestor(ban), by: .initiative)
        try ledger.perform(Sample.recall(.dismiss, recall), by: .initiative)
        try ledger.expect(nil, ownSale, by: .developer)
        expectRefused(.suspendedRecently) { try ledger.recall(named, confirming: false) }
        try ledger.advance(90 * secondsPerDay)
        try ledger.recall(named, confirming: false)
    }

    @Test("A dismissal also stops the other open recalls of the reviewer who opened it")
    mutating func barredOpener() throws {
        let other = try ledger.recall([serials(70, 70)], confirming: false)
        let recall = try ledger.recall(named)
        try ledger.perform(Sample.recall(.dismiss, recall), by: .initiative)
        let refusal = try ledger.expect(
            .suspendedRecently, Sample.recall(.confirm, other), by: .metering)
        #expect(refusal?.detail.contains("A7") == true)
    }

    @Test("Filling in a blank keeps an approval, and changing it then does not")
    mutating func statedFacts() throws {
        try ledger.approve(3...3)
        try ledger.revise(3) { $0.panelWatts = 130_000 }
        #expect(
            try ledger.state.baseline(of: DeviceID(3)).approval.ceilingWatts(for: 100_000)
                == 100_000)
        #expect(try ledger.state.baseline(of: DeviceID(3)).hasApproval)
        try ledger.revise(3) { $0.panelWatts = 200_000 }
        #expect(try !ledger.state.baseline(of: DeviceID(3)).hasApproval)
        try ledger.approve(3...3)
        #expect(
            try ledger.state.baseline(of: DeviceID(3)).approval.ceilingWatts(for: 100_000)
                == 140_000)
    }
}
