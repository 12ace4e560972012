import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L28, by an offer that ends on 2023-12-31.
struct OfferChangeTests {
    private var ledger: LedgerHarness
    private let offer: AppliedTransaction

    init() throws {
        var ledger = try School.network()
        let may = School.month(5, 12_000_000)
        let evidence = try ledger.attested(may)
        try ledger.issue(evidence, may)
        offer = try ledger.apply(School.offer(School.eacs(1, 2), price: 1), as: 3, by: "developer")
        self.ledger = ledger
    }

    private func extend(until day: String) -> Action {
        .extendOffer(.with { ($0.offer, $0.until) = (offer.index.rawValue, time(day).rawValue) })
    }

    @Test("An offer that ran out is bought from again, until its new end")
    mutating func ranOut() throws {
        let buy = School.buy(offer, 1)
        try ledger.seal(at: time("2024-01-10"))
        expectRefused(.offerOver) { try ledger.apply(buy, as: Inhabited.buyer, by: "buyer") }
        expectRefused(.priceInvalid) {
            try ledger.apply(extend(until: "2024-01-05"), as: 3, by: "developer")
        }
        try ledger.apply(extend(until: "2024-02-01"), as: 3, by: "developer")
        try ledger.apply(buy, as: Inhabited.buyer, by: "buyer")
        try ledger.seal(at: time("2024-02-02"))
        expectRefused(.offerOver) { try ledger.apply(buy, as: Inhabited.buyer, by: "buyer") }
    }

    @Test(
        "The new end is later, and within a year",
        arguments: ["2023-12-30", "2023-12-31", "2025-01-01"])
    mutating func bounds(day: String) {
        expectRefused(.priceInvalid) {
            try ledger.apply(extend(until: day), as: 3, by: "developer")
        }
    }

    @Test("Only its seller extends an offer, and none that was withdrawn")
    mutating func seller() throws {
        let action = extend(until: "2024-02-01")
        expectRefused(.offerUnknown) { try ledger.apply(action, as: Inhabited.buyer, by: "buyer") }
        let withdrawal = Action.withdrawOffer(.with { $0.offer = offer.index.rawValue })
        try ledger.apply(withdrawal, as: 3, by: "developer")
        expectRefused(.offerUnknown) { try ledger.apply(action, as: 3, by: "developer") }
    }

    private func reduce(by units: UInt64) -> Action {
        .reduceOffer(.with { ($0.offer, $0.units) = (offer.index.rawValue, units) })
    }

    @Test("What is taken back is the seller's to use, and the rest is still for sale")
    mutating func reduced() throws {
        let (first, second) = (School.eacs(1, 1), School.eacs(2, 2))
        func use(_ range: ProtoRange) throws {
            try ledger.apply(SampleNetwork.redeem([range]), as: 3, by: "developer")
        }
        #expect(throws: Refusal.self) { try use(first) }
        try ledger.apply(reduce(by: 1_000), as: 3, by: "developer")
        try use(first)
        #expect(throws: Refusal.self) { try use(second) }
        expectRefused(.quantityInvalid) {
            try ledger.apply(School.buy(offer, 1_001), as: Inhabited.buyer, by: "buyer")
        }
        try ledger.apply(School.buy(offer, 1), as: Inhabited.buyer, by: "buyer")
        try ledger.apply(reduce(by: 999), as: 3, by: "developer")
        expectRefused(.offerUnknown) { try ledger.apply(reduce(by: 1), as: 3, by: "developer") }
    }

    @Test("Between one unit and all are taken back", arguments: [0, 2_001, UInt64.max])
    mutating func reducedBy(units: UInt64) {
        expectRefused(.quantityInvalid) {
            try ledger.apply(reduce(by: units), as: 3, by: "developer")
        }
    }

    @Test("Only its seller reduces an offer")
    mutating func reducedByAnother() {
        expectRefused(.offerUnknown) {
            try ledger.apply(reduce(by: 1), as: Inhabited.buyer, by: "buyer")
        }
    }
}
