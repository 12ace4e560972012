import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L44, for the client's account.
struct TakeoverKeyTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let propose = Sample.replaceTakeoverKey(of: 6, with: "sheet")
    private let cancel = Sample.replaceTakeoverKey(of: 6, with: nil)
    private let allow = Sample.replaceTakeoverKey(of: 6, with: nil, allowsRecovery: true)
    private let takeOver = Action.takeOver(.with { $0.keys = [Sample.grant("heir")] })
    private let oldSheet = Party(account: 6, keys: ["client takeover", "heir"])
    private let newSheet = Party(account: 6, keys: ["sheet", "heir"])

    init() throws { ledger = try .withParties() }

    @Test(
        "The new key replaces the old one after 14 days",
        arguments: [Party.client, .aggregator, .initiative])
    mutating func delay(proposer: Party) throws {
        try ledger.perform(allow, by: .client)
        try ledger.expect(.notAuthorised, propose, by: proposer.only(.devices))
        try ledger.perform(propose, by: proposer.only(.admin))
        try ledger.advance(14 * secondsPerDay - 1)
        let next = Sample.replaceTakeoverKey(of: 6, with: "next")
        for party in [Party.client, .initiative] {
            try ledger.expect(.recoveryRefused, next, by: party)
        }
        try ledger.expect(.takeoverKeyMissing, takeOver, by: newSheet)
        try ledger.expect(nil, takeOver, by: oldSheet)
        try ledger.advance(1)
        try ledger.expect(nil, takeOver, by: newSheet)
        try ledger.expect(.takeoverKeyMissing, takeOver, by: oldSheet)
        // A later proposal and its cancellation do not bring the old key back.
        for action in [next, cancel] { try ledger.perform(action, by: .client) }
        try ledger.expect(.takeoverKeyMissing, takeOver, by: oldSheet)
        try ledger.perform(takeOver, by: newSheet)
        try ledger.expect(.takeoverKeyMissing, takeOver, by: newSheet)
    }

    @Test("Only the sponsor and the initiative propose for another account, if it allows that")
    mutating func proposers() throws {
        for party in [Party.aggregator, .initiative] {
            for action in [propose, allow, cancel] {
                try ledger.expect(.recoveryRefused, action, by: party)
            }
        }
        try ledger.delegate(.all, of: .client, to: .aggregator)
        try ledger.expect(.notAuthorised, propose, by: .aggregator.acting(for: .client))
        try ledger.expect(.alreadySo, cancel, by: .client)
        for name in ["client takeover", "buyer"] {
            try ledger.expect(.keyInUse, Sample.replaceTakeoverKey(of: 6, with: name), by: .client)
        }
        let short = ProtoReplaceTakeoverKey.with { ($0.account, $0.key) = (6, Data([1])) }
        try ledger.expect(.keyInvalid, .replaceTakeoverKey(short), by: .client)
        try ledger.perform(allow, by: .client)
        try ledger.expect(.recoveryRefused, propose, by: .auditor)
        try ledger.perform(propose, by: .aggregator)
        try ledger.expect(.recoveryRefused, cancel, by: .initiative)
        try ledger.perform(cancel, by: .aggregator)
        try ledger.expect(nil, propose, by: .aggregator)
        try ledger.perform(cancel, by: .client)
        try ledger.expect(.recoveryRefused, propose, by: .aggregator)
    }

    @Test("Only developers, buyers and on-site generators can allow recovery")
    mutating func kinds() throws {
        for kind in ProtoAccountKind.allCases where kind != .unspecified && kind != .initiative {
            try ledger.expect(
                [.developer, .buyer, .onSiteGenerator].contains(kind) ? nil : .recoveryRefused,
                Sample.registration("new", kind) { $0.allowsRecovery = true },
                by: Party(account: 1, keys: ["initiative", "new"]))
        }
        try ledger.expect(
            .recoveryRefused, Sample.replaceTakeoverKey(of: 7, with: nil, allowsRecovery: true),
            by: .auditor)
        try ledger.expect(nil, Sample.replaceTakeoverKey(of: 7, with: "sheet"), by: .auditor)
        try ledger.apply(
            Sample.registration("new", .buyer) { $0.allowsRecovery = true }, as: 4,
            by: "aggregator", "new")
        try ledger.expect(nil, Sample.replaceTakeoverKey(of: 11, with: "sheet"), by: .aggregator)
    }

    @Test("A veto in the last second stops other accounts for 30 days", arguments: [false, true])
    mutating func veto(isSuspended: Bool) throws {
        try ledger.perform(allow, by: .client)
        try ledger.perform(propose, by: .aggregator)
        if isSuspended { try ledger.suspend(6) }
        try ledger.advance(14 * secondsPerDay - 1)
        try ledger.perform(allow, by: .client)
        try ledger.advance(30 * secondsPerDay - 1)
        try ledger.expect(.takeoverKeyMissing, takeOver, by: newSheet)
        try ledger.expect(.recoveryRefused, propose, by: .aggregator)
        try ledger.expect(.recoveryRefused, propose, by: .initiative)
        try ledger.expect(isSuspended ? .accountNotActive : nil, propose, by: .client)
        try ledger.advance(1)
        try ledger.expect(nil, propose, by: .aggregator)
    }

    @Test("A takeover of a suspended account cancels a thief's change, and leaves it suspended")
    mutating func takeover() throws {
        try ledger.perform(propose, by: .client)
        try ledger.suspend(6)
        try ledger.expect(.accountNotActive, allow, by: .client)
        try ledger.perform(takeOver, by: oldSheet)
        let value = try ledger.state.message(ProtoRecoveryValue.self, for: .recovery(AccountID(6)))
        let expected = ProtoRecoveryValue.with { $0.takenOver = ledger.now.rawValue }
        #expect(value == expected)
        #expect(try ledger.state.account(AccountID(6))?.status == .suspended)
        try ledger.advance(14 * secondsPerDay)
        try ledger.expect(.takeoverKeyMissing, takeOver, by: newSheet)
    }
}
