import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L40. The developer has 10,962 D-RECs, and a request from the buyer.
struct SaleTests {
    typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let readings: AppliedTransaction
    private var request: UInt64

    init() throws {
        ledger = try .withParties()
        readings = try ledger.submit([
            Sample.history(1, "2021-01-01", "2021-02-01", 6_000_000),
            Sample.history(1, "2021-02-01", "2021-03-01", 4_962_000),
        ])
        request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
    }

    private func open(
        _ ranges: [ProtoRange] = [Sample.range(1, 100)], to buyer: UInt64 = 5,
        within seconds: UInt64 = 7 * secondsPerDay
    ) -> Action {
        Sample.openSale(request, ranges, to: buyer, payBy: ledger.now.rawValue + seconds)
    }

    private func activeAndListed() throws -> [UInt64] {
        let series = try #require(try ledger.state.series(SeriesID(project: .first, vintage: 2021)))
        return [series.active, series.listed]
    }

    @Test("A counter-offer, escrow, payment and delivery of 5,000 kWh move no EDM")
    mutating func example() throws {
        try ledger.seal(at: time("2027-03-01"))
        let first = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        try ledger.perform(Sample.commit(.message, to: [5], thread: first), by: .developer)
        request = try ledger.perform(Sample.commit(.request, to: [3], thread: first), by: .buyer)
        try ledger.perform(Sample.withdraw(.request, first), by: .buyer)
        #expect(try activeAndListed() == [10_962, 0])
        try ledger.seal(at: time("2027-03-02"))
        let ranges = [Sample.range(1, 3_200), Sample.range(4_001, 5_800)]
        let sale = try ledger.perform(open(ranges, within: 30 * secondsPerDay - 1), by: .developer)
        let cancel = Sample.settle(sale, .cancel)
        let unpaid = try ledger.expect(.stepNotAllowed, cancel, by: .developer)
        #expect(unpaid?.limit == time("2027-03-31T23:59:59Z").rawValue)
        try ledger.seal(at: time("2027-03-09"))
        try ledger.perform(Sample.settle(sale, .paid), by: .buyer)
        let paid = try ledger.expect(.stepNotAllowed, cancel, by: .developer)
        #expect(paid?.limit == time("2027-06-07").rawValue)
        #expect(try activeAndListed() == [5_962, 5_000])
        try ledger.seal(at: time("2027-03-12"))
        try ledger.perform(Sample.settle(sale, .deliver), by: .developer)
        #expect(try activeAndListed() == [10_962, 0])
        #expect(try [ledger.balance(3), ledger.balance(5)] == [0, 200 * School.unit])
        try ledger.expect(nil, Sample.redeem(ranges), by: .buyer)
        try ledger.expect(.notOwner, Sample.redeem([Sample.range(3_201, 3_201)]), by: .buyer)
    }

    @Test("A sale takes up to 256 of the seller's active, unattested ranges for 7 to 60 days")
    mutating func opening() throws {
        try ledger.issued(School.month(5, 1_000_000))
        try ledger.perform(Sample.trade([Sample.range(900, 900)], to: 6), by: .developer)
        try ledger.perform(Sample.redeem([Sample.range(901, 901)]), by: .developer)
        let singles = (1...257 as ClosedRange<UInt64>).map { Sample.range(2 * $0, 2 * $0) }
        let table: [(Action, RefusalCode?)] = [
            (open(), nil), (open(within: 60 * secondsPerDay), nil),
            (open(Array(singles.prefix(256))), nil),
            (open(within: 7 * secondsPerDay - 1), .escrowInvalid),
            (open(within: 60 * secondsPerDay + 1), .escrowInvalid),
            (Sample.openSale(request, [singles[0]], to: 5, payBy: 0), .escrowInvalid),
            (Sample.openSale(request, [singles[0]], to: 5, payBy: .max), .escrowInvalid),
            (open([singles[0], School.eacs(1, 1)]), .escrowInvalid),
            (open(singles), .countInvalid), (open([]), .countInvalid),
            (open([singles[0], singles[0]]), .rangesNotAscending),
            (open([Sample.range(899, 900)]), .notOwner), (open([Sample.range(901, 902)]), .spent),
            (open([Sample.range(10_962, 10_963)]), .beyondMinted), (open(to: 6), .documentUnknown),
        ]
        for (action, code) in table {
            try ledger.expect(code, action, by: .developer.only(.trading))
        }
        try ledger.expect(.notAuthorised, open(), by: .developer.only(.admin))
        try ledger.expect(.documentUnknown, open([Sample.range(900, 900)]), by: .client)
    }

    @Test("A request opens one sale, within 30 days and unless it is withdrawn")
    mutating func requests() throws {
        try ledger.advance(30 * secondsPerDay)
        try ledger.expect(nil, open(), by: .developer)
        try ledger.advance(1)
        try ledger.expect(.requestUsed, open(), by: .developer)
        try ledger.perform(Sample.withdraw(.request, request), by: .buyer)
        try ledger.expect(.documentUnknown, open(), by: .developer)
        request = try ledger.perform(Sample.commit(.message, to: [3], thread: request), by: .buyer)
        try ledger.expect(.documentUnknown, open(), by: .developer)
        request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        let sale = try ledger.perform(open(), by: .developer)
        try ledger.expect(.requestUsed, open([Sample.range(101, 200)]), by: .developer)
        try ledger.expect(.requestUsed, Sample.withdraw(.request, request), by: .buyer)
        try ledger.perform(Sample.settle(sale, .cancel), by: .buyer)
        try ledger.expect(.requestUsed, open(), by: .developer)
    }

    @Test("Each party has its steps, to the second", arguments: [false, true], [false, true])
    mutating func steps(isPaid: Bool, isOverdue: Bool) throws {
        let sale = try ledger.perform(open(), by: .developer)
        try ledger.advance(secondsPerDay)
        if isPaid { try ledger.perform(Sample.settle(sale, .paid), by: .buyer) }
        try ledger.advance((isPaid ? 90 : 6) * secondsPerDay + (isOverdue ? 1 : 0))
        let table: [(Party, [ProtoSaleStep])] = [
            (.buyer.only(.trading), isPaid ? [.cancel] : [.paid, .cancel]),
            (.developer.only(.trading), isOverdue ? [.deliver, .cancel] : [.deliver]),
            (.initiative.only(.admin), [.deliver, .cancel]), (.client, []),
        ]
        for (party, allowed) in table {
            for step in ProtoSaleStep.allCases + [.UNRECOGNIZED(4)] {
                try ledger.expect(
                    allowed.contains(step) ? nil : .stepNotAllowed, Sample.settle(sale, step),
                    by: party)
            }
        }
        try ledger.expect(.notAuthorised, Sample.settle(sale, .cancel), by: .buyer.only(.admin))
        try ledger.expect(
            .notAuthorised, Sample.settle(sale, .cancel), by: .initiative.only(.trading))
    }

    @Test("From rules 9 on, a seller's receipt binds it as the buyer's mark does")
    mutating func receipt() throws {
        var parameters = try #require(try ledger.state.parameters(at: ledger.now))
        parameters.rules = 9
        try ledger.perform(.setParameters(.with { $0.parameters = parameters }), by: .initiative)
        try ledger.advance(parameters.minimumDelaySeconds + secondsPerDay)
        let sale = try ledger.perform(open(), by: .developer)
        try ledger.expect(.stepNotAllowed, Sample.settle(sale, .paid), by: .initiative)
        try ledger.perform(Sample.settle(sale, .paid), by: .developer.only(.trading))
        try ledger.expect(.stepNotAllowed, Sample.settle(sale, .paid), by: .developer)
        try ledger.advance(90 * secondsPerDay)
        try ledger.expect(.stepNotAllowed, Sample.settle(sale, .cancel), by: .developer)
        try ledger.expect(nil, Sample.settle(sale, .deliver), by: .developer)
        try ledger.advance(1)
        try ledger.expect(nil, Sample.settle(sale, .cancel), by: .developer)
    }

    @Test("A sale closes once, and leaves its neighbour in escrow", arguments: [false, true])
    mutating func closing(delivers: Bool) throws {
        let sale = try ledger.perform(
            open([Sample.range(1, 40), Sample.range(41, 100)]), by: .developer)
        request = try ledger.perform(Sample.commit(.request, to: [3]), by: .client)
        try ledger.expect(.spent, open([Sample.range(100, 200)], to: 6), by: .developer)
        try ledger.perform(open([Sample.range(101, 200)], to: 6), by: .developer)
        try ledger.perform(Sample.settle(sale, delivers ? .deliver : .cancel), by: .initiative)
        #expect(try activeAndListed() == [10_862, 100])
        try ledger.expect(
            nil, Sample.redeem([Sample.range(1, 100)]), by: delivers ? .buyer : .developer)
        for number in [sale, request, .max] {
            try ledger.expect(.saleClosed, Sample.settle(number, .paid), by: .buyer)
            try ledger.expect(.saleClosed, Sample.settle(number, .cancel), by: .initiative)
            try ledger.expect(.saleClosed, Sample.settle(number, .deliver), by: .developer)
        }
    }

    @Test("D-RECs in escrow are not moved, withdrawn or corrected until the sale is cancelled")
    mutating func locked() throws {
        let sale = try ledger.perform(open(), by: .developer)
        let (entry, rows, last) = (
            readings.index.rawValue, readings.recorded, Sample.range(100, 101)
        )
        let replaced = ProtoReplacedReads.with {
            ($0.entry, $0.recorded, $0.rows) = (entry, ProtoReadColumns(rows), [0])
        }
        let table: [(Action, [ReadRow])] = [
            (Sample.trade([last], to: 6), []), (Sample.redeem([last]), []),
            (Sample.retire([last], .correction), []),
            (.withdrawReads(.with { $0.entry = entry }), rows),
            (
                .submitReads(.with { $0.replaces = [replaced] }),
                [Sample.history(1, "2021-01-05", 9)]
            ),
        ]
        for (action, reads) in table {
            try ledger.expect(.spent, action, by: .developer, reads: reads)
        }
        try ledger.expect(.offerUnknown, .withdrawOffer(.with { $0.offer = sale }), by: .developer)
        let february = Action.withdrawReads(.with { ($0.entry, $0.rows) = (entry, [1]) })
        try ledger.expect(nil, february, by: .developer, reads: rows)
        try ledger.perform(Sample.settle(sale, .cancel), by: .buyer)
        for (action, reads) in table {
            try ledger.expect(nil, action, by: .developer, reads: reads)
        }
    }

    @Test(
        "The initiative delivers for a suspended seller, but not to a suspended buyer",
        arguments: [false, true])
    mutating func suspended(isBuyer: Bool) throws {
        let sale = try ledger.perform(open([Sample.range(101, 200)]), by: .developer)
        request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
        try ledger.suspend(isBuyer ? 5 : 3)
        let (deliver, cancel) = (Sample.settle(sale, .deliver), Sample.settle(sale, .cancel))
        for action in [open(), deliver] {
            try ledger.expect(
                isBuyer ? .recipientInvalid : .accountNotActive, action, by: .developer)
        }
        try ledger.expect(isBuyer ? .recipientInvalid : nil, deliver, by: .initiative)
        try ledger.expect(isBuyer ? .accountNotActive : nil, cancel, by: .buyer)
        try ledger.expect(nil, cancel, by: .initiative)
    }

    @Test("In its own sales the initiative has only a party's rights")
    mutating func ownSales() throws {
        request = try ledger.perform(Sample.commit(.request, to: [3]), by: .initiative)
        let bought = try ledger.perform(open(to: 1), by: .developer)
        try ledger.perform(Sample.settle(bought, .paid), by: .initiative)
        try ledger.expect(.stepNotAllowed, Sample.settle(bought, .deliver), by: .initiative)
        try ledger.perform(Sample.settle(bought, .deliver), by: .developer)
        request = try ledger.perform(Sample.commit(.request, to: [1]), by: .buyer)
        let sold = try ledger.perform(open(), by: .initiative)
        try ledger.expect(.stepNotAllowed, Sample.settle(sold, .cancel), by: .initiative)
        try ledger.expect(nil, Sample.settle(sold, .deliver), by: .initiative)
    }

    @Test("A delegate sells only while it has the trading role")
    mutating func delegates() throws {
        let delegate = Party.aggregator.acting(for: .developer)
        try ledger.expect(.notAuthorised, open(), by: delegate)
        try ledger.delegate(.trading, of: .developer, to: .aggregator)
        let deliver = Sample.settle(try ledger.perform(open(), by: delegate), .deliver)
        try ledger.expect(nil, deliver, by: delegate)
        try ledger.expect(.stepNotAllowed, deliver, by: .aggregator)
        try ledger.delegate(.devices, of: .developer, to: .aggregator)
        try ledger.expect(.notAuthorised, deliver, by: delegate)
    }

    @Test("The initiative releases devices or ends a reservation, unless it is a party")
    mutating func reservations() throws {
        try ledger.expect(.accountKindNotPermitted, Sample.devices(named: ["own"]), by: .initiative)
        let asked = try ledger.apply(Reserving.reserve(1...2), as: 5, by: "buyer")
        try ledger.perform(Reserving.answer(asked, 1...1), by: .developer)
        let changes = [
            Reserving.change(asked) { $0.release = [Reserving.range(1...1)] },
            Reserving.change(asked) { $0.end = time("2023-06-20").rawValue },
        ]
        for change in changes {
            try ledger.expect(nil, change, by: .initiative.only(.admin))
            try ledger.expect(.notAuthorised, change, by: .initiative.only(.trading))
            try ledger.expect(.reservationForeign, change, by: .developer)
        }
        let add = Reserving.change(asked) { $0.add = [Reserving.range(3...3)] }
        try ledger.expect(.reservationForeign, add, by: .initiative)
        let own = try ledger.apply(Reserving.reserve(2...2), as: 1, by: "initiative")
        let end = Reserving.change(own) { $0.end = time("2023-06-20").rawValue }
        try ledger.expect(.notAuthorised, end, by: .initiative.only(.admin))
        try ledger.expect(nil, end, by: .initiative.only(.trading))
    }
}
