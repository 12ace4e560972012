import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L43.
struct ConsentTests {
    typealias Sample = SampleNetwork

    private static let grants = [Sample.grant("one"), Sample.grant("two", .trading)]
    private static let actions: [Action] = [
        Sample.registration("new", .buyer) { $0.keys = grants },
        .changeKeys(.with { $0.add = grants }),
    ]

    private var ledger: LedgerHarness

    init() throws { ledger = try Inhabited.network(rules: 8) }

    private func consented(
        _ action: Action, by names: [String] = ["one", "two"], network: Digest? = nil,
        for seconds: UInt64 = 30 * secondsPerDay
    ) throws -> Action {
        try action.consented(
            by: names.map { key($0) }, network: network ?? ledger.network, account: AccountID(4),
            notAfter: Timestamp(ledger.now.rawValue + seconds))
    }

    @Test("Each new key consents, for one network and account and until a second", arguments: 0...1)
    mutating func table(index: Int) throws {
        let action = Self.actions[index]
        let table: [(Action, RefusalCode?)] = try [
            (consented(action, for: 31 * secondsPerDay), nil), (action, .newKeyMustSign),
            (consented(action, for: 31 * secondsPerDay + 1), .consentInvalid),
            (consented(action, network: .zero), .consentInvalid),
        ]
        for (action, code) in table { try ledger.expect(code, action, by: .aggregator) }
        for names in [[], ["one"], ["two", "one"], ["one", "one"], ["one", "two", "two"]] {
            try ledger.expect(.consentInvalid, consented(action, by: names), by: .aggregator)
        }
        let valid = try consented(action)
        try ledger.expect(.consentInvalid, valid, by: .initiative)
        try ledger.expect(.notAuthorised, valid, by: Party(account: 4, keys: ["one"]))
        try ledger.advance(30 * secondsPerDay)
        try ledger.expect(nil, valid, by: .aggregator)
        try ledger.advance(1)
        try ledger.expect(.consentInvalid, valid, by: .aggregator)
    }

    @Test("A consent covers the whole action and its expiry")
    func edited() throws {
        let edits: [(index: Int, (inout ProtoTransactionBody) -> Void)] = [
            (0, { $0.registerAccount.legalName = "other" }),
            (0, { $0.registerAccount.takeoverKey = publicKey("sponsor") }),
            (0, { $0.registerAccount.allowsRecovery = true }),
            (0, { $0.registerAccount.delegate = 4 }),
            (0, { $0.registerAccount.consent.notAfter += 1 }),
            (0, { $0.registerAccount.consent.signatures[1] = Data([1]) }),
            (1, { $0.changeKeys.add[1].roles = KeyRoles.all.rawValue }),
            (1, { $0.changeKeys.remove = [publicKey("aggregator")] }),
        ]
        for (index, edit) in edits {
            var body = try ledger.body(consented(Self.actions[index]), as: 4)
            edit(&body)
            try ledger.expect(.consentInvalid, try #require(body.action), by: .aggregator)
        }
    }

    @Test("A consent counts as signatures, and cannot bring removed keys back")
    mutating func once() throws {
        let action = try consented(Self.actions[1])
        try ledger.perform(action, by: .aggregator)
        #expect(ledger.execution.work.signatures == 3)
        try ledger.perform(
            .changeKeys(.with { $0.remove = Self.grants.map(\.publicKey) }),
            by: Party(account: 4, keys: ["one"]))
        try ledger.expect(.keyInUse, action, by: .aggregator)
    }
}
