import Foundation

/// Money moves at a bank, and sellers write down what its statement shows.
extension World {
    /// The sales whose parties can act, and that have an invoice.
    private var invoicedSales: [Sale] {
        sales.filter { !$0.invoices.isEmpty && !hasSuspendedParty($0) }
    }

    func wire(_ cents: Int, for sale: Sale) {
        guard cents > 0 else { return }
        report.transcript.append("# \(sale.buyer) transfers EUR \(Self.euros(cents)).")
        sale.transfers.append(cents)
        sale.unnoticed += cents
    }

    /// The seller records the money that has arrived, and the accountant checks the result.
    func reconcile(_ sale: Sale) throws {
        if sale.unnoticed > 0 {
            var line = "sale receipt \(sale.request) --amount \(Self.euros(sale.unnoticed))"
            if sale.owedCents < 0 { line += " --overpaid yes" }
            let isAccepted = try run(line, as: sale.seller) {
                sale.unnoticed = 0
                sale.hasReceipts = true
                guard sale.stage == .unpaid else { return }
                sale.stage = .paid
                sale.since = now
            }
            require(isAccepted, .books, "money that arrived cannot be recorded")
        }
        try checkBalance(of: sale)
    }

    /// The books show nothing until the seller has seen the money, whatever the buyer says.
    func payAfterDelivery(_ sale: Sale) throws {
        if !hasSuspendedParty(sale), sale.owedCents > 0 {
            let isReported = try run("sale paid \(sale.request)", as: sale.buyer)
            require(isReported, .books, "a payment after the delivery cannot be reported")
            try checkBalance(of: sale)
        }
        wire(sale.owedCents, for: sale)
    }

    /// A buyer pays all, a part or too much. The seller sometimes types too much first.
    func transferMoney() throws -> Bool {
        guard let sale = pick(invoicedSales.filter { $0.owedCents > 0 }) else { return false }
        if oneIn(4) {
            let typed = Self.euros(sale.owedCents + sale.unnoticed + 1)
            let isAccepted = try run(
                "sale receipt \(sale.request) --amount \(typed)", as: sale.seller)
            require(!isAccepted, .books, "more was recorded than the buyer owed")
        }
        wire(oneIn(2) ? sale.owedCents : 1 + below(sale.owedCents * 5 / 4), for: sale)
        try reconcile(sale)
        return true
    }

    /// The seller replaces an invoice by one with another tax rate.
    func correctInvoice() throws -> Bool {
        let candidates = invoicedSales.filter {
            ($0.isInEscrow || $0.stage == .delivered) && !hasSuspectEnergy($0)
        }
        guard let sale = pick(candidates),
            let rate = pick([0, 750, 1_600].filter { $0 != sale.taxRate })
        else { return false }
        try reconcile(sale)
        let credit = "sale credit \(sale.request) --invoice-number C-\(seen.logSize)"
        let isCredited = try run(credit, as: sale.seller)
        let terms = "--tax-rate \(Self.euros(rate)) --payment-days 30"
        let isSent = try run(
            "sale invoice \(sale.request) \(invoiceOptions) \(terms)", as: sale.seller)
        require(isCredited && isSent, .books, "an invoice cannot be corrected")
        sale.taxRate = rate
        sale.wasEverTaxed = true
        sale.discount = 0
        sale.correctedDue = today + 30 * .day
        try checkBalance(of: sale)
        return true
    }

    /// Takes less than the whole off the latest invoice.
    func giveDiscount() throws -> Bool {
        let candidates = invoicedSales.filter {
            $0.stage != .cancelled && $0.taxRate == 0 && $0.discount == 0
        }
        guard let sale = pick(candidates), let latest = sale.invoices.last.map(sale.cents),
            latest > 1
        else { return false }
        try reconcile(sale)
        let cents = 1 + below(latest - 1)
        let note = "--invoice-number C-\(seen.logSize) --amount \(Self.euros(cents))"
        let isAccepted = try run("sale credit \(sale.request) \(note)", as: sale.seller)
        if !isAccepted, lastOutcome.text.contains("credit the whole invoice") { return false }
        require(isAccepted, .books, "a discount cannot be given")
        sale.discount = cents
        try checkBalance(of: sale)
        return true
    }

    /// The seller pays back what it owes, or any part of what it got.
    func refund() throws -> Bool {
        guard let sale = pick(invoicedSales.filter { $0.paidCents > 0 }) else { return false }
        try reconcile(sale)
        let line = "sale refund \(sale.request) --amount "
        let isTooMuch = try run(line + Self.euros(sale.paidCents + 1), as: sale.seller)
        require(!isTooMuch, .books, "more was refunded than received")
        let cents = sale.owedCents < 0 ? -sale.owedCents : 1 + below(sale.paidCents)
        sale.transfers.append(-cents)
        let isAccepted = try run(line + Self.euros(cents), as: sale.seller)
        require(isAccepted, .books, "a refund cannot be recorded")
        try checkBalance(of: sale)
        return true
    }

    /// The buyer of future energy settles its invoices, and pays a part of the rest ahead.
    func askDeposit() throws -> Bool {
        guard let sale = pick(sales.filter { $0.stage == .forward && !hasSuspendedParty($0) })
        else { return false }
        wire(sale.owedCents, for: sale)
        try reconcile(sale)
        let rest = sale.cents(for: sale.kilowattHours * 1_000) - sale.paidCents
        guard rest > 0 else { return false }
        let cents = 1 + below(rest)
        let line = "sale invoice \(sale.request) \(invoiceOptions) --deposit \(Self.euros(cents))"
        let isStopped = sale.devices.allSatisfy(suspendedDevices.contains)
        let isAccepted = try run(line, as: sale.seller)
        require(!isAccepted || !isStopped, .sanctions, "suspended plants were sold for a deposit")
        guard isAccepted else {
            require(
                sale.devices.contains(where: suspendedDevices.contains)
                    || sale.devices.allSatisfy { device($0)?.closed != nil }, .books,
                "a deposit cannot be asked for")
            return false
        }
        wire(cents, for: sale)
        try reconcile(sale)
        return true
    }
}
