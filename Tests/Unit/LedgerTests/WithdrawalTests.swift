import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L13 and L30.
struct WithdrawalTests {
    private let series = SeriesID(project: PoolID(101), vintage: 2021)

    private func network() throws -> LedgerHarness {
        try Inhabited.network(parameters: GenesisDocument.newParameters)
    }

    private func withdraw(_ entry: AppliedTransaction, _ rows: UInt32...) -> Action {
        .withdrawReads(
            .with {
                $0.entry = entry.index.rawValue
                $0.rows = rows
            })
    }

    private func rows(_ entry: AppliedTransaction) -> [ReadRow] {
        entry.windows.map { SampleNetwork.row($0) }
    }

    /// Serials and statuses of all lots.
    private func lots(_ ledger: LedgerHarness) -> [String] {
        ledger.leaves.filter { $0.key.kind == .lot }.sorted { $0.key < $1.key }.compactMap {
            guard let lot = try? ProtoLotValue(serializedBytes: $0.value) else { return nil }
            return "\($0.key.word2)...\(lot.last) \(lot.status)"
        }
    }

    @Test("614 kWh that were 614 Wh are taken back, and the right ones take their place")
    func wrongUnit() throws {
        var ledger = try network()
        let wrong = try ledger.submit([
            SampleNetwork.history(1, "2021-12-17", "2021-12-18", 614_000)
        ])
        try ledger.seal()
        #expect(lots(ledger) == ["1...614 active"])
        let taken = try ledger.apply(
            withdraw(wrong), as: 3, by: "developer", reads: rows(wrong))
        try ledger.seal()
        #expect(lots(ledger) == ["1...614 retired"])
        let event = try #require(taken.receipt.events.first?.readsWithdrawn)
        #expect(event.wattHours == 614_000 && event.lostWattHours == 0 && event.filled.isEmpty)
        let retirement = try #require(
            try ledger.state.message(ProtoRetirementValue.self, for: .retirement(taken.index)))
        #expect(retirement.reason == .correction)
        // The day is free again, and nothing is left of it but what is right.
        try ledger.submit([
            SampleNetwork.history(1, "2021-12-17", "2021-12-18", 614),
            SampleNetwork.history(1, "2021-12-18", "2021-12-19", 386),
        ])
        try ledger.seal()
        #expect(lots(ledger) == ["1...614 retired", "615...615 active"])
    }

    @Test("Other reads' energy in the same D-RECs is lost, and an open one is completed")
    func shared() throws {
        var ledger = try network()
        let entry = try ledger.submit([
            SampleNetwork.history(1, "2021-12-17", "2021-12-18", 2_400),
            SampleNetwork.history(1, "2021-12-18", "2021-12-19", 1_900),
            SampleNetwork.history(1, "2021-12-19", "2021-12-20", 200),
        ])
        try ledger.seal()
        // The second row has 2 400 to 4 300 of 4 500 Wh: D-RECs 3, 4 and the open 5.
        let taken = try ledger.apply(
            withdraw(entry, 1), as: 3, by: "developer", reads: rows(entry))
        try ledger.seal()
        #expect(lots(ledger) == ["1...2 active", "3...5 retired"])
        let event = try #require(taken.receipt.events.first?.readsWithdrawn)
        #expect(event.wattHours == 1_900 && event.lostWattHours == 600)
        #expect(event.filled.map(\.length) == [500] && event.filled.map(\.last) == [5])
    }

    @Test("A counter goes on from where the withdrawn reads began")
    func counters() throws {
        var ledger = try network()
        func counter(_ at: String, _ value: UInt64) -> ReadRow {
            ReadRow(
                device: DeviceID(1), start: Timestamp(0), end: time(at), energy: WattHours(value),
                kind: .aggregate)
        }
        try ledger.submit([counter("2023-06-01", 10_000)])
        let wrong = try ledger.submit([
            counter("2023-06-02", 12_000), counter("2023-06-03", 99_000),
        ])
        try ledger.seal()
        try ledger.apply(withdraw(wrong), as: 3, by: "developer", reads: rows(wrong))
        let right = try ledger.submit([
            counter("2023-06-02", 12_000), counter("2023-06-03", 14_500),
        ])
        #expect(right.windows.map(\.energy.rawValue) == [2_000, 2_500])
        try ledger.seal()
    }

    @Test("What somebody else has, what is spent and what was withdrawn stays")
    func refused() throws {
        var ledger = try network()
        let entry = try ledger.submit([
            SampleNetwork.history(1, "2021-12-17", "2021-12-18", 5_000),
            SampleNetwork.history(1, "2021-12-18", "2021-12-19", 5_000),
        ])
        try ledger.apply(
            SampleNetwork.trade([SampleNetwork.range(2, 2)], to: 5), as: 3, by: "developer")
        try ledger.seal()
        let all = rows(entry)
        func code(
            _ action: Action, as account: UInt64 = 3, by name: String = "developer",
            _ reads: [ReadRow]
        ) throws -> RefusalCode? {
            try ledger.refusal(action, as: account, by: [name], reads: reads)?.code
        }
        #expect(try code(withdraw(entry), all) == .notOwner)
        #expect(try code(withdraw(entry, 0), all) == .notOwner)
        #expect(try code(withdraw(entry, 1), Array(all.reversed())) == .readsNotBound)
        #expect(try code(withdraw(entry, 1), as: 6, by: "client", all) == .submissionUnknown)
        #expect(try code(withdraw(entry, 1, 1), all) == .rowsInvalid)
        #expect(try code(withdraw(entry, 2), all) == .rowsInvalid)
        #expect(try code(withdraw(entry, 1), all) == nil)
        #expect(try code(withdraw(entry, 1), all) == .rowsInvalid)
        try ledger.seal()
    }

    @Test("Before its rules are in force nothing can be withdrawn, and no leaf says that it could")
    func notInForce() throws {
        var ledger = try Inhabited.network()
        let entry = try ledger.submit([SampleNetwork.history(1, "2021-12-17", "2021-12-18", 5_000)])
        #expect(!ledger.leaves.keys.contains { $0.kind == .intake })
        let refusal = try ledger.refusal(
            withdraw(entry), as: 3, by: ["developer"], reads: rows(entry))
        #expect(refusal?.code == .rulesNotInForce && refusal?.limit == 1)
    }

    @Test("Rules are switched on once, for good, and only those that this program knows")
    func switching() throws {
        var ledger = try Inhabited.network()
        func set(_ rules: UInt64, at day: String) throws -> RefusalCode? {
            try ledger.refusal(
                .setParameters(
                    .with {
                        $0.effective = time(day).rawValue
                        $0.parameters = GenesisDocument.localParameters
                        $0.parameters.rules = rules
                    }), as: 1, by: ["initiative"])?.code
        }
        let unknown = ParameterBounds.rules.upperBound + 1
        #expect(try set(unknown, at: "2024-01-01") == .parametersInvalid)
        #expect(try set(1, at: "2024-02-01") == nil)
        #expect(try set(0, at: "2024-03-01") == .parametersInvalid)
        #expect(try set(0, at: "2024-01-01") == nil)
        #expect(try set(1, at: "2024-01-15") == nil)
        try ledger.seal(at: time("2024-01-20"))
        let entry = try ledger.submit([SampleNetwork.history(1, "2021-12-17", "2021-12-18", 5_000)])
        try ledger.apply(withdraw(entry), as: 3, by: "developer", reads: rows(entry))
        try ledger.seal()
    }
}
