import Localization

extension NoticeKind {
    /// The headlines about sales, documents and oversight.
    func business(_ amount: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .requestReceived: Phrase("{name} asks to buy certificates", ["name": name])
        case .saleMessage: Phrase("{name} sent a document about a sale", ["name": name])
        case .saleOpened:
            Phrase(
                "{name} accepted your request for {amount} kWh", ["name": name, "amount": amount])
        case .salePaid:
            Phrase("{name} reports a payment for {amount} kWh", ["name": name, "amount": amount])
        case .saleDelivered:
            Phrase("{who} delivered {amount} kWh", ["who": name, "amount": amount])
        case .saleCancelled:
            Phrase("{who} cancelled a sale of {amount} kWh", ["who": name, "amount": amount])
        case .paymentDue: Phrase("The payment for {amount} kWh is due soon", ["amount": amount])
        case .paymentOverdue: Phrase("The payment for {amount} kWh is overdue", ["amount": amount])
        case .invoiceDue: Phrase("Reserved energy of last month can be invoiced")
        case .papersReceived: Phrase("{name} wrote about device papers", ["name": name])
        case .papersApproved: Phrase("{name} approved your papers", ["name": name])
        case .approvalRevoked: Phrase("{name} revoked the approval of your papers", ["name": name])
        case .caseMessage: Phrase("{name} wrote in a case", ["name": name])
        case .reportReceived: Phrase("Somebody has reported a problem")
        case .pageWithdrawn: Phrase("{name} erased one of your project pages", ["name": name])
        case .deviceSuspended: Phrase("{name} suspended one of your devices", ["name": name])
        case .deviceUnconfirmed:
            Phrase("An inspection by {name} did not confirm one of your devices", ["name": name])
        case .deviceReinstated: Phrase("{name} reinstated one of your devices", ["name": name])
        case .recoveryPending:
            Phrase(
                "A new recovery sheet for your account applies in {count} day",
                plural: "A new recovery sheet for your account applies in {count} days",
                count: amount)
        case .recoveryChanged: Phrase("Your account’s recovery settings have changed")
        default: nil
        }
    }
}
