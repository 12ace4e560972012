import GRDB
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import Testing
import Wire

@Suite("Accounts' totals on a chain with every kind of transaction")
struct RecordedTotalsTests {
    private let directory: Directory
    private let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }
    private let store: ChainStore
    private let now = time("2023-06-16")
    private var copy: String { directory.path + "/copy.sqlite" }

    init() throws {
        directory = try Directory()
        store = try ChainStore(
            path: directory.chain, genesis: sample.genesis, creating: true, durable: false)
    }

    private func all<Item: Listed>(_ type: Item.Type) throws -> [Item] {
        try store.readNow { try $0.list(ListQuery<Item>([:]), limit: 1_000, at: now).items }
    }

    private func totals(_ account: UInt64, in other: ChainStore? = nil) throws -> AccountTotals {
        try (other ?? store).readNow {
            try $0.totals(TotalsQuery(AccountID(account), year: 2021), at: now)
        }
    }

    private func state(_ part: Standing.Part, of lot: LotRecord) -> HoldingState {
        switch (part.verdict, lot.status) {
        case (.withdrawn, _): .withdrawn
        case (_, .retired): .retired
        case (.frozen, let status): status == .redeemed ? .redeemedFrozen : .frozen
        case (.doubted, let status): status == .redeemed ? .redeemedDoubted : .doubted
        case (_, .redeemed): .redeemed
        case (_, .registryLocked): .atRegistry
        case (_, .listed): .offered
        default: .available
        }
    }

    @Test("After every block they equal the sums of lots, series and devices' months")
    func sums() throws {
        var seen: Set<HoldingState> = []
        _ = try RecordedHistory(sample, in: store) {
            for account in UInt64(1)...4 {
                var held: [UInt32: [HoldingState: UInt64]] = [:]
                for lot in try all(LotRecord.self) where lot.owner.rawValue == account {
                    for part in lot.standing.parts {
                        let state = state(part, of: lot)
                        held[lot.range.series.vintage, default: [:]][state, default: 0] +=
                            part.range.count
                        seen.insert(state)
                    }
                }
                let vintages = try totals(account).vintages.filter { !$0.held.isEmpty }
                #expect(Dictionary(vintages.map { ($0.vintage, $0.held) }) { $1 } == held)
            }
            // A2 owns all devices, so it is also the producer of the buyer's reserved energy.
            let series = try all(PoolRecord.self).flatMap(\.series)
            let certified = series.map(\.energy.certifiedWattHours).reduce(0, +)
            #expect(try totals(2).vintages.map(\.issuedWattHours).reduce(0, +) == certified)
            #expect(try totals(3).issuedWattHours == 0)
            let months = try all(DeviceRecord.self).flatMap { device in
                try store.readNow { try $0.months(of: device.id, limit: 100, at: now) }
            }
            let generated = months.filter { $0.month.year == 2021 }.flatMap(\.days).reduce(0, +)
            #expect(try totals(2).generatedWattHours == generated)
        }
        #expect(seen.isSuperset(of: [.offered, .atRegistry, .frozen, .redeemed, .withdrawn]))
    }

    @Test("Open work appears and disappears with the entries that cause it")
    func work() throws {
        let expected: [(account: UInt64, work: OpenWork, counts: [UInt64])] = [
            (1, .pendingAccounts, [0, 1, 0]), (1, .reviewsToDecide, [0, 1, 0]),
            (2, .heldReviews, [0, 1, 0]), (2, .rejectedReviews, [0]),
            (2, .reservationsToAnswer, [0, 1, 0, 1]), (2, .openVerifications, [0, 1, 0]),
            (2, .attestedVerifications, [0, 1, 0]), (2, .frozenVerifications, [0, 1]),
            (6, .verificationsToAttest, [0, 1, 0, 1]), (6, .attestationsGiven, [0, 1, 0]),
            (7, .verificationsToAttest, [0, 1, 0]), (8, .registryRequests, [0, 1, 0]),
        ]
        var seen = expected.map { _ in [UInt64]() }
        _ = try RecordedHistory(sample, in: store) {
            for (index, item) in expected.enumerated() {
                let count = try totals(item.account).work[item.work] ?? 0
                if seen[index].last != count { seen[index].append(count) }
            }
        }
        #expect(seen == expected.map(\.counts))
    }

    @Test("A node that starts from a snapshot reports the same")
    func snapshot() throws {
        var history = try RecordedHistory(sample, in: store)
        // A snapshot has no placements, so it cannot tell which D-RECs a suspended device made.
        try history.apply(
            SampleNetwork.suspend(device: 3, .keyCompromised), as: RecordedHistory.initiative,
            by: "initiative")
        let snapshot = directory.path + "/snapshot"
        _ = try store.readNow {
            try $0.writeSnapshot(of: sample.network, to: SnapshotFileWriter(path: snapshot))
        }
        try ChainStore.found(at: copy, genesis: sample.genesis, from: SnapshotFile(path: snapshot))
        let different = try store.differences(from: copy)
        #expect(!different.contains("account_sum") && !different.contains("device_summary"))
        let restored = try ChainStore(path: copy, genesis: sample.genesis, creating: false)
        for account in UInt64(1)...8 {
            #expect(try totals(account, in: restored) == totals(account))
        }
        try restored.close()
    }

    @Test("An older file gets the same rows when it is opened")
    func migration() throws {
        _ = try RecordedHistory(sample, in: store)
        try store.copy(to: copy)
        try DatabaseQueue(path: copy).write {
            try $0.execute(
                sql: """
                    DROP TABLE account_sum; DROP TABLE device_summary;
                    DELETE FROM grdb_migrations WHERE identifier = 'totals by account'
                    """)
        }
        try ChainStore(path: copy, genesis: sample.genesis, creating: false).close()
        #expect(try store.differences(from: copy).isEmpty)
    }
}
