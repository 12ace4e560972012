import Foundation

/// The ledger's sales, pages and earnings, against the agreements and the plants.
extension World {
    private struct Escrow: Decodable {
        let request: Int
        let seller: String
        let buyer: String
        let status: String
        let ranges: [Span]
    }

    /// The owner's unspent, unattested D-RECs whose energy is all from the page's plants, without
    /// the suspended ones.
    func stock(of page: ProjectPage, vintage: Int? = nil, in state: Observation? = nil) -> [Span] {
        let state = state ?? seen
        guard !state.isRestricted(page.owner) else { return [] }
        let attested = Set(state.verifications.map(\.entry))
        let own = Set(state.places(of: page.devices.filter { !suspendedDevices.contains($0) }))
        let others = state.places.filter {
            !own.contains($0) || attested.contains($0.reading.entry)
        }
        return state.holdings(of: page.owner, "active")
            .subtracting(others.map(\.touched) + state.frozen + state.noted("reviewerBanned"))
            .filter { $0.vintage == vintage ?? $0.vintage }
    }

    func stock(for sale: Sale, in state: Observation? = nil) -> [Span] {
        stock(of: sale.page, in: state).filter { sale.vintages.contains($0.vintage) }
    }

    func checkStock(of page: ProjectPage) throws {
        struct Listing: Decodable {
            let page: Int?
            let offer: Int?
            let availableKilowattHours: Int
        }
        let market: Page<Listing> = try get("/v1/market?seller=\(page.owner)")
        // An offer for EDM has a card of its own, which names its page too.
        let card = market.items.first { $0.page == page.number && $0.offer == nil }
        let shown = card?.availableKilowattHours ?? 0
        let real = suspended.contains(page.owner) ? [] : stock(of: page)
        require(
            shown == real.kilowattHours, .sales, "a page offers other energy than its plants have",
            "page \(page.number): \(shown) kWh, not \(real)")
    }

    func checkEscrows(since before: Observation) throws {
        let escrows: [Escrow] = sales.isEmpty ? [] : try list("/v1/sales")
        for sale in sales {
            guard let escrow = escrows.first(where: { $0.request == sale.request }) else {
                continue
            }
            if sale.stage == .accepting { noteEscrow(escrow.ranges, of: sale, since: before) }
            let held = sale.isInEscrow ? sale.ranges : []
            require(
                (escrow.seller, escrow.buyer, escrow.status, escrow.ranges.merged)
                    == (sale.seller, sale.buyer, sale.stage.rawValue, held), .sales,
                "a sale differs from its parties' steps", "\(escrow), not \(sale.stage)")
        }
        require(
            escrows.count == sales.count { !$0.ranges.isEmpty }, .sales,
            "a sale was lost or opened twice")
        let open = sales.filter(\.isInEscrow)
        for sale in open {
            require(
                sale.ranges.subtracting(seen.holdings(of: sale.seller, "listed")).isEmpty
                    && seen.shares(in: sale.ranges) == sale.shares, .sales,
                "D-RECs in escrow moved or changed their energy", "\(sale.ranges)")
        }
        require(
            seen.noted("inEscrow") == open.flatMap(\.ranges).merged, .truth,
            "other D-RECs are shown in escrow than were promised", "\(seen.noted("inEscrow"))")
    }

    private func noteEscrow(_ ranges: [Span], of sale: Sale, since before: Observation) {
        sale.stage = .unpaid
        sale.since = now
        sale.ranges = ranges.merged
        sale.shares = before.shares(in: ranges)
        require(!hasSuspendedParty(sale), .sanctions, "a suspended account entered a sale")
        require(
            sale.ranges.kilowattHours == sale.kilowattHours, .sales,
            "an escrow has another quantity than was agreed", "\(ranges)")
        let foreign = ranges.subtracting(stock(for: sale, in: before))
        require(
            foreign.isEmpty, .sales, "an escrow has other energy than was ordered", "\(foreign)")
    }

    /// Checks that one party gained exactly the promised D-RECs, and all others nothing.
    func checkSettlement(of sale: Sale, since before: Observation) {
        let recipient = sale.stage == .delivered ? sale.buyer : sale.seller
        for account in Cast.all {
            let gained = account == recipient ? sale.ranges : []
            require(
                seen.holdings(of: account, "active")
                    == (before.holdings(of: account, "active") + gained).merged, .sales,
                "a settlement moved other D-RECs than were promised", account)
        }
        require(
            seen.shares(in: sale.ranges) == sale.shares, .sales, "a settlement changed the energy")
        require(
            sale.stage != .delivered || !suspended.contains(sale.buyer), .sanctions,
            "a suspended buyer received a delivery")
    }

    /// Closes every escrow, sends the last invoices and checks the sellers' books.
    func finishSales() throws {
        for sale in sales {
            if sale.isInEscrow {
                try settleHonestly(sale, oneIn(3) || hasRecalledEnergy(sale) ? .cancel : .deliver)
            }
            if sale.stage == .forward { try invoice(sale) }
            if !sale.invoices.isEmpty || !sale.transfers.isEmpty { try reconcile(sale) }
        }
        for page in pages { try checkStock(of: page) }
        for seller in Set(sales.map(\.seller)).sorted() { try checkEarnings(of: seller) }
        try closeBooks()
    }
}
