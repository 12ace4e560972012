import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

@Suite("A thief with one member's key")
struct StolenKeyTests {
    private static let seeds: ClosedRange<UInt64> =
        ProcessInfo.processInfo.environment["DREC_THIEF_STORIES"].flatMap { UInt64($0) }
        .map { 1...$0 } ?? TestTier.seeds(8)

    @Test("can change nothing lasting, and the other three always recover", arguments: seeds)
    func story(seed: UInt64) throws {
        var story = try Theft(seed: seed)
        for _ in 0..<40 { try story.step() }
        try story.recover()
    }
}

/// A thief tries every power, while the honest members approve nothing.
private struct Theft {
    private static let lasting: [StateKind] = [
        .parameters, .yield, .routePolicy, .programme, .attestor, .rate, .supply, .balance, .lot,
        .sale, .document, .authorities,
    ]

    private var ledger: LedgerHarness
    private var dice: SmallRandom
    private let thief: Party
    private let sale: UInt64
    private let page: UInt64
    private let settings: [StateKey: Data]
    private var entries: [UInt64] = []
    /// The times during which the thief has kept each account or device suspended.
    private var suspended: [OversightSubject: [Range<UInt64>]] = [:]

    init(seed: UInt64) throws {
        ledger = try .consortium()
        dice = SmallRandom(seed: seed)
        thief = Consortium.members[Int(seed % 4)]
        sale = try ledger.sell(to: Consortium.buyer)
        page = try ledger.perform(SampleNetwork.commit(.page, to: []), by: Consortium.developer)
        settings = ledger.leaves.filter { Self.lasting.contains($0.key.kind) }
        ledger.isAudited = false
    }

    private var honest: [Party] { Consortium.members.filter { $0.account != thief.account } }

    mutating func step() throws {
        let action = try attempt()
        if try ledger.refusal(action, as: thief.account, by: thief.keys) == nil {
            entries.append(UInt64(ledger.history.count - 1))
        }
        try pass(dice.below(3) == 0 ? dice.below(12 * secondsPerDay) : 1)
        #expect(
            ledger.leaves.filter { Self.lasting.contains($0.key.kind) } == settings, "\(action)")
        #expect(try ledger.status(of: 7) == .pending)
        for member in honest {
            let account = try #require(try ledger.state.account(AccountID(member.account)))
            #expect(account.status == .active && account.keys == [publicKey(member.keys[0])])
        }
    }

    private mutating func attempt() throws -> Action {
        let account = 1 + dice.below(7)
        let entry = entries.isEmpty ? 0 : entries[Int(dice.below(UInt64(entries.count)))]
        var listing = ProtoSetAttestor()
        listing.account = 7
        listing.banned = dice.below(2) == 0
        var policy = ProtoSetRoutePolicy()
        policy.policy = .initial
        policy.units = [ProtoUnitShare()]
        policy.units[0].account = thief.account
        policy.units[0].micro = 1_000_000
        let actions: [Action] = [
            try ledger.parameters { $0.dayFactorPpm = 10_000_000 },
            try ledger.parameters { $0.sharedControl = 0 }, .setAttestor(listing),
            .setRoutePolicy(policy), Consortium.suspend(account), Consortium.suspend(5),
            Consortium.activate(account), SampleNetwork.suspend(device: 1, .falseData),
            SampleNetwork.suspend(device: 1, .unspecified), SampleNetwork.settle(sale, .deliver),
            SampleNetwork.settle(sale, .cancel), SampleNetwork.withdraw(.page, page),
            Consortium.successor("thief"), Consortium.removal(of: "seat \(1 + dice.below(4))"),
            SampleNetwork.approve(entry), SampleNetwork.approve(entry),
            SampleNetwork.withdraw(entry),
        ]
        return actions[Int(dice.below(UInt64(actions.count)))]
    }

    /// Blocks come when the state asks for one, as they do on a node.
    private mutating func pass(_ seconds: UInt64) throws {
        let end = ledger.now.rawValue + seconds
        repeat {
            let start = ledger.now.rawValue
            let next = max(start, min(end, try ledger.state.blockDue()?.rawValue ?? end))
            // A1 is the sponsor of the device's owner.
            let devices: [OversightSubject] = thief.account == 1 ? [] : [.device(DeviceID(1))]
            for subject in devices + [.account(AccountID(5)), .account(AccountID(6))]
            where try ledger.state.suspension(of: subject) != nil {
                suspended[subject, default: []].append(start..<next)
                let window = (next - 37 * secondsPerDay)..<next
                let total = suspended[subject, default: []].map { $0.clamped(to: window).count }
                #expect(total.reduce(0, +) <= Consortium.week, "\(subject)")
            }
            try ledger.wait(next - start)
        } while ledger.now.rawValue < end
    }

    /// The others suspend the thief, replace the initiative, change a ceiling and remove its seat.
    mutating func recover() throws {
        try decide(Consortium.suspend(thief.account))
        try ledger.expect(.accountNotActive, Consortium.suspend(6), by: thief)
        if thief.account == 1 {
            try decide(Consortium.successor("vault"))
            try ledger.perform(
                Consortium.takeOver(with: "heir"), by: Party(account: 1, keys: ["vault", "heir"]))
        }
        try decide(ledger.parameters { $0.dayFactorPpm = 1_400_000 })
        #expect(try ledger.state.parameters(at: ledger.now)?.dayFactorPpm == 1_400_000)
        let removal = try propose(Consortium.removal(of: "seat \(thief.account)"))
        for member in honest { try ledger.perform(SampleNetwork.approve(removal), by: member) }
        try ledger.wait(Consortium.week)
        for _ in 0..<3 { try ledger.seal() }
        #expect(try ledger.state.authorities()?.members.map(\.account) == honest.map(\.account))
        #expect(try [5, 6].allSatisfy { try ledger.status(of: $0) == .active })
    }

    /// The thief may have proposed the same.
    private mutating func propose(_ action: Action) throws -> UInt64 {
        guard let refusal = try ledger.refusal(action, as: honest[0].account, by: honest[0].keys)
        else { return UInt64(ledger.history.count - 1) }
        #expect(refusal.code == .alreadySo)
        return try #require(refusal.limit)
    }

    private mutating func decide(_ action: Action) throws {
        let number = try propose(action)
        try ledger.wait(
            try max(ledger.proposal(number).opens, ledger.now.rawValue) - ledger.now.rawValue)
        for member in honest.dropFirst() {
            try ledger.perform(SampleNetwork.approve(number), by: member)
        }
        #expect(try ledger.proposal(number).status == .carriedOut)
    }
}
