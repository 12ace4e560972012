package import Client
package import Ledger
import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The ledger's side of a forward sale.
package struct ForwardState: Sendable {
    package let reservation: V1.Reservation
    package let committed: Int
    /// The seller's devices that can still be committed.
    package let open: DeviceRanges
    /// Whether suspensions leave the sale no device that can deliver.
    package let isSuspended: Bool

    package var isDelivering: Bool { committed > 0 }
}

/// Invoices, and the checks that protect the buyer who pays them.
extension Business {
    /// The length of a number in a party's books.
    package static let numberLength: Int = 60
    private static let paymentDays: ClosedRange<UInt64> = 7...59
    private static let takeoverWarningSeconds: UInt64 = 30 * Timestamp.secondsPerDay

    /// Nil unless the request names a reservation of its buyer for the same quantity.
    package func forwardState(of deal: Deal) async throws -> ForwardState? {
        guard let terms = deal.terms, let entry = terms.reservation,
            let reservation = try await client.find(.reservation(entry)),
            reservation.buyer == deal.buyer, reservation.targetKilowattHours == terms.kilowattHours
        else { return nil }
        let devices: RequestedDevices = try await client.survey.requested(
            of: deal.seller, by: entry)
        let isOpen: Bool = ProtoReservationValue(reservation).takesAnswers(at: now)
        // The buyer can add devices to a reservation, but the price is for the page's only.
        var free: DeviceRanges = isOpen ? devices.free : DeviceRanges(kept: [])
        if free.count > 0, let number = terms.lines.first?.page {
            free = free.intersection(try await devicesOfPage(number) ?? DeviceRanges(kept: []))
        }
        if let requested = terms.lines.first?.devices { free = free.intersection(requested) }
        let canDeliver: Bool = free.count > 0 || devices.given.removing(devices.suspended).count > 0
        return ForwardState(
            reservation: reservation, committed: Int(devices.given.count), open: free,
            isSuspended: !canDeliver && devices.suspended.count > 0)
    }

    /// The account's forward sale that a reservation belongs to.
    ///
    /// - Throws: ``UnreadableDocument`` while a request that may name it cannot be read.
    package func sale(of reservation: V1.Reservation) async throws -> LogIndex? {
        var later: [V1.DocumentHeader] = []
        try await client.forEach(
            .documents(party: account, author: reservation.buyer, kind: .request)
        ) { header in
            if header.number > reservation.entry { later.append(header) }
            return header.number > reservation.entry
        }
        let requests: [OpenedDocument] = try await documents.open(later)
        if let found = requests.last(where: {
            SaleTerms($0.fields)?.reservation == reservation.entry
        }) {
            return found.header.thread
        }
        if requests.contains(where: { $0.status == .unavailable && !$0.header.withdrawn }) {
            throw UnreadableDocument(.unavailable)
        }
        return nil
    }

    /// The number of unanswered reservations among the account's latest 200 sales.
    package func reservationsOfOpenSales() async throws -> UInt64 {
        var count: UInt64 = 0
        for thread in try await threads(of: .request, after: nil).threads {
            guard let deal = Deal(thread, at: now), deal.seller == account, deal.stage != .declined,
                let state = try await forwardState(of: deal)
            else { continue }
            if !state.isDelivering, state.open.count > 0 { count += 1 }
        }
        return count
    }

    /// Committing devices without the sale would give their energy away without a price.
    package func requireNoSale(for entry: LogIndex) async throws {
        guard let reservation = try await client.find(.reservation(entry)),
            let number = try await sale(of: reservation)
        else { return }
        throw ClientFailure.refused(
            Phrase(
                "This reservation belongs to sale {number}. Answer it there.",
                ["number": "\(number.rawValue)"]),
            advice: "Use drec sale accept \(number.rawValue), or drec sale cancel.")
    }

    /// A forward sale's energy by month, latest first.
    package func deliveries(of deal: Deal) async throws -> [V1.Delivery] {
        guard deal.stage == .agreed, let entry = deal.terms?.reservation else { return [] }
        return try await client.all(.deliveries(to: entry, by: deal.seller))
    }

    /// The invoice that is due; nil if everything is invoiced.
    ///
    /// A forward sale invoices the energy of past months that earlier invoices lack, so late and
    /// withdrawn readings carry over by themselves.
    package func draft(for deal: Deal, _ deliveries: [V1.Delivery]) -> SaleTerms? {
        guard deal.stage == .agreed, var terms = deal.terms else {
            return deal.sale != nil && deal.stage != .cancelled && deal.validInvoices.isEmpty
                ? deal.terms : nil
        }
        let month: CivilMonth = CivilMonth(deal.day(at: now).start)
        let due: UInt64 = deliveries.filter { $0.month < month }.reduce(0) { $0 + $1.wattHours }
        guard due > deal.invoicedWattHours else { return nil }
        terms.lines[0].wattHours = due - deal.invoicedWattHours
        return terms
    }

    /// The end of the last day, which keeps clear of the ledger's bounds of 7 and 60 days.
    func dueDate(_ input: inout RequestReader) -> Timestamp {
        let days: UInt64 = input.decimal(.paymentDays, in: Self.paymentDays) ?? 30
        return Timestamp(CivilDay(now).start.rawValue + (days + 1) * Timestamp.secondsPerDay - 1)
    }

    /// The invoices among a seller's latest 200 messages that this account can read, newest first.
    package func recentInvoices(of seller: AccountID) async throws -> [Invoice] {
        let page = try await client.page(.documents(party: account, author: seller, kind: .message))
        return try await documents.open(page.items).compactMap(Invoice.init)
    }

    static func serialFields(_ lines: [[DRECRange]]) -> [String: String] {
        // The escrow on the ledger names those of a single line.
        guard lines.count > 1 else { return [:] }
        return Dictionary(
            uniqueKeysWithValues: lines.enumerated().map {
                ("serials.\($0)", $1.map(\.description).joined(separator: " "))
            })
    }

    func uploadInvoice(
        _ terms: SaleTerms, _ more: [String: String], due: Timestamp,
        as type: MessageType = .invoice, in deal: Deal, _ input: inout RequestReader,
        _ files: [DocumentFile]
    ) async throws -> AnyAction {
        var fields: [String: String] = terms.withoutDevices.fields.merging(more) { $1 }
        fields["number"] = try await unusedNumber(&input)
        fields["address"] = input.words(.address, isRequired: true)
        fields["bank"] = input.words(.bank, isRequired: true)
        fields["taxRate"] = "\(input.decimal(.taxRate, places: 2, in: Invoice.taxRates) ?? 0)"
        if input.text(.taxNote) != nil { fields["taxNote"] = input.words(.taxNote, limit: 500) }
        fields["due"] = due.description
        fields["billing"] = deal.request.fields["billing"]
        fields["order"] = deal.request.fields["order"]
        return try await upload(type, fields, about: deal.request, in: deal, &input, files: files)
    }

    func invoice(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Outcome {
        let deal: Deal = try await deal(&input, as: \.seller)
        try requireOwnDocuments(in: deal)
        guard input.text(.deposit) == nil else { return try await deposit(deal, &input, files) }
        let faults: Set<Standing.Verdict> =
            deal.sale?.status.isOpen == true ? [.frozen, .doubted] : [.doubted]
        if let doubt = try await doubt(about: deal, refusing: faults) {
            throw ClientFailure.refused(doubt)
        }
        guard let terms = draft(for: deal, try await deliveries(of: deal)) else {
            throw ClientFailure.refused(Phrase("There is nothing to invoice now."))
        }
        var due: Timestamp = dueDate(&input)
        if input.text(.paymentDays) == nil, let payBy = deal.sale?.payBy,
            CivilDay(payBy) > max(CivilDay(now), deal.day(at: now))
        {
            due = payBy
        }
        let invoice: AnyAction = try await uploadInvoice(
            terms, certificateFields(of: deal), due: due, in: deal, &input, files)
        return Outcome(number: try await submit(invoice), message: Phrase("The invoice is sent."))
    }

    /// The serials of the invoice that is replaced, or the series of a forward sale.
    private func certificateFields(of deal: Deal) async throws -> [String: String] {
        guard let entry = deal.terms?.reservation else {
            return deal.invoices.last?.document.fields.filter { $0.key.hasPrefix("serials.") }
                ?? [:]
        }
        let projects: [PoolID] = try await client.get(.reservation(entry)).projects
        let series: [SeriesID] = try await client.projects(projects).values.flatMap(\.series).map(
            \.id)
        return ["series": series.sorted().map { "DREC\($0)" }.joined(separator: ", ")]
    }

    private func deposit(_ deal: Deal, _ input: inout RequestReader, _ files: [DocumentFile])
        async throws -> Outcome
    {
        guard deal.stage == .agreed, let terms = deal.terms, let cost = terms.total else {
            throw InvalidRequest([
                .deposit: Phrase("Only an agreed sale of future energy takes a deposit.")
            ])
        }
        guard !deal.invoices.contains(where: \.isOpen) else {
            throw InvalidRequest([.deposit: Phrase("An invoice is still open.")])
        }
        guard try await forwardState(of: deal)?.isSuspended != true else {
            throw InvalidRequest([.deposit: Phrase("The devices of this sale are suspended.")])
        }
        let rate: UInt64 = input.decimal(.taxRate, places: 2, in: Invoice.taxRates) ?? 0
        let whole: Int128 = Invoice.total(of: cost, taxRate: rate).minor
        let limit: Money = Money(max(0, whole - deal.account.held.minor), terms.currency)
        let amount: Money = try input.amount(
            .deposit, upTo: limit,
            else: Phrase("Only {amount} of the order is not paid yet.", ["amount": limit]))
        let due: Timestamp = dueDate(&input)
        let request: AnyAction = try await uploadInvoice(
            terms, ["amount": "\(amount.minor)"], due: due, as: .deposit, in: deal, &input, files)
        return Outcome(
            number: try await submit(request),
            message: Phrase("The request for a deposit of {amount} is sent.", ["amount": amount]))
    }

    /// The D-RECs that are or were in escrow. Only the entry has those of a closed sale.
    package func ranges(of deal: Deal) async throws -> [DRECRange] {
        guard let sale = deal.sale else { return [] }
        if sale.status.isOpen { return sale.ranges.sorted() }
        guard case .openSale(let opening) = try await client.find(.entry(sale.entry))?.action
        else { return [] }
        return opening.ranges.sorted()
    }

    /// Why the D-RECs of the sale can be neither invoiced nor delivered now; nil if they can.
    private func doubt(about deal: Deal, refusing verdicts: Set<Standing.Verdict> = [.doubted])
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

    /// Reasons not to pay. The ledger cannot read the request, so it cannot check these.
    package func warnings(about deal: Deal, seller: V1.Account?, _ deliveries: [V1.Delivery])
        async throws -> SaleWarnings
    {
        var warnings: SaleWarnings = try await certificateWarnings(about: deal)
        guard let terms = deal.terms else { return warnings }
        let owed: UInt64 =
            deal.sale.map { $0.kilowattHours * WattHours.perDREC }
            ?? deliveries.reduce(0) { $0 + $1.wattHours }
        let differs: Bool = deal.validInvoices.contains {
            let stated: SaleTerms =
                deal.isForward ? $0.terms.with(kilowattHours: [terms.kilowattHours]) : $0.terms
            return stated.withoutDevices != terms.withoutDevices
        }
        if differs || deal.account.hasForeignInvoice || deal.invoicedWattHours > owed {
            warnings.sentences.append(
                Phrase("The invoices do not match the agreed terms and the energy."))
        }
        if account == deal.buyer, let invoice = deal.account.payable.last {
            warnings.sentences += try await paymentWarnings(invoice, seller)
        }
        return warnings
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
                recalls.allSatisfy({ $0.producer == deal.seller }), try await client.hasRules10()
            {
                let advice = Phrase(
                    "The sale is paid, so the seller must deliver it and then replace these.")
                return SaleWarnings(sentences: [Phrase(sentences: [doubt, advice])])
            }
            let advice: Phrase = Phrase(
                "The sale cannot be delivered now. The buyer should not pay, and may cancel it.")
            return SaleWarnings(sentences: [Phrase(sentences: [doubt, advice])], stopsSale: true)
        }
        if let open = recalls.first {
            return SaleWarnings(sentences: [
                Phrase(
                    """
                    A reviewer holds energy of this sale to be false. Await the end of recall \
                    {number}.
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
        let isUnsettled: Bool = deal.validInvoices.isEmpty || !deal.account.payable.isEmpty
        return SaleWarnings(sentences: [doubt], stopsSale: isUnsettled)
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
