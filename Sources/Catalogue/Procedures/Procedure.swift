package import Ledger

/// A step of a sale, or of the oversight of accounts and devices. Its command, its form and its
/// token route all follow from this description. The raw value is the route's last part.
package enum Procedure: String, CaseIterable, Sendable {
    case request = "sale-request"
    case counter = "sale-counter"
    case agree = "sale-agree"
    case accept = "sale-accept"
    case invoice = "sale-invoice"
    case credit = "sale-credit"
    case receipt = "sale-receipt"
    case refund = "sale-refund"
    case paid = "sale-paid"
    case deliver = "sale-deliver"
    case cancel = "sale-cancel"
    case message = "sale-message"
    case dispute = "sale-dispute"
    case release = "sale-release"
    case publish = "page-publish"
    case send = "document-send"
    case withdraw = "document-withdraw"
    case approve = "document-approve"
    case suspend = "device-suspend"
    case reinstate = "device-reinstate"
    case recover = "account-recover"
    case veto = "account-veto"

    package static let invoiceFields: [RequestField] = [
        .invoiceNumber, .address, .bank, .taxRate, .taxNote, .paymentDays,
    ]

    package var summary: String {
        switch self {
        case .request: "Ask a seller for D-RECs, or with a period for a project's future energy."
        case .counter: "As the seller, answer a request with another price or quantity."
        case .agree: "As the buyer, agree to a counter-offer."
        case .accept: "As the seller, accept a request: escrow and invoice, or commit the devices."
        case .invoice: "Send the invoice that is due for a sale, or ask for a deposit."
        case .credit: "Cancel or reduce an invoice with a credit note."
        case .receipt: "As the seller, record money that has arrived."
        case .refund: "As the seller, record money that you have paid back."
        case .paid: "As the buyer, mark a sale as paid."
        case .deliver: "Deliver the D-RECs in escrow to their buyer."
        case .cancel: "Cancel a sale, or withdraw or decline a request."
        case .message: "Write to the other party of a sale."
        case .dispute: "Send a sale's documents to the initiative, for a decision."
        case .release: "As the initiative, end a reservation or release some of its devices."
        case .publish: "Publish a project page, or change one."
        case .send: "Send a case, papers about devices, or a reply."
        case .withdraw: "Withdraw a document. Nodes erase pages, papers and cases."
        case .approve: "Approve a company or devices on their papers, and issue what waited."
        case .suspend: "Suspend a device, as its owner's sponsor or as the initiative."
        case .reinstate: "Lift a device's suspension."
        case .recover: "Name a takeover key that applies after 14 days, or allow recovery."
        case .veto: "Cancel a pending change of a takeover key."
        }
    }

    /// The field that names what it acts on.
    package var subject: RequestField? {
        switch self {
        case .request, .publish, .send, .recover, .veto: nil
        case .release: .reservation
        case .withdraw, .approve: .document
        case .suspend, .reinstate: .device
        case .counter, .agree, .accept, .invoice, .credit, .receipt, .refund, .paid, .deliver,
            .cancel, .message, .dispute:
            .sale
        }
    }

    /// The fields apart from the subject and the files.
    package var fields: [RequestField] {
        switch self {
        case .request:
            [
                .page, .seller, .kilowattHours, .price, .currency, .billing, .note, .region,
                .country, .offTaker, .deviceKind, .vintage, .firstDay, .lastDay, .orderNumber,
            ]
        case .counter: [.price, .kilowattHours, .note]
        case .agree: [.orderNumber]
        case .accept: Self.invoiceFields + [.afterDeposit, .note]
        case .invoice: Self.invoiceFields + [.deposit, .note]
        case .credit: [.invoice, .invoiceNumber, .amount, .note]
        case .receipt: [.invoice, .amount, .day, .overpaid]
        case .refund: [.amount, .day, .note]
        case .message, .dispute: [.note]
        case .deliver, .cancel: [.note, .thread]
        case .release: [.devices, .note, .thread]
        case .publish:
            [
                .page, .name, .story, .place, .peopleServed, .goals, .devices, .spot, .forward,
                .minimumOrder, .price, .currency, .removePhotos, .consent,
            ]
        case .send: [.to, .subject, .note, .devices, .thread, .replaces]
        case .approve: [.from, .meters, .commitment, .revoke]
        case .suspend: [.reason, .note]
        case .recover: [.owner, .takeoverKey, .allowRecovery]
        case .veto: [.owner]
        case .paid, .withdraw, .reinstate: []
        }
    }

    package var allFields: [RequestField] { (subject.map { [$0] } ?? []) + fields }

    package var takesFiles: Bool {
        [.accept, .invoice, .credit, .message, .dispute, .publish, .send].contains(self)
    }

    /// A key needs one of these to try it. The ledger has the last word.
    package var roles: KeyRoles {
        switch self {
        case .publish: .devices
        case .send: [.admin, .devices, .attesting]
        case .withdraw: .all
        case .approve: [.admin, .attesting]
        case .dispute, .release, .suspend, .reinstate, .recover, .veto: .admin
        case .deliver, .cancel: [.trading, .admin]
        case .request, .counter, .agree, .accept, .invoice, .credit, .receipt, .refund, .paid,
            .message:
            .trading
        }
    }
}
