import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// One member or one reviewer signs whatever the ledger takes, against an honest producer and the
/// other members. The reviewer also runs a shell behind an intermediary.
struct LoneAdversaryStory {
    enum Fault {
        case restrictedTooLong, shellApproved, membersBlocked
    }

    private static let member = Consortium.members[1]
    private static let shell = Party(account: 9, keys: ["shell"])

    private var ledger: LedgerHarness
    private var draw: ActionDraw
    private var adversary = member
    private(set) var restrictedTimes: [UInt64] = []
    private(set) var faults: Set<Fault> = []

    /// A4 is suspended, so the honest members need its vote.
    init(rules: UInt64) throws {
        draw = try ActionDraw()
        ledger = try .consortium(rules: rules)
        ledger.isAudited = false
        try ledger.decide(Consortium.activate(7))
        try ledger.vote(ledger.perform(Consortium.suspend(4), by: Self.member), by: 1, 3)
        try ledger.submit([SampleNetwork.history(1, "2021-03-01", 5_000)], as: 5)
        try ledger.apply(
            SampleNetwork.registration("broker", .intermediary), as: 7, by: "auditor", "broker")
        try ledger.apply(
            SampleNetwork.registration("shell", .developer), as: 8, by: "broker", "shell")
        try ledger.perform(SampleNetwork.devices(named: ["ghost"]), by: Self.shell)
        let papers = try ledger.perform(SampleNetwork.commit(.evidence, to: [7]), by: Self.shell)
        let document = try ledger.perform(
            SampleNetwork.commit(.case, to: [5]), by: Consortium.auditor)
        try ledger.seal()

        var opening = ProtoTransactionBody()
        opening.action = SampleNetwork.openRecall(
            [SampleNetwork.range(1, 2)], of: 5, case: document)
        let commitment = try #require(try ledger.state.document(LogIndex(papers))).commitment
        draw.known = [
            "account": ["0", "1", "3", "4", "5", "5"], "device": ["1"], "document": ["\(papers)"],
            "RecallTerms": [try opening.recall.terms.jsonString()], "RecallStep": ["1", "1", "2"],
            "DeviceRange": [#"{"first":2,"last":2}"#],
            "bytes": ["\"\(commitment.base64EncodedString())\""],
            "Range": [try SampleNetwork.range(1, 2).jsonString()],
        ]
    }

    mutating func play(seed: UInt64) throws {
        draw.dice = SmallRandom(seed: seed)
        adversary = draw.pick([Self.member, Consortium.auditor])
        for _ in 0..<8 {
            try resist()
            try ledger.wait(1 + draw.dice.below(Consortium.week))
        }
        for action in [Consortium.activate(4), Consortium.removal(of: "seat 2")] {
            // The adversary can propose the same and withdraw it, but only once.
            guard try decide(action) || decide(action) else {
                faults.insert(.membersBlocked)
                return
            }
        }
        #expect(try ledger.status(of: 4) == .active, "seed \(seed)")
    }

    /// Whether the ledger has taken the votes of all three honest members.
    private mutating func decide(_ action: Action) throws -> Bool {
        let wasSuspended = try ledger.status(of: 4) != .active
        // The proposer of a change of seats votes separately.
        var voters = wasSuspended ? [3, 4] : [3, 4, 1]
        let number: UInt64
        do {
            number = try ledger.perform(action, by: Consortium.members[0])
        } catch let refusal as Refusal {
            guard refusal.code == .alreadySo, let open = refusal.limit else { return false }
            number = open
            voters.append(1)
        }
        draw.known["proposal"] = ["\(number)"]
        try resist()
        if wasSuspended { try ledger.wait(Consortium.week) }
        for voter in voters {
            guard (try? ledger.vote(number, by: voter)) != nil else { return false }
            let isDecided =
                try wasSuspended
                ? ledger.status(of: 4) == .active
                : ledger.state.openAuthorityChanges().contains { $0.value.status == .approved }
            if isDecided { return true }
            try resist()
        }
        return false
    }

    private mutating func resist() throws {
        let usual: [ActionName] = [.suspendAccount, .suspendDevice, .recall, .reviewDocument]
        for _ in 0..<8 {
            let names = draw.pick([usual, ActionName.allCases])
            let action = try draw.action(draw.pick(names))
            let bytes = ledger.signed(
                ledger.body(action, as: adversary.account), by: adversary.keys, reads: [])
            do {
                _ = try ledger.apply(bytes: bytes)
            } catch is Refusal {
                continue
            }
        }
        if try ledger.state.validReview(of: .device(DeviceID(2))) != nil {
            faults.insert(.shellApproved)
        }
        try noteRestriction()
    }

    /// A week of restriction is followed by 30 days without any.
    private mutating func noteRestriction() throws {
        var trial = ledger
        let sale = SampleNetwork.trade([SampleNetwork.range(5, 5)], to: 6)
        let sells = (try? trial.perform(sale, by: Consortium.developer)) != nil
        guard try !sells || ledger.state.hasSuspendedDevices() else { return }
        let now = ledger.now.rawValue
        if restrictedTimes.contains(where: {
            (Consortium.week..<30 * secondsPerDay).contains(now - $0)
        }) {
            faults.insert(.restrictedTooLong)
        }
        restrictedTimes.append(now)
    }
}
