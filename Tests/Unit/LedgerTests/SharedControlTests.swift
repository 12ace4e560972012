import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("Shared control (L56 to L60)")
struct SharedControlTests {
    private typealias Sample = SampleNetwork
    private let members = Consortium.members
    private let week = Consortium.week
    private var ledger: LedgerHarness

    init() throws { ledger = try .consortium() }

    @Test("Three members stop a thief with the initiative's key, and replace the initiative")
    mutating func workedExample() throws {
        ledger = try .consortium(rules: 9)
        let ceilings = try ledger.perform(
            ledger.parameters { $0.dayFactorPpm = 10_000_000 }, by: members[0])
        try ledger.perform(Consortium.suspend(5), by: members[0])
        try ledger.perform(Consortium.suspend(2), by: members[0])
        #expect(try ledger.status(of: 5) == .suspended && ledger.status(of: 2) == .active)

        try ledger.wait(secondsPerDay)
        try ledger.vote(ledger.perform(Consortium.suspend(1), by: members[1]), by: 3, 4)
        #expect(try ledger.status(of: 1) == .suspended)
        let successor = try ledger.perform(Consortium.successor("vault"), by: members[1])

        try ledger.wait(6 * secondsPerDay - 1)
        #expect(try ledger.status(of: 5) == .suspended)
        #expect(try ledger.state.blockDue() == time("2027-03-08T12:00:00Z"))
        try ledger.wait(1)
        #expect(try ledger.status(of: 5) == .active)
        try ledger.expect(.tooSoon, Sample.approve(successor), by: members[2])

        try ledger.wait(secondsPerDay)
        try ledger.vote(successor, by: 3, 4)
        #expect(try ledger.proposal(ceilings).status == .lapsed)
        #expect(try ledger.state.openProposals().isEmpty)
        try ledger.perform(
            Consortium.takeOver(with: "heir"), by: Party(account: 1, keys: ["vault", "heir"]))
        try ledger.decide(Consortium.activate(1))
        let heir = Party(account: 1, keys: ["heir"])
        try ledger.expect(.notAuthorised, Consortium.suspend(6), by: members[0])
        let pause = try ledger.expect(.suspendedRecently, Consortium.suspend(5), by: heir)
        #expect(pause?.limit == time("2027-04-07T12:00:00Z").rawValue)
        #expect(try ledger.state.account(.initiative)?.legalName == "New Secretariat")
        #expect(try ledger.state.parameters(at: Timestamp(.max))?.dayFactorPpm == 1_500_000)
    }

    @Test("A proposal changes nothing but its own leaves, and acts with its third approval")
    mutating func powers() throws {
        try ledger.decide(Consortium.activate(7))
        let sale = try ledger.sell(to: Consortium.buyer)
        let page = try ledger.perform(Sample.commit(.page, to: []), by: Consortium.developer)
        try ledger.decide(Sample.suspend(device: 1, .duplicate))
        let until = ledger.now.rawValue + 300 * secondsPerDay
        var yield = ProtoSetYield()
        yield.country = "KEN"
        yield.yield.kwhPerKwp = 1_600
        yield.yield.source = "atlas"
        var rate = ProtoSetRate()
        rate.currency = "USD"
        rate.micro = 850_000
        var listing = ProtoSetAttestor()
        listing.account = 7
        var ban = listing
        listing.until = until
        ban.banned = true
        let table: [(Action, notice: UInt64)] = [
            (try ledger.parameters { $0.scalerPpm += 1 }, week), (.setYield(yield), week),
            (.setRoutePolicy(.with { $0.policy = .initial }), week), (.setAttestor(listing), week),
            (Sample.settle(sale, .cancel), week), (Consortium.successor("vault"), week),
            (.setRate(rate), 0), (.setAttestor(ban), 0), (Sample.withdraw(.page, page), 0),
            (Sample.suspend(device: 1, .unspecified), 0), (Consortium.suspend(1), 0),
        ]
        let own: [StateKind] = [.proposal, .openProposal, .key]
        for (action, notice) in table {
            var copy = ledger
            let before = copy.leaves.filter { !own.contains($0.key.kind) }
            let number = try copy.perform(action, by: members[1])
            #expect(try copy.proposal(number).opens == copy.now.rawValue + notice, "\(action)")
            try copy.wait(notice)
            try copy.vote(number, by: 3)
            #expect(copy.leaves.filter { !own.contains($0.key.kind) } == before, "\(action)")
            try copy.vote(number, by: 4)
            #expect(copy.leaves.filter { !own.contains($0.key.kind) } != before, "\(action)")
            try copy.expect(.authorityChangeUnknown, Sample.approve(number), by: members[1])
            #expect(try copy.refusal(action, as: 7, by: ["auditor"]) != nil)
        }
    }

    @Test("An approval counts only while its member is active, and until it is taken over")
    mutating func approvers() throws {
        let number = try ledger.perform(ledger.parameters { $0.scalerPpm += 1 }, by: members[0])
        try ledger.decide(Consortium.suspend(1))
        try ledger.wait(week)
        try ledger.vote(number, by: 2, 3)
        #expect(try ledger.proposal(number).status == .open)
        try ledger.expect(.alreadyApproved, Sample.approve(number), by: members[1])
        try ledger.expect(.quorumAtRisk, Consortium.suspend(2), by: members[2])
        try ledger.decide(Consortium.activate(1))
        try ledger.vote(number, by: 2)
        #expect(try ledger.proposal(number).status == .carriedOut)

        let other = try ledger.perform(Consortium.suspend(4), by: members[1])
        try ledger.vote(other, by: 1)
        let change = try ledger.perform(Consortium.removal(of: "seat 4"), by: members[0])
        try ledger.decide(Consortium.successor("vault"))
        #expect(try ledger.proposal(other).approvals == [2])
        try ledger.expect(.authorityChangeUnknown, Sample.approve(change), by: members[1])
    }

    @Test("Regaining an account discards the seat keys of its thief", arguments: [false, true])
    mutating func stolenSeat(isApproved: Bool) throws {
        let thief = Party(account: 1, keys: ["initiative"] + Sample.keyNames("thief"))
        try ledger.perform(Sample.join("seat 1", keys: "thief"), by: thief)
        let seat = Sample.seat("seat 1", of: 1, keys: "thief")
        let rotation = Sample.propose(
            [Sample.replace("seat 1", by: seat)], effective: ledger.now.rawValue + 4 * week)
        let number = try ledger.perform(rotation, by: members[1])
        if isApproved { try ledger.vote(number, by: 2, 3, 4) }
        let removal = try ledger.perform(Consortium.removal(of: "seat 4"), by: members[2])
        try ledger.decide(Consortium.successor("vault"))
        #expect(try ledger.state.openAuthorityChanges().map(\.number.rawValue) == [removal])
        try ledger.expect(.notShown, rotation, by: members[1])
    }

    @Test("The first of two rival proposals wins, under the notice that held when it was made")
    mutating func rivals() throws {
        let first = try ledger.perform(
            ledger.parameters { $0.minimumDelaySeconds = 0 }, by: members[0])
        let second = try ledger.perform(ledger.parameters { $0.scalerPpm += 1 }, by: members[1])
        try ledger.expect(.tooSoon, Sample.approve(first), by: members[1])
        try ledger.expect(.accountKindNotPermitted, Sample.withdraw(first), by: members[1])
        try ledger.wait(week)
        try ledger.vote(first, by: 3, 4)
        #expect(try ledger.state.parameters(at: ledger.now)?.minimumDelaySeconds == 0)
        #expect(try ledger.proposal(second).status == .lapsed)
    }

    @Test("A proposal expires, is refused once it no longer fits, and has a limit for each member")
    mutating func limits() throws {
        ledger = try .consortium(rules: 9)
        let sale = try ledger.sell(to: Consortium.buyer)
        let delivery = try ledger.perform(Sample.settle(sale, .deliver), by: members[0])
        try ledger.perform(Sample.settle(sale, .cancel), by: Consortium.buyer)
        try ledger.wait(week)
        try ledger.vote(delivery, by: 2)
        try ledger.expect(.saleClosed, Sample.approve(delivery), by: members[2])
        try ledger.wait(30 * secondsPerDay)
        #expect(try ledger.proposal(delivery).status == .lapsed)
        for _ in 0..<256 { try ledger.perform(Consortium.suspend(2), by: members[0]) }
        try ledger.expect(.tooManyChanges, Consortium.suspend(5), by: members[0])
        try ledger.expect(nil, Consortium.suspend(1), by: members[1])
    }

    @Test("A member that is a party to a sale neither proposes nor approves its outcome")
    mutating func party() throws {
        let sale = try ledger.sell(to: members[1])
        try ledger.expect(.stepNotAllowed, Sample.settle(sale, .deliver), by: members[1])
        let number = try ledger.perform(Sample.settle(sale, .deliver), by: members[0])
        try ledger.wait(week)
        try ledger.expect(.partyToDispute, Sample.approve(number), by: members[1])
        try ledger.vote(number, by: 3, 4)
        let series = try #require(DRECRange(Sample.range(1, 5))).series
        #expect(try ledger.state.lot(holding: DRECSerial(1), of: series)?.value.owner == 2)
    }

    @Test("A quorum confirms or lifts a suspension; a sponsor's own needs none")
    mutating func suspensions() throws {
        let subject = OversightSubject.device(DeviceID(1))
        var sponsored = ledger
        try sponsored.perform(Sample.suspend(device: 1, .duplicate), by: members[0])
        try sponsored.wait(40 * secondsPerDay)
        #expect(try sponsored.state.suspension(of: subject)?.byMembers == false)

        let number = try ledger.perform(Sample.suspend(device: 1, .falseData), by: members[1])
        var withdrawn = ledger
        try withdrawn.perform(Sample.withdraw(number), by: members[1])
        #expect(try withdrawn.state.suspension(of: subject) == nil)
        try withdrawn.expect(.suspendedRecently, Sample.suspend(device: 1, .other), by: members[1])
        try withdrawn.expect(nil, Sample.suspend(device: 1, .other), by: members[2])

        try ledger.vote(number, by: 3, 4)
        try ledger.wait(40 * secondsPerDay)
        // The sponsor can only propose to lift it now.
        let lifting = try ledger.perform(Sample.suspend(device: 1, .unspecified), by: members[0])
        #expect(try ledger.state.suspension(of: subject)?.lapses == 0)
        try ledger.vote(lifting, by: 3, 4)
        #expect(try ledger.state.suspension(of: subject) == nil)
        try ledger.expect(.suspendedRecently, Sample.suspend(device: 1, .other), by: members[1])
    }

    @Test("Neither the initiative nor a lapse admits an account that needs approval")
    mutating func admission() throws {
        try ledger.apply(Sample.registration("new", .auditor), as: 1, by: "initiative", "new")
        #expect(try ledger.status(of: 8) == .pending)
        try ledger.expect(.accountNotActive, Consortium.suspend(8), by: members[0])
        try ledger.delegate(.admin, of: members[0], to: Consortium.buyer)
        try ledger.expect(
            .notAuthorised, Consortium.activate(8), by: Consortium.buyer.acting(for: members[0]))
        try ledger.expect(
            .accountKindNotPermitted, Consortium.activate(8), by: Party(account: 0, keys: ["buyer"])
        )
    }

    @Test("The initiative cannot veto its successor by naming the same key first")
    mutating func noVeto() throws {
        let number = try ledger.perform(Consortium.successor("vault"), by: members[1])
        var own = ProtoReplaceTakeoverKey()
        own.account = 1
        own.key = publicKey("vault")
        try ledger.perform(.replaceTakeoverKey(own), by: members[0])
        try ledger.wait(2 * week)
        try ledger.vote(number, by: 3, 4)
        #expect(try ledger.state.account(.initiative)?.keys == [])
    }

    @Test("Any member proposes four authority changes, and only a quorum withdraws an approved one")
    mutating func authorities() throws {
        let removal = Consortium.removal(of: "seat 1")
        let number = try ledger.perform(removal, by: members[1])
        try ledger.vote(number, by: 2, 3, 4)
        let withdrawal = try ledger.perform(Sample.withdraw(number), by: members[1])
        #expect(try ledger.state.openAuthorityChanges().map(\.value.status) == [.approved])
        try ledger.vote(withdrawal, by: 3, 4)
        #expect(try ledger.state.openAuthorityChanges().isEmpty)

        var flooded = try LedgerHarness.consortium()
        for days in 0..<UInt64(5) {
            var action = ProtoProposeAuthorityChange()
            action.changes = [Sample.remove("seat 2")]
            action.effective = flooded.now.rawValue + (20 - days) * secondsPerDay
            let refusal = try flooded.refusal(
                .proposeAuthorityChange(action), as: 1, by: ["initiative"])
            #expect(refusal?.code == (days < 4 ? nil : .tooManyChanges))
        }
        try flooded.expect(nil, removal, by: members[1])
    }

    @Test("Shared control starts only where it is shared, and never ends")
    mutating func switching() throws {
        try ledger.expect(
            .parametersInvalid, ledger.parameters { $0.sharedControl = 0 }, by: members[1])
        let alone = try LedgerHarness.consortium(
            operators: [nil, nil, nil, "west"], isShared: false)
        try alone.expect(.quorumAtRisk, alone.parameters { $0.sharedControl = 1 }, by: members[0])
        let uneven = try LedgerHarness.consortium(operators: [nil, "south"])
        try uneven.expect(.quorumAtRisk, Consortium.removal(of: "seat 2"), by: members[0])

        var older = try LedgerHarness.consortium(isShared: false)
        try older.perform(Consortium.suspend(2), by: members[0])
        try older.perform(older.parameters { $0.sharedControl = 1 }, by: members[0])
        // Otherwise the initiative could leave the members without a quorum for ever.
        try older.expect(.quorumAtRisk, Consortium.suspend(3), by: members[0])
        try older.wait(40 * secondsPerDay)
        #expect(try older.status(of: 2) == .suspended)
        try older.vote(older.perform(Consortium.activate(2), by: members[0]), by: 3, 4)
        #expect(try older.status(of: 2) == .active)
    }
}
