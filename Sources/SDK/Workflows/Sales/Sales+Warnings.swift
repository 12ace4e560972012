package import Client
import Ledger
import LedgerSchema
package import Localization
import Primitives
import Wire

/// The checks that protect the buyer who pays an invoice.
extension Sales {
    private static let takeoverWarningSeconds: UInt64 = 30 * Timestamp.secondsPerDay

    /// Why the D-RECs of the sale can be neither invoiced nor delivered now; nil if they can.
    func doubt(about deal: Deal, refusing verdicts: Set<Standing.Verdict> = [.doubted])
        async throws -> Phrase?
    {
        guard deal.stage != .cancelled else { return nil }
        do {
            try await client.requireUsable(ranges(of: deal), refusing: verdicts)
            return nil
        } catch ClientFailure.refused(let reason) {
            return reason.phrase
        }
    }

    package func isDoubted(_ deal: Deal) async throws -> Bool {
        try await doubt(about: deal) != nil
    }

    /// Reasons not to pay. The ledger cannot read the request, so it cannot check these.
    package func warnings(about deal: Deal, seller: V1.Account?, _ deliveries: [V1.Delivery])
        async throws -> SaleWarnings
    {
        var warnings: SaleWarnings = try await certificateWarnings(about: deal)
        warnings.sentences += holdWarnings(about: deal)
        guard let terms = deal.terms else { return warnings }
        let owed: UInt64 =
            deal.sale.map { $0.kilowattHours * WattHours.perDREC }
            ?? deliveries.reduce(0) { $0 + $1.wattHours }
        var differs: Bool = deal.validInvoices.contains { !terms.permits($0.terms) }
        if !differs, deal.isForward, terms.hasIRECs {
            differs = try await !ForwardIRECs.areRecorded(in: deal, client)
        }
        if differs || deal.account.hasForeignInvoice || deal.invoicedWattHours > owed {
            warnings.sentences.append(
                Phrase("The invoices do not match the agreed terms and the energy."))
        }
        if deal.isNegotiating || deal.stage == .agreed,
            try await forwardState(of: deal)?.hasLostDevices == true
        {
            warnings.sentences.append(Self.lostDevices)
        }
        if account == deal.buyer, let invoice = deal.account.payable.last {
            warnings.sentences += try await paymentWarnings(invoice, seller)
        }
        return warnings
    }

    private func holdWarnings(about deal: Deal) -> [Phrase] {
        deal.account.payable.filter(deal.isHeld).map { invoice in
            let cause = Phrase(
                "Invoice {number} may name the bank of the seller’s former sponsor or delegate.",
                ["number": PhraseValue.user(invoice.number)])
            let advice: Phrase =
                account == deal.buyer
                ? Phrase("Do not pay it. The seller has to send a new one.")
                : invoice.isDeposit
                    ? Phrase("Ask for the deposit again, with your own bank details.")
                    : Phrase("Credit it, and send a new one with your own bank details.")
            return Phrase(sentences: [cause, advice])
        }
    }

    static var lostDevices: Phrase {
        Phrase("The devices of this sale are sold or closed. They deliver no later energy.")
    }

    private func certificateWarnings(about deal: Deal) async throws -> SaleWarnings {
        guard let sale = deal.sale else { return SaleWarnings() }
        guard sale.status.isOpen else { return try await warnings(aboutDelivered: deal) }
        let parts: [Standing.Part] = try await client.standing(of: sale.ranges)
        let recalls: [V1.Recall] = try await client.recalls(of: parts)
        if !parts.faults.isEmpty,
            let doubt = try await doubt(about: deal, refusing: [.frozen, .doubted])
        {
            if sale.status == .paid, parts.contains(where: \.isRecalled),
                recalls.allSatisfy({ $0.producer == deal.seller })
            {
                let advice = Phrase(
                    "The sale is paid, so the seller must deliver it and then replace these.")
                return SaleWarnings(sentences: [Phrase(sentences: [doubt, advice])])
            }
            var advice = Phrase(
                "The sale cannot be delivered now. The buyer should not pay, and may cancel it.")
            if sale.status == .paid {
                advice = Phrase(
                    """
                    The sale is paid, but cannot be delivered now. The buyer may cancel it, and \
                    ask the seller for other certificates or a refund.
                    """)
            }
            return SaleWarnings(sentences: [Phrase(sentences: [doubt, advice])], stopsSale: true)
        }
        if let open = recalls.first {
            return SaleWarnings(sentences: [
                Phrase(
                    """
                    A reviewer believes that some energy of this sale is false. Wait until \
                    recall {number} is decided.
                    """,
                    ["number": open.entry.urlText])
            ])
        }
        guard let terms = deal.terms else { return SaleWarnings() }
        let found: Allocation = try await allocate(terms, of: deal.seller, in: sale.entry)
        guard found.shortage != nil else { return SaleWarnings() }
        let shortage: Phrase = Phrase(
            """
            Only {matching} of the {wanted} kWh that were requested are confirmed in escrow. A \
            device may be suspended, or the project page may have changed.
            """, ["matching": found.ranges.kilowattHours, "wanted": terms.kilowattHours])
        return SaleWarnings(sentences: [shortage])
    }

    /// Recalled D-RECs stop no payment, since their producer must replace them.
    private func warnings(aboutDelivered deal: Deal) async throws -> SaleWarnings {
        guard let fault = try await doubt(about: deal, refusing: [.frozen, .doubted]) else {
            return SaleWarnings()
        }
        guard let doubt = try await doubt(about: deal) else {
            return SaleWarnings(sentences: [fault])
        }
        return SaleWarnings(sentences: [doubt], stopsSale: deal.isUnsettled)
    }

    private func paymentWarnings(_ invoice: Invoice, _ seller: V1.Account?) async throws -> [Phrase]
    {
        let header: V1.DocumentHeader = invoice.document.header
        let since: UInt64 = now.rawValue - Self.takeoverWarningSeconds
        var warnings: [Phrase] = []
        // Compared with more than the last one, or a second invoice would hide the change.
        let earlier: [Invoice] = try await recentInvoices(of: header.author).filter {
            $0.document.header.number < header.number
        }
        let recent: Int = earlier.count { $0.document.header.time.rawValue >= since }
        if earlier.prefix(recent + 1).contains(where: { $0.bank != invoice.bank }) {
            warnings.append(
                Phrase("The bank details have changed. Confirm them by phone before you pay."))
        }
        if let time = seller?.recovery?.takenOver, time.rawValue >= since {
            warnings.append(
                Phrase(
                    """
                    The seller’s account was taken over with its recovery sheet on {day}. Call \
                    the seller before you pay.
                    """,
                    ["day": CivilDay(time)]))
        }
        if seller?.status == .suspended {
            warnings.append(Phrase("The seller is suspended. Only the initiative can deliver now."))
        }
        return warnings
    }
}

/// The reasons to be careful with a sale.
package struct SaleWarnings: Sendable {
    package var sentences: [Phrase] = []
    /// Whether doubted D-RECs keep the sale from being invoiced, paid or delivered.
    package var stopsSale: Bool = false
}
