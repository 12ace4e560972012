import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("Members under rules 10, and before them (L63 to L66)")
struct MemberRulesTests {
    private typealias Sample = SampleNetwork
    private static let rules: [UInt64] = [9, 10]
    private let members = Consortium.members
    private let week = Consortium.week

    private func no(_ number: UInt64, _ reason: String = "") -> Action {
        .commentOnProposal(
            .with {
                $0.proposal = number
                $0.against = true
                $0.reason = reason
            })
    }

    @Test(
        "The first device starts the notice, which changes of seats always have", arguments: rules)
    func firstDay(rules: UInt64) throws {
        var ledger = try LedgerHarness.consortium(rules: rules, hasDevice: false)
        let early = try ledger.perform(Consortium.activate(7), by: members[0])
        try ledger.expect(rules == 9 ? .tooSoon : nil, Sample.approve(early), by: members[1])
        try ledger.perform(Consortium.removal(of: "seat 4"), by: members[0])
        #expect(
            try ledger.state.openAuthorityChanges()[0].value.effective == ledger.now.rawValue + week
        )
        try ledger.perform(Sample.devices(named: ["one"]), by: Consortium.developer)
        let late = try ledger.perform(ledger.parameters { $0.scalerPpm += 1 }, by: members[0])
        try ledger.expect(.tooSoon, Sample.approve(late), by: members[1])
    }

    @Test("A repeated proposal names the open one", arguments: rules)
    func repetition(rules: UInt64) throws {
        for action in [Consortium.activate(7), Consortium.removal(of: "seat 4")] {
            var ledger = try LedgerHarness.consortium(rules: rules)
            let number = try ledger.perform(action, by: members[0])
            try ledger.wait(60)
            let refusal = try ledger.expect(rules == 9 ? nil : .alreadySo, action, by: members[1])
            #expect(refusal?.limit == (rules == 9 ? nil : number))
            try ledger.perform(Sample.withdraw(number), by: members[0])
            // Proposing it again blocks nobody.
            try ledger.perform(action, by: members[0])
            try ledger.expect(nil, action, by: members[2])
        }
    }

    @Test("A no withdraws an approval, until its member approves again")
    func votingNo() throws {
        var ledger = try LedgerHarness.consortium()
        let number = try ledger.perform(Consortium.suspend(4), by: members[0])
        try ledger.vote(number, by: 2)
        try ledger.expect(.accountKindNotPermitted, no(number), by: Consortium.buyer)
        try ledger.expect(
            .textInvalid, no(number, String(repeating: "x", count: 1_001)), by: members[1])
        try ledger.perform(no(number), by: members[1])
        var words = ProtoCommentOnProposal()
        words.proposal = number
        words.reason = "Ask it first"
        try ledger.perform(.commentOnProposal(words), by: members[1])
        #expect(try ledger.proposal(number).comments.map(\.against) == [true])
        try ledger.vote(number, by: 3)
        #expect(try ledger.proposal(number).comments.map(\.reason) == ["Ask it first"])
        #expect(try ledger.status(of: 4) == .active)
        try ledger.vote(number, by: 2)
        #expect(try ledger.status(of: 4) == .suspended && ledger.proposal(number).comments.isEmpty)
    }

    @Test(
        "After the notice, a suspended member votes on reinstating members only", arguments: rules)
    func suspendedVoter(rules: UInt64) throws {
        var ledger = try LedgerHarness.consortium(rules: rules)
        try ledger.decide(Consortium.suspend(1))
        let own = try ledger.perform(Consortium.activate(1), by: members[1])
        let other = try ledger.perform(Consortium.activate(7), by: members[1])
        try ledger.vote(own, by: 3)
        try ledger.wait(week - 1)
        try ledger.expect(.accountNotActive, Sample.approve(own), by: members[0])
        try ledger.wait(1)
        try ledger.expect(.accountNotActive, Sample.approve(other), by: members[0])
        guard rules == 10 else {
            try ledger.expect(.accountNotActive, Sample.approve(own), by: members[0])
            return
        }
        try ledger.vote(own, by: 1)
        #expect(try ledger.status(of: 1) == .active)
    }

    @Test("A grave reason replaces a mild one at once, until it lapses", arguments: [false, true])
    func graverReason(isAccount: Bool) throws {
        var ledger = try LedgerHarness.consortium(rules: 10)
        let subject: OversightSubject = isAccount ? .account(AccountID(5)) : .device(DeviceID(1))
        func suspension(_ reason: ProtoSuspensionReason) -> ProtoTransactionBody.OneOf_Action {
            var action = ProtoSuspendAccount()
            action.account = 5
            action.reason = reason
            return isAccount ? .suspendAccount(action) : Sample.suspend(device: 1, reason)
        }
        let first = try ledger.perform(suspension(.other), by: members[0])
        if isAccount { try ledger.vote(first, by: 3, 4) }
        let mild = try #require(try ledger.state.suspension(of: subject))
        let emergency = try ledger.perform(suspension(.falseData), by: members[1])
        #expect(try ledger.state.suspension(of: subject)?.reason == .falseData)

        var confirmed = ledger
        try confirmed.vote(emergency, by: 3, 4)
        try confirmed.wait(week + 1)
        #expect(try confirmed.state.suspension(of: subject)?.reason == .falseData)
        try ledger.wait(week + 1)
        #expect(try ledger.state.suspension(of: subject) == mild)
        #expect(try ledger.status(of: 5) == (isAccount ? .suspended : .active))
        try ledger.expect(.suspendedRecently, suspension(.falseData), by: members[1])
    }

    @Test("An owner and its devices share one week and one pause", arguments: rules)
    func oneClock(rules: UInt64) throws {
        var ledger = try LedgerHarness.consortium(rules: rules)
        try ledger.perform(Sample.devices(named: ["two", "three"]), by: Consortium.developer)
        try ledger.perform(Consortium.suspend(5), by: members[1])
        try ledger.wait(week - 1)
        try ledger.perform(Sample.suspend(device: 1, .duplicate), by: members[1])
        try ledger.wait(1)
        #expect(try ledger.state.hasSuspendedDevices() == (rules == 9))
        try ledger.wait(30 * secondsPerDay - 1)
        try ledger.expect(
            rules == 9 ? nil : .suspendedRecently, Sample.suspend(device: 2, .duplicate),
            by: members[1])
        try ledger.wait(1)
        try ledger.expect(nil, Sample.suspend(device: 3, .duplicate), by: members[1])
    }

    @Test("Suspending a member frees its victims, and nobody else's", arguments: rules)
    func victims(rules: UInt64) throws {
        var ledger = try LedgerHarness.consortium(rules: rules)
        try ledger.perform(Consortium.suspend(5), by: members[0])
        try ledger.perform(Consortium.suspend(6), by: members[2])
        try ledger.decide(Consortium.suspend(1))
        #expect(try ledger.status(of: 5) == (rules == 9 ? .suspended : .active))
        #expect(try ledger.status(of: 6) == .suspended)
    }
}
