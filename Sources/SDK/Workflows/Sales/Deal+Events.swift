import Client
import LedgerSchema
import Localization
import Primitives
import Wire

extension Deal {
    /// The story of the sale, oldest first.
    package var events: [SaleEvent] {
        var events: [SaleEvent] = thread.documents.map(event)
        guard let sale else { return events }
        func insert(_ event: SaleEvent, before isLater: (OpenedDocument) -> Bool) {
            let index: Int? = events.firstIndex { $0.document.map(isLater) ?? false }
            events.insert(event, at: index ?? events.endIndex)
        }
        insert(SaleEvent(kind: .escrowed(sale.kilowattHours), actor: seller, time: sale.opened)) {
            $0.header.number > sale.entry
        }
        if let time = sale.paid, !isMarkedPaidBySeller {
            insert(SaleEvent(kind: .reportedPayment, actor: buyer, time: time)) { document in
                document.header.time > time || sale.closed.map(document.follows) == true
            }
        }
        if let time = sale.closed {
            insert(closing(sale, at: time)) { $0.follows(closingAt: time) }
        }
        return events
    }

    /// Whether the ledger's "paid" came with a receipt.
    package var isMarkedPaidBySeller: Bool {
        thread.documents.contains { $0.header.author == seller && $0.sale.bindsSeller }
    }

    private func closing(_ sale: V1.Sale, at time: Timestamp) -> SaleEvent {
        let isDelivered: Bool = sale.status == .delivered
        var event: SaleEvent = SaleEvent(
            kind: isDelivered ? .delivered(sale.kilowattHours) : .cancelled, actor: nil, time: time)
        event.details = account.entries.filter { $0.document == nil }.map {
            isDelivered
                ? Phrase("{amount} is recorded as received.", ["amount": $0.total])
                : Phrase("The invoice is credited with {amount}.", ["amount": $0.magnitude])
        }
        return event
    }

    private func event(_ document: OpenedDocument) -> SaleEvent {
        var event: SaleEvent = SaleEvent(
            kind: kind(of: document), actor: document.header.author, time: document.header.time,
            document: document)
        switch event.kind {
        case .requested, .countered, .agreed, .invoiced:
            event.details = [document.sale.terms?.sentence].compactMap(\.self)
        case .accepted: event.details = [terms?.sentence].compactMap(\.self)
        default: break
        }
        return event
    }

    private func kind(of document: OpenedDocument) -> SaleEvent.Kind {
        guard document.status == .found else { return .unknown }
        if document.header.kind == .request { return isAgreement(document) ? .agreed : .requested }
        if document.type == .note { return .wrote }
        if document.type == .paid, document.header.author == buyer { return .reportedPayment }
        guard document.header.author == seller else { return .unknown }
        let number: LogIndex = document.header.number
        let entry: BookEntry? = account.entries.first { $0.document?.header.number == number }
        let kind: SaleEvent.Kind? =
            switch document.type {
            case .counter: .countered
            case .declined: .declined
            case .accepted: .accepted
            case .invoice: entry.map { .invoiced($0.total) }
            case .receipt, .payment: entry.map { .received($0.total) }
            case .refund: entry.map { .refunded($0.magnitude) }
            case .deposit:
                account.deposits.first { $0.document.header.number == number }
                    .map { .askedForDeposit($0.total) }
            case .credit:
                invoices.flatMap(\.creditNotes).first { $0.document.header.number == number }
                    .map { .credited($0.total) }
            case .unpaidDelivery: .deliveringUnpaid
            case .note, .paid, nil: nil
            }
        return kind ?? .unknown
    }
}
