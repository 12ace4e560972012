import Foundation

/// Holders move, sell and claim D-RECs.
extension World {
    /// A part of some lot that its holder can move; whole EACs if a registry has them.
    private func holding(where isWanted: (Lot) -> Bool = { _ in true }) -> (Span, owner: String)? {
        let lots = seen.lots.filter { ["active", "registryLocked"].contains($0.status) }
        guard let lot = pick(lots.filter(isWanted)) else { return nil }
        let (series, eacs) = (lot.range.series, lot.range.eacs)
        guard !eacs.isEmpty, lot.status != "active" || oneIn(2) else {
            return (Span(series, part(of: lot.range.units)), lot.owner)
        }
        return (Span(series, eacs: part(of: eacs)), lot.owner)
    }

    func trade() throws -> Bool {
        guard let (span, owner) = holding() else { return false }
        return try run(
            "transfer \(span) --to \(owner == Cast.buyer ? Cast.owner : Cast.buyer)", as: owner)
    }

    /// Transfers an amount, and leaves the choice of D-RECs to the command.
    func tradeAmount() throws -> Bool {
        let sound = seen.holdings(of: Cast.owner, "active").subtracting(seen.recalled)
        let usable = seen.shares(in: sound).values.reduce(0, +) / 1_000
        guard usable > 0, !seen.isRestricted(Cast.owner),
            !seen.verdicts.contains(where: { $0.standing == "doubted" })
        else {
            return false
        }
        let isAccepted = try run(
            "transfer \(1 + below(min(usable, 1_500)))kWh --to \(Cast.buyer)", as: Cast.owner)
        require(
            isAccepted || suspended.contains(Cast.owner) || suspended.contains(Cast.buyer),
            .recovery, "an amount cannot be transferred although the account has it")
        return isAccepted
    }

    /// The buyer returns everything, as it would for a correction.
    func giveBack() throws -> Bool {
        let lots = seen.lots.filter { lot in
            lot.owner == Cast.buyer && lot.status == "active"
                && !seen.frozen.contains(where: lot.range.overlaps)
        }
        guard !lots.isEmpty else { return false }
        let ranges = lots.map { "\($0.range)" }.joined(separator: " ")
        return try run("transfer \(ranges) --to \(Cast.owner)", as: Cast.buyer)
    }

    func redeem() throws -> Bool {
        guard let (span, owner) = holding() else { return false }
        let shares = seen.shares(in: span)
        let hasSerials = claims.contains { $0.serial != nil && $0.span.overlaps(span) }
        let use = "--beneficiary Acme --location USA --purpose Report --year \(Plant.year + 1)"
        return try run("redeem \(span) --vintage \(span.vintage) \(use) --yes", as: owner) {
            require(
                shares.values.reduce(0, +) == span.wattHours.count, .outside,
                "energy without valid readings was redeemed", "\(span)")
            if !hasSerials { claims.append(Claim(span: span, shares: shares)) }
        }
    }

    func retire() throws -> Bool {
        guard let (span, owner) = holding() else { return false }
        return try run("write-off \(span) --reason voluntary --yes", as: owner)
    }

    /// A holder gives up D-RECs as a correction, frozen ones if there are any.
    func giveUp() throws -> Bool {
        let frozen = pick(seen.frozen)
        guard let (span, owner) = holding(where: { frozen?.overlaps($0.range) ?? oneIn(8) })
        else { return false }
        let shared = frozen.map { span.units.clamped(to: $0.units) } ?? span.units
        let chosen = shared.isEmpty || oneIn(3) ? span : Span(span.series, shared)
        return try run("write-off \(chosen) --reason correction --yes", as: owner)
    }

    // MARK: The market

    func offer() throws -> Bool {
        let attested = try attestedSeries()
        guard let (span, owner) = holding(where: { attested.contains($0.range.series) }) else {
            return false
        }
        return try run("offer sell \(span) --price 0.085 --until \(day(30))", as: owner) {
            offerEnds[seen.logSize] = today + 30 * .day
        }
    }

    func withdrawOffer() throws -> Bool {
        guard let offer: Offer = pick(try list("/v1/offers")) else { return false }
        let verb = oneIn(2) && offer.units > 1 ? "reduce --quantity 1" : "withdraw"
        return try run("offer \(verb) \(offer.entry)", as: offer.seller)
    }

    func buy() throws -> Bool {
        struct Entry: Decodable {
            struct Event: Decodable { let burnt: String? }
            let events: [Event]
        }
        guard let offer: Offer = pick(try list("/v1/offers")) else { return false }
        if suspended.isEmpty, oneIn(5) { _ = try suspend(offer.seller) }
        let line = "offer buy \(offer.entry) --quantity \(part(of: 0..<offer.units).count)"
        return try run(line + " --at-most 9000", as: offer.seller == Cast.buyer ? "A7" : Cast.buyer)
        {
            require(!suspended.contains(offer.seller), .sanctions, "a suspended account sold")
            require(
                days(since: offerEnds[offer.entry, default: .distantPast]) <= 0, .sales,
                "an offer was bought after its end")
            let entry: Entry = try get("/v1/entries/\(seen.logSize)")
            burnt += entry.events.compactMap(\.burnt).map(Self.millionths).reduce(0, +)
            try checkBalances()
        }
    }

    func checkBalances() throws {
        let held = try Cast.all.map(balance).reduce(0, +)
        require(held + burnt == Cast.supply, .sanctions, "units of account appeared or vanished")
    }

    /// In millionths of an EDM.
    func balance(of account: String) throws -> Int {
        struct Balance: Decodable { let amount: String }
        return Self.millionths((try get("/v1/accounts/\(account)/balance") as Balance).amount)
    }

    private static func millionths(_ amount: String) -> Int {
        let parts = (amount + ".").split(separator: ".", omittingEmptySubsequences: false)
        return Int(parts[0] + (parts[1] + "000000").prefix(6)) ?? 0
    }

    func attestedSeries() throws -> [String] {
        (try list("/v1/projects?kind=attested") as [Project]).flatMap(\.series).map(\.id)
    }

    // MARK: Reservations

    /// The buyer asks for the energy of some devices, and their owner agrees.
    func reserve() throws -> Bool {
        let owned = devices.filter { !$0.isAttested && $0.owner == Cast.owner }.map(\.id)
        let ids = owned.dropFirst(oneIn(5) ? 1 : 0)
        guard !ids.isEmpty, let target = pick([0, 100, 1_700, 4_000]),
            let from = pick([
                "\(Plant.year)-11-01", "\(Plant.year)-11-15", "\(Plant.year + 1)-01-01",
            ])
        else { return false }
        let terms = "--quantity \(target) --from \(from) --through \(day(30)) --yes"
        let entry = seen.logSize
        return try run(
            "reservation ask --devices \(ids.joined(separator: ",")) \(terms)", as: Cast.buyer)
            && run("reservation accept \(entry)", as: Cast.owner) {
                reservationEnds[entry] = today + 30 * .day
            }
    }

    func releaseDevice() throws -> Bool {
        struct Promise: Decodable { let reservation: Int }
        guard let device = pick(devices.filter { !$0.isAttested }),
            let promise: Promise = pick(try list("/v1/devices/\(device.id)/reservations"))
        else { return false }
        return try run(
            "reservation change \(promise.reservation) --release \(device.id)", as: Cast.buyer)
    }
}

extension Span {
    init(_ series: String, eacs: Range<Int>) {
        self.init(series, eacs.lowerBound * 1_000..<eacs.upperBound * 1_000)
    }
}
