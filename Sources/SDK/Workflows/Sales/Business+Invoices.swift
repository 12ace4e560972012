package import Client
package import Ledger
import LedgerSchema
import Localization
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

/// Invoices, and the state of a forward sale that they follow from.
extension Business {
    /// The length of a number in a party's books.
    package static let numberLength: Int = 60
    private static let paymentDays: ClosedRange<UInt64> = 7...59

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
            $0.sale.terms?.reservation == reservation.entry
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
    package func draft(for deal: Deal, _ deliveries: [V1.Delivery]) async throws -> SaleDocument? {
        guard var terms = deal.terms?.withoutDevices else { return nil }
        guard deal.stage == .agreed, let entry = terms.reservation else {
            guard deal.sale != nil, deal.stage != .cancelled, deal.validInvoices.isEmpty else {
                return nil
            }
            var draft: SaleDocument = .init(terms)
            draft.serials = deal.invoices.last?.document.sale.serials ?? []
            if terms.hasIRECs {
                draft.irecs = try await IRECNumbers(of: ranges(of: deal), client).text
            }
            return draft
        }
        let month: CivilMonth = .init(deal.day(at: now).start)
        let due: UInt64 = deliveries.filter { $0.month < month || terms.hasIRECs }.reduce(0) {
            $0 + $1.wattHours
        }
        guard due > deal.invoicedWattHours else { return nil }
        terms.lines[0].wattHours = due - deal.invoicedWattHours
        let reservation: V1.Reservation = try await client.get(.reservation(entry))
        if terms.hasIRECs {
            return try await ForwardIRECs(reservation, client).draft(
                upTo: terms, after: deal.validInvoices)
        }
        var draft: SaleDocument = .init(terms)
        draft.series = try await client.projects(reservation.projects).values.flatMap(\.series).map(
            \.id
        ).sorted().map { "DREC\($0)" }.joined(separator: ", ")
        return draft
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

    func uploadInvoice(
        _ draft: SaleDocument, due: Timestamp,
        as type: MessageType = .invoice, in deal: Deal, _ input: inout RequestReader,
        _ files: [DocumentFile]
    ) async throws -> AnyAction {
        var invoice: SaleDocument = draft
        invoice.number = try await unusedNumber(&input)
        invoice.address = input.words(.address, isRequired: true)
        invoice.bank = input.words(.bank, isRequired: true)
        invoice.taxRate = input.decimal(.taxRate, places: 2, in: Invoice.taxRates) ?? 0
        invoice.taxNote = input.words(.taxNote, limit: 500)
        invoice.due = due
        invoice.billing = deal.request.sale.billing
        invoice.order = deal.request.sale.order
        return try await upload(type, invoice, about: deal.request, in: deal, &input, files: files)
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
        guard let draft = try await draft(for: deal, deliveries(of: deal)) else {
            throw ClientFailure.refused(Phrase("There is nothing to invoice now."))
        }
        var due: Timestamp = dueDate(&input)
        if input.text(.paymentDays) == nil, let payBy = deal.sale?.payBy,
            CivilDay(payBy) > max(CivilDay(now), deal.day(at: now))
        {
            due = payBy
        }
        let invoice: AnyAction = try await uploadInvoice(
            draft, due: due, in: deal, &input, files)
        return Outcome(
            number: try await submit(numbered: invoice, &input),
            message: Phrase("The invoice is sent."))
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
        var draft: SaleDocument = .init(terms.withoutDevices)
        draft.amount = amount.minor
        let request: AnyAction = try await uploadInvoice(
            draft, due: due, as: .deposit, in: deal, &input, files)
        return Outcome(
            number: try await submit(numbered: request, &input),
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
}
