import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

extension SchoolRun {
    // MARK: Registry

    /// Asks for certificates, or says what became of those that were asked for.
    mutating func turnToRegistry() throws {
        let eacs = series.serials.count / 1_000
        guard eacs > 0 else { return }
        if let asked = requested.first, pick(1...4) > 1 { return try answer(asked) }
        var eac = pick(1...eacs)
        if pick(1...8) == 1 { return try retireThere(eac) }
        if pick(1...4) > 1 {
            let free = (1...eacs).filter {
                series.canRequest($0...$0, by: series.serials[$0 * 1_000 - 1].owner)
            }
            if !free.isEmpty { eac = free[pick(0...free.count - 1)] }
        }
        let owner = series.serials[eac * 1_000 - 1].owner
        let last = eac < eacs && series.canRequest(eac...eac + 1, by: owner) ? eac + 1 : eac
        let isDone = series.request(eac...last, by: owner)
        if isDone { requested.append(eac...last) }
        try expect(
            isDone, School.request(UInt64(eac), UInt64(last)), as: owner, by: Self.key(owner))
    }

    private mutating func answer(_ asked: ClosedRange<Int>) throws {
        requested.removeFirst()
        // What is not named stays requested.
        let last = pick(asked)
        if last < asked.upperBound { requested.append(last + 1...asked.upperBound) }
        let isRefused = pick(1...4) == 1
        series.answer(asked.lowerBound...last, isRefused: isRefused)
        // A number for each, never used before.
        let action = School.anchor(
            UInt64(asked.lowerBound), UInt64(last), number: 2 * UInt64(ledger.history.count)
        ) { $0.refused = isRefused }
        try expect(true, action, as: School.registrar, by: "registrar")
    }

    private mutating func retireThere(_ eac: Int) throws {
        let isDone = series.certificates.contains(eac) && !series.retired.contains(eac)
        if isDone {
            // An offer that it touches ends.
            let own = series.serials(ofEACs: eac...eac)
            for (entry, offer) in market.offers where offer.range.overlaps(own) { end(entry) }
            _ = series.retireThere(eac)
        }
        let action = Action.anchorRetirement(
            .with {
                ($0.project, $0.vintage) = (School.project, 2023)
                ($0.first, $0.last, $0.id) = (UInt64(eac), UInt64(eac), "R-\(eac)")
                $0.retired = time("2023-06-15").rawValue
                $0.document = hash("retirement")
            })
        try expect(isDone, action, as: School.registrar, by: "registrar")
    }

    // MARK: Market

    mutating func offer() throws {
        let (range, owner, key) = someDRECs(60)
        let isWhole = series.list(range, of: owner)
        let size = isWhole == true ? 1_000 : 1
        let prices: [UInt64] = [1, 49, 51, 1_000_000, .random(in: 1...9_000_000, using: &random)]
        var price = prices.randomElement(using: &random) ?? 1
        if pick(1...20) == 1 { price = .max / 2 }
        let least = pick(1...max(1, range.count / size / 2))
        let action = Action.offer(
            .with {
                $0.range = drecs(range)
                ($0.price, $0.least) = (price, UInt64(least))
                $0.until = ledger.now.rawValue
            })
        try expect(isWhole != nil, action, as: owner, by: key)
        guard let isWhole, let entry = ledger.history.last?.index.rawValue else { return }
        market.open(
            entry,
            MarketModel.Offer(
                seller: owner, range: range, price: price, least: least, isWhole: isWhole))
    }

    /// The same one in each run of a seed.
    private mutating func someOffer() -> (entry: UInt64, offer: MarketModel.Offer)? {
        var entries = market.offers.keys.sorted()
        let certificates = entries.filter { market.offers[$0]?.isWhole == true }
        if !certificates.isEmpty, pick(0...1) == 1 { entries = certificates }
        guard !entries.isEmpty else { return nil }
        let entry = entries[pick(0...entries.count - 1)]
        return market.offers[entry].map { (entry, $0) }
    }

    /// All of an offer or a part, now and then more than there is or than the buyer would pay.
    mutating func buy() throws {
        guard let (entry, offer) = someOffer() else { return }
        let buyer = Self.people[pick(0...Self.people.count - 1)]
        let units = pick(0...2) == 0 ? offer.units : pick(1...offer.units + 1)
        let (gross, isHuge) = offer.price.multipliedReportingOverflow(by: UInt64(units))
        let cost = isHuge || gross > market.founded ? market.founded : market.cost(gross)
        let atMost = [cost, cost - 1, .max][pick(0...2)]
        let sold = market.buy(units, of: entry, by: buyer.id, atMost: atMost, series)
        if let sold { series.sell(sold, to: buyer.id, isWhole: offer.isWhole) }
        let action = Action.buy(
            .with { ($0.offer, $0.units, $0.atMost) = (entry, UInt64(units), atMost) })
        try expect(sold != nil, action, as: buyer.id, by: buyer.key)
    }

    mutating func withdraw() throws {
        guard let (entry, offer) = someOffer() else { return }
        let person = Self.people[pick(0...Self.people.count - 1)]
        if person.id == offer.seller { end(entry) }
        try expect(
            person.id == offer.seller, .withdrawOffer(.with { $0.offer = entry }), as: person.id,
            by: person.key)
    }

    private mutating func end(_ entry: UInt64) {
        guard let offer = market.end(entry) else { return }
        series.unlist(offer.range, isWhole: offer.isWhole)
    }

    mutating func send() throws {
        let (one, other) = (Self.people[pick(0...2)], Self.people[pick(0...2)])
        let balance = market.balances[one.id] ?? 0
        let micro = [0, 1, balance / 2, balance, balance + 1][pick(0...4)]
        let isDone = market.send(micro, from: one.id, to: other.id)
        let action = Action.transferUnits(.with { ($0.to, $0.micro) = (other.id, micro) })
        try expect(isDone, action, as: one.id, by: one.key)
    }

    // MARK: The end

    /// Axis, D-RECs, offers and money are the same in the ledger's state and in the models.
    func compare() throws {
        let state = ledger.state
        let value = try ledger.school
        #expect(
            [value.issuedWattHours, value.frozenWattHours, value.voidWattHours]
                == [series.issued, series.frozen, series.void], "seed \(seed)")
        let id = SeriesID(project: PoolID(School.project), vintage: 2023)
        var next = 1
        while next <= series.serials.count {
            let (first, lot) = try #require(
                try state.lot(holding: DRECSerial(UInt64(next)), of: id))
            let own = Int(first.rawValue)...Int(lot.last)
            let serial = SchoolModel.Serial(owner: lot.owner, status: lot.status)
            #expect(
                series.serials[own.lowerBound - 1..<own.upperBound].allSatisfy { $0 == serial },
                "seed \(seed), serials \(own): \(serial)")
            next = own.upperBound + 1
        }
        for account in [1, Inhabited.aggregator] + Self.people.map(\.id) {
            #expect(
                try ledger.balance(account) == market.balances[account] ?? 0,
                "seed \(seed), A\(account)")
        }
        let supply = try state.message(ProtoSupplyValue.self, for: .supply)
        #expect(supply?.burnt == market.burnt, "seed \(seed)")
        let offers = ledger.leaves.filter { $0.key.kind == .offer }
        #expect(Set(offers.keys.map(\.word0)) == Set(market.offers.keys), "seed \(seed)")
        for (key, bytes) in offers {
            let left = try ProtoOfferValue(serializedBytes: bytes).terms.range
            #expect(
                market.offers[key.word0].map { drecs($0.range) } == left, "seed \(seed), \(key)")
        }
    }
}
