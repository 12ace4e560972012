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
