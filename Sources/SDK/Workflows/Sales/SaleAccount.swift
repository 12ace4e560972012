import Client
package import LedgerSchema
import Primitives
import Wire

/// The money of one sale: its entries in order, and the invoices that they settle.
///
/// Each entry follows from the steps before it alone, so a closed month stays as it was.
package struct SaleAccount: Sendable {
    package let currency: Currency
    package private(set) var entries: [BookEntry] = []
    package private(set) var invoices: [Invoice] = []
    /// The requests for a deposit. They ask for money, but the buyer does not owe it yet.
    package private(set) var deposits: [Invoice] = []
    /// Empty unless clients have a part. A deposit is shared when an invoice takes it.
    package private(set) var producerShares: [ProducerShare] = []
    private var shared: [AccountID: ProducerShare.Amounts] = [:]
    /// Whether an invoice was left out because of its currency.
    private(set) var hasForeignInvoice: Bool = false
    private(set) var utcOffset: Int = 0
    /// The buyer's money that no invoice has taken.
    private var unassigned: Int128 = 0
    private var netReceived: Int128 = 0
    /// Once the seller records payments itself, a delivery no longer confirms the buyer's report.
    private var recordsPayments: Bool = false
    /// False while all messages are from release 0.12.0 or earlier, whose deliveries booked the
    /// invoice as paid. Those books must stay as they were.
    private(set) var statesPayments: Bool = false
    /// The initiative's delivery says nothing about the seller's bank account, in any release.
    private let isDeliveryImposed: Bool
    /// In those releases, a delivery before the first invoice paid that invoice.
    private var paysNextInvoice: Bool = false
    /// The balance that the buyer reported as paid, if the seller has sent anything since.
    private var reportedPayment: Int128?

    init(
        _ fromSeller: [OpenedDocument], sale: V1.Sale?, isDeliveryImposed: Bool, currency: Currency
    ) {
        self.isDeliveryImposed = isDeliveryImposed
        self.currency = currency
        var closing: V1.Sale? = sale?.closed == nil ? nil : sale
        for document in fromSeller {
            if let sale = closing, let time = sale.closed, document.follows(closingAt: time) {
                close(sale)
                shareLatestEntry()
                closing = nil
            }
            apply(document)
            shareLatestEntry()
        }
        if let closing { close(closing) }
        shareLatestEntry()
    }

    private mutating func shareLatestEntry() {
        guard let entry = entries.last,
            !shared.isEmpty || invoices.last?.document.sale.producers.isEmpty == false
        else { return }
        var totals: [AccountID: ProducerShare.Amounts] = shared.mapValues { _ in .init() }
        for (producer, part) in invoices.flatMap(\.producerAmounts) {
            totals[producer, default: .init()].add(part)
        }
        for (producer, total) in totals.sorted(by: { $0.key < $1.key })
        where total != shared[producer] {
            var change: ProducerShare.Amounts = total
            change.add(shared[producer, default: .init()], times: -1)
            producerShares.append(
                ProducerShare(producer: producer, kind: entry.kind, day: entry.day, amounts: change)
            )
        }
        shared = totals
    }

    // MARK: Sums

    /// Not negative.
    package func sum(of kinds: BookEntry.Kind...) -> Money {
        let chosen: [BookEntry] = entries.filter { kinds.contains($0.kind) }
        return Money(abs(chosen.reduce(0) { $0 + $1.total.minor }), currency)
    }

    /// Invoiced, less credited and received, plus refunded. Below 0 it is the buyer's money.
    package var balance: Money {
        Money(invoices.reduce(-unassigned) { $0 + $1.balance.minor }, currency)
    }

    /// Received and not refunded.
    package var held: Money {
        Money(sum(of: .deposit, .payment).minor - sum(of: .refund).minor, currency)
    }

    package var surplus: Money { Money(unassigned, currency) }

    /// The open invoices and the open request for a deposit, oldest first.
    package var payable: [Invoice] { (invoices + deposits).filter(\.isOpen) }

    /// The money that the seller still asks for.
    package var receivable: Money { Money(payable.reduce(0) { $0 + $1.balance.minor }, currency) }

    /// The subject of money that arrives while nothing is open.
    package var latestRequest: Invoice? { invoices.last ?? deposits.last }

    // MARK: Steps

    private mutating func apply(_ document: OpenedDocument) {
        utcOffset = document.sale.utcOffset ?? utcOffset
        statesPayments = statesPayments || document.sale.statesPayments
        if reportedPayment == nil, document.sale.sawPaid, statesPayments || balance.minor > 0 {
            reportedPayment = statesPayments ? requestedPayment : balance.minor
        }
        let index: Int? = invoices.firstIndex { $0.document.header.number == document.refers }
        switch document.type {
        case .invoice, .deposit: if let invoice = Invoice(document) { add(invoice) }
        case .credit: if let index { credit(index, by: document) }
        case .receipt, .payment: receive(document, for: index)
        case .refund: refund(document)
        default: break
        }
    }

    private mutating func add(_ new: Invoice) {
        guard new.net.currency == currency else {
            hasForeignInvoice = true
            return
        }
        if let last = deposits.indices.last, deposits[last].isOpen {
            deposits[last].isCancelled = true
        }
        guard !new.isDeposit else { return deposits.append(new) }
        var invoice: Invoice = new
        invoice.prepaid = surplus
        invoices.append(invoice)
        let shares: [BookEntry.Share] = zip(new.terms.lines, new.shares(of: new.net.minor)).map {
            BookEntry.Share(project: $0.name, wattHours: Int128($0.wattHours), net: $1)
        }
        entries.append(
            BookEntry(
                kind: .invoice, day: new.document.day, total: new.total, shares: shares,
                document: new.document, invoice: new.number))
        assign()
        if paysNextInvoice, !statesPayments {
            paysNextInvoice = false
            book(.payment, balance.minor, on: new.document.day, about: new)
        }
    }

    private mutating func credit(_ index: Int, by note: OpenedDocument) {
        let invoice: Invoice = invoices[index]
        guard !invoice.isCredited else { return }
        let rest: Int128 = invoice.creditable.minor
        let amount: Int128 = min(note.sale.amount ?? rest, rest)
        let before: Int128 = invoice.total.minor - rest
        let net: Int128 = invoice.beforeTax(before + amount) - invoice.beforeTax(before)
        invoices[index].creditNotes.append(
            Invoice.CreditNote(
                document: note, net: Money(net, currency), total: Money(amount, currency),
                isFinal: amount == rest))
        // After a cancellation the note only documents the entry that exists.
        if !invoice.isCancelled { reduce(index, by: amount, on: note.day, note) }
    }

    private mutating func reduce(
        _ index: Int, by amount: Int128, on day: CivilDay, _ note: OpenedDocument?
    ) {
        var invoice: Invoice = invoices[index]
        let before: [Int128] = invoice.shares(of: invoice.beforeTax(invoice.credited))
        invoice.credited += amount
        invoice.isCancelled = invoice.credited == invoice.total.minor
        let after: [Int128] = invoice.shares(of: invoice.beforeTax(invoice.credited))
        let shares: [BookEntry.Share] = invoice.terms.lines.enumerated().map { position, line in
            BookEntry.Share(
                project: line.name, wattHours: invoice.isCancelled ? -Int128(line.wattHours) : 0,
                net: before[position] - after[position])
        }
        let freed: Int128 = max(0, invoice.paid + invoice.credited - invoice.total.minor)
        invoice.paid -= freed
        unassigned += freed
        invoices[index] = invoice
        entries.append(
            BookEntry(
                kind: note == nil ? .cancellation : .credit, day: day,
                total: Money(-amount, currency), shares: shares, document: note,
                invoice: invoice.number))
        assign()
    }

    /// A receipt pays the rest of its invoice, and a payment states its amount.
    private mutating func receive(_ document: OpenedDocument, for index: Int?) {
        let deposit: Int? = deposits.firstIndex { $0.document.header.number == document.refers }
        guard let subject = index.map({ invoices[$0] }) ?? deposit.map({ deposits[$0] }) else {
            return
        }
        let amount: Int128 = document.sale.amount ?? subject.balance.minor
        if let deposit { deposits[deposit].paid += min(amount, subject.balance.minor) }
        if document.sale.utcOffset != nil { recordsPayments = true }
        book(
            deposit == nil ? .payment : .deposit, amount, on: document.bookingDay, about: subject,
            document)
    }

    private mutating func refund(_ document: OpenedDocument) {
        guard let subject = latestRequest, let amount = document.sale.amount else { return }
        book(.refund, -min(amount, held.minor), on: document.bookingDay, about: subject, document)
    }

    private mutating func close(_ sale: V1.Sale) {
        guard let time = sale.closed else { return }
        let day: CivilDay = CivilDay(time, utcOffset: utcOffset)
        if sale.status == .cancelled {
            for (index, invoice) in invoices.enumerated() where !invoice.isCancelled {
                reduce(index, by: invoice.total.minor - invoice.credited, on: day, nil)
            }
            return
        }
        let isSellersReceipt: Bool = !statesPayments && !isDeliveryImposed
        guard !recordsPayments, sale.paid != nil || isSellersReceipt else { return }
        guard let last = invoices.last else {
            paysNextInvoice = true
            return
        }
        let amount: Int128 = reportedPayment ?? requestedPayment
        if amount > 0 { book(.payment, amount, on: day, about: last) }
    }

    /// The amount that a buyer means by "paid", even if its invoice is being replaced.
    private var requestedPayment: Int128 {
        guard let last = invoices.last else { return 0 }
        return last.isCancelled ? last.total.minor - held.minor : balance.minor
    }

    /// The amount that stays open if the sale is delivered now.
    func receivable(afterDeliveryOf sale: V1.Sale) -> Money {
        guard !recordsPayments, sale.paid != nil else { return receivable }
        return Money(max(0, receivable.minor - (reportedPayment ?? requestedPayment)), currency)
    }

    // MARK: Money

    private mutating func book(
        _ kind: BookEntry.Kind, _ amount: Int128, on day: CivilDay, about subject: Invoice,
        _ document: OpenedDocument? = nil
    ) {
        guard amount != 0 else { return }
        unassigned += amount
        assign(first: subject)
        // Tax is taken from the whole account, since a corrected invoice may have another rate.
        let all: Int128 = invoices.reduce(subject.beforeTax(unassigned)) {
            $0 + $1.beforeTax($1.paid)
        }
        let net: Int128 = min(max(all - netReceived, min(0, amount)), max(0, amount))
        let before: [Int128] = subject.shares(of: netReceived)
        netReceived += net
        let after: [Int128] = subject.shares(of: netReceived)
        let shares: [BookEntry.Share] = subject.terms.lines.enumerated().map {
            BookEntry.Share(project: $1.name, net: after[$0] - before[$0])
        }
        entries.append(
            BookEntry(
                kind: kind, day: day, total: Money(amount, currency), shares: shares,
                document: document, invoice: subject.number))
    }

    /// Pays the oldest invoices. A refund beyond the surplus reopens the latest.
    private mutating func assign(first preferred: Invoice? = nil) {
        for index in invoices.indices.reversed() where unassigned < 0 {
            let taken: Int128 = min(invoices[index].paid, -unassigned)
            invoices[index].paid -= taken
            unassigned += taken
        }
        let named: [Int] = invoices.indices.filter {
            invoices[$0].document.header.number == preferred?.document.header.number
        }
        for index in named + Array(invoices.indices) where unassigned > 0 {
            let given: Int128 = min(invoices[index].balance.minor, unassigned)
            invoices[index].paid += given
            unassigned -= given
        }
    }
}
