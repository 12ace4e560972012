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
    case reject = "review-reject"
    case suspend = "device-suspend"
    case reinstate = "device-reinstate"
    case recover = "account-recover"
    case veto = "account-veto"
    case openRecall = "recall-open"
    case confirmRecall = "recall-confirm"
    case appeal = "recall-appeal"
    case uphold = "recall-uphold"
    case dismiss = "recall-dismiss"
    case replace = "recall-replace"
    case drawSample = "inspection-draw"
    case recordVisit = "inspection-record"
    case publishInspection = "inspection-publish"
    case declare = "account-declare"
    case openFacility = "pool-open"
    case requestCertificates = "registry-request"
    case finishStep = "registry-done"
    case changeSponsor = "account-sponsor"
    case extend = "sale-extend"
    case share = "sale-share"
    case closeDevices = "device-close"
    case issue = "readings-issue"
    case withdrawReadings = "readings-withdraw"
    case acceptReservation = "reservation-accept"
    case declineReservation = "reservation-decline"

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
        case .approve: "Approve devices, held readings or a company, and issue what waited."
        case .reject: "Decline papers or reject held readings, with a reason."
        case .suspend: "Suspend a device, as its owner's sponsor, the initiative or a member."
        case .reinstate: "Lift a device's suspension."
        case .recover: "Name a takeover key that applies after 14 days, or allow recovery."
        case .veto: "Cancel a pending change of a takeover key."
        case .openRecall: "As a reviewer, propose to recall the D-RECs of false readings."
        case .confirmRecall: "As a second reviewer, confirm a recall, which freezes its D-RECs."
        case .appeal: "As the producer or a holder, appeal to the initiative against a recall."
        case .uphold: "As the initiative, make a recall final after an appeal."
        case .dismiss: "As the initiative, end a recall. As a reviewer, withdraw one or object."
        case .replace: "Replace recalled D-RECs as their producer, or take yours as a holder."
        case .drawSample: "As a reviewer, draw a secret random sample of devices to visit."
        case .recordVisit: "Record what the visit of a drawn device found."
        case .publishInspection: "Publish an inspection's plan, sample and bound."
        case .declare:
            "Declare who owns your attributes, your trade account, or that credit adds up."
        case .openFacility:
            "Open the pool of a facility that a registry knows, and tie devices to it."
        case .requestCertificates:
            "Request those of the named registry certificates that are due."
        case .finishStep: "Report a step that you have taken at the registry, with its file."
        case .changeSponsor: "Agree to sponsor a client, or change to a sponsor that has agreed."
        case .share: "Send clients their missing statements, and return cancelled D-RECs to them."
        case .extend: "As the buyer of future energy, ask for the project's new devices too."
        case .closeDevices: "Close devices for good. Those that are closed are left alone."
        case .issue: "Issue all readings that are deferred, released, attested or approved by now."
        case .withdrawReadings: "Withdraw some devices' readings, and the D-RECs with their energy."
        case .acceptReservation: "Commit devices to a reservation; by default all that it asks for."
        case .declineReservation: "Decline a reservation, or some of its devices."
        }
    }

    /// The field that names what it acts on.
    package var subject: RequestField? {
        switch self {
        case .request, .publish, .send, .recover, .veto, .drawSample, .declare, .openFacility,
            .requestCertificates, .changeSponsor, .issue:
            nil
        case .finishStep: .certificates
        case .recordVisit, .publishInspection: .inspection
        case .release, .acceptReservation, .declineReservation: .reservation
        case .openRecall, .closeDevices, .withdrawReadings: .devices
        case .confirmRecall, .appeal, .uphold, .dismiss, .replace: .recall
        case .withdraw, .approve, .reject: .document
        case .suspend, .reinstate: .device
        case .counter, .agree, .accept, .invoice, .credit, .receipt, .refund, .paid, .deliver,
            .cancel, .message, .dispute, .extend, .share:
            .sale
        }
    }

    /// The fields apart from the subject and the files.
    package var fields: [RequestField] {
        switch self {
        case .request:
            [
                .page, .seller, .kilowattHours, .price, .currency, .billing, .note, .region,
                .country, .offTaker, .deviceKind, .vintage, .minGrade, .firstDay, .lastDay,
                .orderNumber, .irec, .tradeAccount,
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
                .minimumOrder, .price, .currency, .removePhotos, .consent, .irecPrice,
                .ownAttributes, .notTraded, .addDevices,
            ]
        case .send:
            [.to, .subject, .note, .devices, .thread, .replaces, .ownAttributes, .notTraded]
        case .declare: [.ownAttributes, .notTraded, .tradeAccount, .creditAddsUp]
        case .changeSponsor: [.client, .to]
        case .acceptReservation, .declineReservation: [.devices]
        case .openFacility:
            [
                .programme, .country, .facility, .attested, .devices, .from, .ownAttributes,
                .notTraded, .tradeAccount,
            ]
        case .requestCertificates: [.certificates, .programme]
        case .finishStep: [.note]
        case .approve:
            [.devices, .from, .meters, .declineOthers, .note, .commitment, .revoke, .confirmed]
        case .reject: [.devices, .note]
        case .suspend: [.reason, .note]
        case .recover: [.owner, .takeoverKey, .allowRecovery, .name]
        case .veto: [.owner]
        case .openRecall: [.from, .until, .note, .to]
        case .confirmRecall: [.note, .confirmed]
        case .withdrawReadings: [.from, .until, .confirmed]
        case .drawSample: [.from, .until, .draws, .producer, .buyer, .deadline]
        case .recordVisit: [.device, .outcome, .supported, .note]
        case .publishInspection: [.confirmed]
        case .appeal, .uphold, .dismiss: [.note]
        case .replace: [.devices, .settled]
        case .issue: [.declared]
        case .paid, .withdraw, .reinstate, .extend, .share, .closeDevices: []
        }
    }

    /// The description of a field in a command's help and in OpenAPI.
    package func help(for field: RequestField) -> String {
        switch (self, field) {
        case (.changeSponsor, .to): "As the client: the new sponsor."
        case (.changeSponsor, .client): "As the new sponsor: the client."
        case (.openFacility, .country): "The facility's country; by default that of its devices."
        case (.openFacility, .from):
            "The first day of their energy; by default all that is not issued."
        case (.declare, .tradeAccount):
            "Your account's code at the registry, or none. It is public."
        case (.recover, .name): "With --owner A1: the legal name of the initiative's successor."
        case (.openRecall, .from): "The first day of the false readings; by default all are false."
        case (.openRecall, .until): "The day before which they end; by default they do not."
        case (.openRecall, .to): "A second reviewer, who can then read the case."
        case (.replace, .devices): "As the producer: give only D-RECs of these devices."
        case (.replace, .settled): "As a holder: waive a final debt, for instance after a refund."
        case (.approve, .confirmed): "Revised papers need this, or their commitment."
        case (.withdrawReadings, .from):
            "The first day. A reading belongs to the local day of its middle."
        case (.withdrawReadings, .confirmed):
            "Without it the response only states what would be withdrawn."
        case (.drawSample, .from): "The first day of the energy to inspect."
        case (.drawSample, .until), (.withdrawReadings, .until): "The day before which it ends."
        case (.recordVisit, .note): "What you saw. The owner and the initiative read it."
        case (.publishInspection, .confirmed): "Without it the response only states the bound."
        case (.approve, .document), (.reject, .document):
            "The number of papers, or the entry of held readings."
        case (.approve, .devices), (.reject, .devices):
            "Only these devices of the papers, such as D5..9,D12."
        case (.approve, .note), (.reject, .note), (.openRecall, .note): "Your reason."
        case (_, .note) where subject == .recall: "Your reason."
        default: field.help
        }
    }

    package var allFields: [RequestField] { (subject.map { [$0] } ?? []) + fields }

    package var takesFiles: Bool {
        [
            .accept, .invoice, .credit, .message, .dispute, .publish, .send, .openRecall, .appeal,
            .recordVisit, .finishStep,
        ].contains(self)
    }

    /// A key needs one of these to try it. The ledger has the last word.
    package var roles: KeyRoles {
        switch self {
        case .publish, .openFacility, .closeDevices: .devices
        case .issue, .withdrawReadings: .metering
        case .declare: [.devices, .trading]
        case .finishStep: [.devices, .trading, .attesting]
        case .send: [.admin, .devices, .attesting]
        case .withdraw: .all
        case .approve, .reject, .dismiss: [.admin, .attesting]
        case .openRecall, .confirmRecall, .drawSample, .recordVisit, .publishInspection: .attesting
        case .replace, .requestCertificates, .extend, .share, .acceptReservation,
            .declineReservation:
            .trading
        case .appeal, .uphold, .dispute, .release, .suspend, .reinstate, .recover, .veto,
            .changeSponsor:
            .admin
        case .deliver, .cancel: [.trading, .admin]
        case .request, .counter, .agree, .accept, .invoice, .credit, .receipt, .refund, .paid,
            .message:
            .trading
        }
    }
}
