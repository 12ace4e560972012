import Foundation
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("Totals of accounts and fleets")
struct AccountTotalsTests {
    typealias Sample = SampleNetwork
    typealias Action = SampleNetworks.Action

    private let directory: Directory
    private var network = Sample { $0.rules = 7 }
    private var chain: StoredChain
    private let now = time("2023-06-15T12:00:00Z")
    private let developer = TotalsQuery(AccountID(Sample.developer))

    init() throws {
        directory = try Directory()
        chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try apply(network.settling())
    }

    private mutating func apply(_ transactions: [Data]) throws {
        let block = try chain.make(transactions)
        try #require(block?.transactions.count == transactions.count)
    }

    private mutating func act(_ action: Action, reads: [ReadRow] = []) throws {
        try apply([network.signed(action, as: Sample.developer, by: "developer", reads: reads)])
    }

    private func totals(_ query: TotalsQuery? = nil) throws -> AccountTotals {
        try chain.store.readNow { try $0.totals(query ?? developer, at: now) }
    }

    private func fleet(_ change: (inout FleetQuery) -> Void) throws -> FleetPage {
        var query = FleetQuery(developer)
        change(&query)
        return try chain.store.readNow { try $0.fleet(query, at: now) }
    }

    @Test("Totals are exact one item beyond the largest pages of devices and lots")
    mutating func beyondPages() throws {
        let count = UInt64(FleetQuery.counts.upperBound + 1)
        for first in stride(from: 3, through: count, by: 500) {
            try act(Sample.devices(named: (first...min(count, first + 499)).map { "d\($0)" }))
        }
        let rows = (1...count).map { Sample.history($0, "2023-06-01", 1_000) }
        try apply(rows.prefix(200).map { network.reads([$0]) })
        try apply([network.reads(Array(rows.dropFirst(200)))])
        let last = try fleet { $0.offset = FleetQuery.counts.upperBound }
        #expect(last.total == count && last.items.map(\.device.id) == [DeviceID(count)])
        // Reading the totals must not visit any device or lot.
        try tamper(
            directory.file(),
            """
            DELETE FROM device_summary; DELETE FROM account_device; DELETE FROM reading_run;
            DELETE FROM state WHERE substr(key, 1, 1) IN (x'05', x'08', x'0f')
            """)
        let totals = try totals()
        #expect(totals.devices.counts == [.reporting: count])
        #expect(totals.held(.available) == count)
        #expect(totals.issuedWattHours == count * 1_000)
        #expect(totals.generatedWattHours == count * 1_000)
    }

    @Test("A device is silent after 40 complete days, and again when its reading is withdrawn")
    mutating func silence() throws {
        #expect(try totals().devices == DeviceCounts([.withoutReadings: 2]))
        let rows = [
            Sample.history(1, "2023-05-05", "2023-05-06", 2_000),
            Sample.history(2, "2023-04-01", 3_000), Sample.history(2, "2023-05-06", 4_000),
        ]
        try apply([network.reads(rows)])
        let both = DeviceCounts([.silent: 1, .reporting: 1], lastReadingDay: time("2023-05-06"))
        #expect(try totals().devices == both)
        #expect(try fleet { $0.activity = .silent }.items.map(\.device.id) == [DeviceID(1)])
        #expect(try fleet { $0.activity = .reporting }.items.map(\.device.id) == [DeviceID(2)])
        try act(.withdrawReads(.with { ($0.entry, $0.rows) = (3, [2]) }), reads: rows)
        let after = try totals()
        #expect(after.devices == DeviceCounts([.silent: 2], lastReadingDay: time("2023-05-05")))
        let held: [HoldingState: UInt64] = [.available: 5, .withdrawn: 4]
        #expect(after.vintages == [VintageTotals(2023, issuedWattHours: 5_000, held: held)])
        let ends = try fleet { $0.order = .lastReading }.items.map(\.lastReading)
        #expect(ends == [time("2023-04-01T15:00:00Z"), time("2023-05-06")])
    }

    @Test("The year is the latest with readings, and a reading over New Year counts in both")
    mutating func newYear() throws {
        try apply([network.reads([Sample.history(1, "2021-12-29", "2022-01-02", 8_000)])])
        let new = try totals()
        let old = try totals(TotalsQuery(developer.account, year: 2021))
        #expect(new.year == 2022)
        #expect(new.months.map(\.wattHours) == [2_000] && old.months.map(\.wattHours) == [6_000])
        #expect(new.vintages.map(\.issuedWattHours) == [6_000, 2_000])
    }

    @Test("Each day with readings is expected by the capacity of that day")
    mutating func expectation() throws {
        try apply([network.reads([Sample.history(1, "2021-03-01", "2021-03-04", 9_000)])])
        try act(
            .updateDevice(
                .with {
                    ($0.device, $0.effective) = (1, time("2021-03-10").rawValue)
                    $0.details = Sample.details { $0.capacityWatts = 50_000 }
                }))
        let rows = [8..<9, 12..<13].map { Sample.history(1, "2021-03-20", 500, hours: $0) }
        try apply([network.reads(rows)])
        let parameters = network.genesis.parameters
        let daily = Double(parameters.defaultYieldKwhPerKwp) / 365
        let aged = 1 - Double(parameters.degradationPpb) / 1e9
        // 1.067 is March at 25 degrees south.
        let expected = 350_000 * daily * 1.067 * aged
        #expect(abs(Double(try totals().expectedWattHours) - expected) < 2)
    }

    @Test("A sold device's energy stays with the seller, and a delegate sees both accounts")
    mutating func saleAndClients() throws {
        func delegation(_ roles: KeyRoles) -> Action {
            .changeDelegation(.with { ($0.delegate, $0.roles) = (4, roles.rawValue) })
        }
        var successor = Sample.device("bought")
        successor.succeeds = 1
        let sale = ProtoCloseDevice.with {
            ($0.device, $0.buyer, $0.effective) = (1, 4, time("2023-06-05").rawValue)
        }
        try apply([
            network.signed(Sample.registration("new", .aggregator), as: 1, by: "initiative", "new"),
            network.reads([Sample.history(1, "2023-06-01", 3_000)]),
            network.signed(.closeDevice(sale), as: Sample.developer, by: "developer"),
            network.signed(Sample.devices([successor]), as: 4, by: "new"),
            network.signed(
                .submitReads(.init()), as: 4, by: "new",
                reads: [Sample.history(3, "2023-06-10", 5_000)]),
        ])
        #expect(try totals().devices.counts == [.closed: 1, .withoutReadings: 1])
        #expect(try totals().issuedWattHours == 3_000)
        let together = TotalsQuery(AccountID(4), withClients: true)
        try act(delegation(.metering))
        #expect(try totals(together).issuedWattHours == 8_000)
        #expect(try totals(TotalsQuery(AccountID(4))).issuedWattHours == 5_000)
        let sorted = try fleet { ($0.scope, $0.order, $0.isDescending) = (together, .energy, true) }
        #expect(sorted.items.map(\.device.id.rawValue) == [3, 1, 2])
        try act(delegation([]))
        #expect(try totals(together).issuedWattHours == 5_000)
    }

    @Test("Clients continue on the next page")
    func clientPages() throws {
        let query = TotalsQuery(.initiative)
        let pages = try [nil, AccountID(2)].map { last in
            try chain.store.readNow { try $0.clients(query, after: last, limit: 1, at: now) }
        }
        #expect(pages.map(\.next) == [AccountID(2), nil])
        #expect(pages.flatMap(\.items).map(\.totals.devices.active) == [2, 0])
    }
}
