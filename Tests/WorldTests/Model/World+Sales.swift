import Foundation

/// Owners present their plants on pages, and sell their energy for euros.
extension World {
    enum Settlement: String, CaseIterable { case paid, deliver, cancel }

    /// Runs a command that only sends documents. Any other effect shows after the next command.
    ///
    /// - Returns: the document's number, or nil if it was refused.
    func send(_ line: String, as account: String) throws -> Int? {
        struct Sent: Decodable { let number: Int }
        let outcome = try sign(line + " --json", as: account)
        guard outcome.isAccepted else {
            let before = try check(after: outcome)
            require(seen.logSize == before.logSize, .noHarm, "a refused command changed the ledger")
            return nil
        }
        seen.logSize = try logSize()
        return try decoder.decode(Sent.self, from: outcome.output).number
    }

    var invoiceOptions: String { "--invoice-number \(seen.logSize) --address Nagpur --bank SBI-1" }

    func hasSuspendedParty(_ sale: Sale) -> Bool {
        suspended.contains(sale.seller) || suspended.contains(sale.buyer)
    }

    func hasSuspectEnergy(_ sale: Sale) -> Bool {
        suspectEnergy(in: seen).contains { sale.ranges.contains(where: $0.overlaps) }
            || hasRecalledEnergy(sale)
    }

    func hasRecalledEnergy(_ sale: Sale) -> Bool {
        seen.recalled.contains { sale.ranges.contains(where: $0.overlaps) }
    }

    static func euros(_ cents: Int) -> String {
        "\(cents / 100).\(cents / 10 % 10)\(cents % 10)"
    }

    // MARK: Pages

    func publishPage() throws -> Bool { try pick(devices).flatMap(publishPage) != nil }

    /// The page of a device, which its owner publishes if there is none.
    func page(of device: Device) throws -> ProjectPage? {
        try pages.first { $0.devices.contains(device.id) } ?? publishPage(with: device)
    }

    private func publishPage(with device: Device) throws -> ProjectPage? {
        let ids = devices.filter { $0 === device || $0.owner == device.owner && oneIn(3) }.map(\.id)
        let price = 500 + below(4_000)
        let line = """
            project publish --name Page-\(pages.count) --devices \(ids.joined(separator: ",")) \
            --issued-energy yes --future-energy yes --price \(Self.euros(price)) \
            --currency EUR --consent yes
            """
        guard let number = try send(line, as: device.owner) else { return nil }
        for page in pages { page.devices.removeAll(where: ids.contains) }
        pages.append(ProjectPage(number, owner: device.owner, price: price, devices: ids))
        return pages.last
    }

    // MARK: Escrow

    /// A buyer orders energy of a plant that has D-RECs; sometimes more than there is.
    func requestSale() throws -> Bool {
        let stocked = devices.filter { device in
            (!device.isAttested || oneIn(8))
                && readings(of: device).contains { seen.backing[$0.id] != nil }
        }
        guard let page = try pick(stocked).flatMap(page) else { return false }
        try checkStock(of: page)
        let vintage = oneIn(3) ? pick(stock(of: page))?.vintage : nil
        let available = stock(of: page, vintage: vintage).kilowattHours
        guard available > 0 || oneIn(3) else { return false }
        let amount = available == 0 || oneIn(12) ? available + 1 : part(of: 0..<available).count
        let buyer = page.owner == Cast.owner && oneIn(4) ? Cast.newOwner : Cast.buyer
        let sale = Sale(from: page, to: buyer, kilowattHours: amount)
        sale.vintages = Set(stock(of: page, vintage: vintage).map(\.vintage))
        guard try request(sale, vintage.map { "--vintage \($0)" } ?? "") else {
            require(
                amount > available || hasSuspendedParty(sale), .recovery,
                "energy cannot be ordered although its page has it")
            return false
        }
        sales.append(sale)
        return true
    }

    func request(_ sale: Sale, _ options: String) throws -> Bool {
        let line = "sale request --project \(sale.page.number) --quantity \(sale.kilowattHours)"
        guard let number = try send("\(line) --billing Acme \(options)", as: sale.buyer) else {
            return false
        }
        sale.request = number
        sale.since = now
        return true
    }

    /// An unanswered request, or else a new one.
    private func pendingSale() throws -> Sale? {
        try pick(sales.filter { $0.stage == .requested }) ?? (requestSale() ? sales.last : nil)
    }

    /// The seller offers less energy at a higher price, and the buyer agrees.
    func negotiate() throws -> Bool {
        guard let sale = try pendingSale(), !hasSuspendedParty(sale) else { return false }
        let (price, amount) = (sale.price + 1 + below(500), 1 + below(sale.kilowattHours))
        let terms = "--price \(Self.euros(price)) --quantity \(amount)"
        guard let offer = try send("sale counter \(sale.request) \(terms)", as: sale.seller),
            let request = try send("sale agree \(offer)", as: sale.buyer)
        else { return false }
        sale.request = request
        sale.price = price
        sale.kilowattHours = amount
        sale.since = now
        return true
    }

    func openSale(_ delivery: Delivery = .once) throws -> Bool {
        guard let sale = try pendingSale() else { return false }
        let available = stock(for: sale).kilowattHours
        let accept = "sale accept \(sale.request) "
        let lateness = daysLate(sale)
        sale.stage = .accepting
        if delivery == .interrupted { try interrupt(accept + invoiceOptions, as: sale.seller) }
        try run(accept + invoiceOptions, as: sale.seller)
        guard sale.isInEscrow else {
            require(
                sale.kilowattHours > available || hasSuspendedParty(sale) || lateness >= 0,
                .recovery,
                "a request cannot be accepted although its page has the energy")
            sales.removeAll { $0 === sale }
            return false
        }
        require(lateness <= 0, .sales, "a request was accepted after it had lapsed")
        if delivery == .repeated { try run(accept + invoiceOptions, as: sale.seller) }
        // The seller does not know whether the invoice was sent. The buyer must get exactly one.
        if delivery != .once {
            _ = try send("sale invoice \(sale.request) \(invoiceOptions)", as: sale.seller)
        }
        sale.invoices = [sale.kilowattHours * 1_000]
        return true
    }

    /// A party takes its own next step.
    func settle(_ step: Settlement) throws -> Bool {
        let open = sales.filter { step == .paid ? $0.stage == .unpaid : $0.isInEscrow }
        guard let sale = pick(open) else { return false }
        return try settleHonestly(sale, step)
    }

    @discardableResult
    func settleHonestly(_ sale: Sale, _ step: Settlement) throws -> Bool {
        let isAccepted = try settle(sale, step, as: step == .deliver ? sale.seller : sale.buyer)
        require(
            isAccepted || hasSuspendedParty(sale) || step == .deliver && hasSuspectEnergy(sale),
            .recovery, "an honest sale cannot be settled")
        return isAccepted
    }

    /// The initiative decides a dispute, sometimes after it has suspended a party.
    func arbitrate() throws -> Bool {
        guard let sale = pick(sales.filter(\.isInEscrow)) else { return false }
        if suspended.isEmpty, oneIn(3) { _ = try suspend(oneIn(2) ? sale.seller : sale.buyer) }
        let step: Settlement = oneIn(2) ? .deliver : .cancel
        let isAccepted = try settle(sale, step, as: Cast.initiative)
        require(
            isAccepted
                || step == .deliver && (suspended.contains(sale.buyer) || hasSuspectEnergy(sale)),
            .recovery,
            "the initiative cannot decide a dispute")
        return isAccepted
    }

    /// The seller takes its D-RECs back once the deadline has passed, and not before.
    func cancelLateSale() throws -> Bool {
        guard let sale = pick(sales.filter(\.isInEscrow)) else { return false }
        let lateness = min(daysLate(sale), sale.correctedDue.map(days) ?? .max)
        let holdsMoney = sale.paidCents > sale.unnoticed
        let isAccepted = try settle(sale, .cancel, as: sale.seller)
        guard !hasRecalledEnergy(sale) else { return isAccepted }
        require(!isAccepted || lateness >= 0, .sales, "a seller cancelled before the deadline")
        require(!isAccepted || !holdsMoney, .books, "a seller kept money and certificates")
        require(
            isAccepted || lateness <= 0 || holdsMoney || hasSuspendedParty(sale), .recovery,
            "a seller cannot cancel after the deadline")
        return isAccepted
    }

    /// Negative before the day of the deadline. On that day, its hour decides.
    private func daysLate(_ sale: Sale) -> Int { days(since: sale.deadline ?? now) }

    /// An account takes a step at another's expense, or settles a closed sale again.
    func settleDishonestly() throws -> Bool {
        guard let sale = pick(sales.filter { !$0.ranges.isEmpty }) else { return false }
        let attempts: [(Settlement, String)] =
            sale.isInEscrow
            ? [(.deliver, sale.buyer), (.paid, Cast.initiative)]
                + (daysLate(sale) < 0 && !hasRecalledEnergy(sale) ? [(.cancel, sale.seller)] : [])
                + Settlement.allCases.map { ($0, Cast.registrar) }
            : [(.deliver, sale.seller), (.cancel, sale.buyer), (.paid, sale.seller)]
                + [(.deliver, Cast.initiative), (.cancel, Cast.initiative)]
        guard let (step, account) = pick(attempts) else { return false }
        let isAccepted = try settle(sale, step, as: account)
        require(!isAccepted, .sales, "a sale was settled twice or by the wrong party")
        return isAccepted
    }

    private func settle(_ sale: Sale, _ step: Settlement, as account: String) throws -> Bool {
        let before = seen
        // No buyer reports a payment that was not made, and a delivery confirms that report.
        let confirmsReport = step == .deliver && sale.stage == .paid && !sale.hasReceipts
        let isOnCredit = step == .deliver && sale.stage == .unpaid
        let isAccepted = try run("sale \(step) \(sale.request)", as: account) {
            sale.stage = step == .paid ? .paid : step == .deliver ? .delivered : .cancelled
            sale.since = now
            if step == .paid { wire(max(0, sale.owedCents), for: sale) }
            if confirmsReport { sale.unnoticed = 0 }
        }
        if isAccepted, step != .paid { checkSettlement(of: sale, since: before) }
        if isAccepted, isOnCredit { try payAfterDelivery(sale) }
        return isAccepted
    }

    /// A party tries to use D-RECs in escrow, or the seller to withdraw their readings.
    func misuseEscrow() throws -> Bool {
        guard let sale = pick(sales.filter(\.isInEscrow)), let range = pick(sale.ranges),
            let reading = pick(seen.readings.filter { sale.shares[$0.id] != nil })
        else { return false }
        let span = Span(range.series, part(of: range.units))
        let use = "--beneficiary Acme --location USA --purpose Report --year \(Plant.year + 1)"
        let attempts =
            [
                "transfer \(span) --to \(sale.buyer)",
                "redeem \(span) --vintage \(span.vintage) \(use) --yes",
                "write-off \(span) --reason correction --yes",
                "readings withdraw \(reading.entry) --rows \(reading.row) --yes",
            ]
            + range.eacs.prefix(1).map {
                "registry request \(Span(range.series, eacs: $0..<$0 + 1)) --programme 1"
            }
        guard let line = pick(attempts) else { return false }
        return try run(line, as: line.hasPrefix("redeem") && oneIn(2) ? sale.buyer : sale.seller)
    }
}
