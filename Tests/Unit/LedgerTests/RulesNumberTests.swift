import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L13.
struct RulesNumberTests {
    /// Numbers of actions, by the rules that brought them. A row that is released never changes:
    /// old blocks would replay otherwise.
    private static let actions: [UInt64: [UInt64]] = [
        0: [
            16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 40, 41, 42, 43, 44, 45, 46, 47, 48, 70, 90, 91,
            92, 93,
        ],
        1: [75],
        2: [49, 50, 94, 95],
        3: [26, 27, 28, 52, 53, 54, 71, 72, 73, 74, 96, 97, 98, 110, 111, 112, 113],
        5: [114],
        6: [115],
        8: [29, 55, 56, 57, 116, 117],
        9: [30, 58, 99, 100],
        10: [31, 59, 60, 61],
        11: [62],
    ]

    @Test("An action is refused until its rules are in force", arguments: ActionName.allCases)
    func notBefore(name: ActionName) throws {
        let found = Self.actions.first { $0.value.contains(name.rawValue) }?.key
        let first = try #require(found, "\(name) is not in the table")
        #expect(name.firstRules == first)
        #expect(try refusal(of: name, rules: first)?.code != .rulesNotInForce)
        guard first > 0 else { return }
        let early = try refusal(of: name, rules: first - 1)
        #expect(early?.code == .rulesNotInForce && early?.limit == first)
    }

    @Test(
        "Older actions gain their new fields and rights with rules 8",
        arguments: [7, 8] as [UInt64])
    func olderActions(rules: UInt64) throws {
        var ledger = try Inhabited.network(rules: rules)
        let asked = try ledger.apply(Reserving.reserve(1...2), as: 5, by: "buyer")
        try ledger.suspend(6)
        let consented = try [
            SampleNetwork.registration("new", .buyer),
            .changeKeys(.with { $0.add = [SampleNetwork.grant("new")] }),
        ].map {
            try $0.consented(
                by: [key("new")], network: ledger.network, account: .initiative,
                notAfter: ledger.now)
        }
        let recoverable = SampleNetwork.registration("new", .buyer) { $0.allowsRecovery = true }
        let suspension = Action.suspendAccount(.with { ($0.account, $0.reason) = (5, .other) })
        let release = Reserving.change(asked) { $0.release = [Reserving.range(1...1)] }
        let takeover = Action.takeOver(.with { $0.keys = [SampleNetwork.grant("new")] })
        let heir = Party(account: 6, keys: ["client takeover", "new"])
        let table: [(Action, Party, RefusalCode)] = [
            (consented[0], .initiative, .rulesNotInForce),
            (consented[1], .initiative, .rulesNotInForce),
            (recoverable, Party(account: 1, keys: ["initiative", "new"]), .rulesNotInForce),
            (suspension, .initiative, .rulesNotInForce),
            (release, .initiative, .reservationForeign),
            (takeover, heir, .accountNotActive),
        ]
        for (action, party, code) in table {
            try ledger.expect(rules < 8 ? code : nil, action, by: party)
        }
        try ledger.perform(.approveAccount(.with { $0.account = 6 }), by: .initiative)
        try ledger.perform(takeover, by: heir)
        try ledger.suspend(5)
        // Older programs must compute the same leaves and receipts.
        #expect(ledger.leaves.keys.count { $0.kind.rawValue > 45 } == (rules < 8 ? 0 : 2))
        let events = ledger.history.flatMap(\.receipt.events)
        #expect(events.count { $0.suspensionChanged.account > 0 } == (rules < 8 ? 0 : 3))
    }

    /// What the rules say to an action without any field.
    private func refusal(of name: ActionName, rules: UInt64) throws -> Refusal? {
        var parameters = GenesisDocument.localParameters
        parameters.rules = rules
        var ledger = try LedgerHarness(parameters: parameters)
        let body = try ProtoTransactionBody(jsonString: "{\"\(name)\":{}}")
        let action = try #require(body.action)
        let refusal = try ledger.refusal(action, as: 1, by: ["initiative"])
        guard refusal?.code == .readsNotExpected else { return refusal }
        let reads = [SampleNetwork.history(1, "2021-03-01", 1_000)]
        return try ledger.refusal(action, as: 1, by: ["initiative"], reads: reads)
    }
}
