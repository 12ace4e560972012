import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RefusalExamples {
    private typealias Sample = SampleNetwork

    /// The refusals of L39 to L51.
    static let sales: [RefusalCode: Example] = [
        .documentInvalid: requested { ledger, _ in
            try ledger.perform(Sample.commit(.case), by: .buyer)
        },
        .documentUnknown: requested { try $0.perform(Sample.withdraw(.request, $1), by: .client) },
        .documentFixed: requested {
            try $0.perform(Sample.commit(.request, to: [3], replacing: $1), by: .buyer)
        },
        .documentStale: requested { ledger, _ in
            let papers = try ledger.perform(Sample.commit(.case, to: [1]), by: .buyer)
            try ledger.perform(Sample.review(papers, account: 5, content: "old"), by: .initiative)
        },
        .requestUsed: requested { for _ in 0..<2 { _ = try accept($1, &$0) } },
        .escrowInvalid: requested { _ = try accept($1, &$0, days: 6) },
        .saleClosed: requested { try $0.perform(Sample.settle($1, .paid), by: .buyer) },
        .stepNotAllowed: requested {
            let sale = try accept($1, &$0)
            try $0.perform(Sample.settle(sale, .deliver), by: .buyer)
        },
        .deviceSuspended: requested { ledger, _ in
            try ledger.perform(Sample.suspend(device: 1), by: .initiative)
            try ledger.submit([Sample.history(1, "2021-03-02", 1)])
        },
        .recoveryRefused: requested { ledger, _ in
            try ledger.perform(Sample.replaceTakeoverKey(of: 5, with: "sheet"), by: .initiative)
        },
        .meterSignatureMissing: { ledger in
            ledger = try .production()
            try ledger.approve(4...4, checksMeters: true)
            try ledger.submit(march(1...1, of: 4, 1))
        },
        .reviewerLimitReached: { ledger in
            ledger = try .production { $0.reviewerWatts = 99_999 }
            try ledger.approve(1...1)
        },
        .approvalMissing: { ledger in
            ledger = try .production()
            try ledger.mint(try ledger.submit(march(1...3, of: 1, 400_000)))
        },
        .recallInvalid: { ledger in
            ledger = try .sold()
            try ledger.perform(Sample.recall(.confirm, 1), by: .auditor)
        },
        .inspectionInvalid: { ledger in
            ledger = try .sold()
            try ledger.perform(Sample.finding(.confirmed, of: [1], in: 1), by: .auditor)
        },
        .suspendedRecently: { ledger in
            ledger = try .consortium()
            try ledger.perform(Consortium.suspend(5), by: .initiative)
            try ledger.wait(Consortium.week)
            try ledger.perform(Consortium.suspend(5), by: .initiative)
        },
        .quorumAtRisk: { ledger in
            ledger = try .consortium(operators: [nil, "south"])
            try ledger.perform(Consortium.suspend(2), by: .initiative)
        },
        .partyToDispute: { ledger in
            ledger = try .consortium()
            let sale = try ledger.sell(to: Consortium.members[1])
            let number = try ledger.perform(Sample.settle(sale, .deliver), by: .initiative)
            try ledger.wait(Consortium.week)
            try ledger.vote(number, by: 2)
        },
        .replacementsOwed: { ledger in
            ledger = try .sold()
            try ledger.recall([serials(1, 60)])
            try ledger.perform(Sample.trade([serials(61, 70)], to: 5), by: .developer)
        },
        .consentInvalid: requested { ledger, _ in
            try ledger.perform(
                Sample.registration("new", .buyer) { $0.consent = .init() }, by: .initiative)
        },
    ]

    /// Runs an example under rules 8, with the number of the buyer's request to the developer.
    private static func requested(
        _ example: @escaping @Sendable (inout LedgerHarness, UInt64) throws -> Void
    ) -> Example {
        { ledger in
            ledger = try Inhabited.network(rules: 8)
            try ledger.submit([Sample.history(1, "2021-03-01", 5_000)])
            let request = try ledger.perform(Sample.commit(.request, to: [3]), by: .buyer)
            try example(&ledger, request)
        }
    }

    private static func accept(
        _ request: UInt64, _ ledger: inout LedgerHarness, days: UInt64 = 7
    ) throws -> UInt64 {
        let deadline = ledger.now.rawValue + days * secondsPerDay
        return try ledger.perform(
            Sample.openSale(request, [Sample.range(1, 5)], to: 5, payBy: deadline), by: .developer)
    }
}
