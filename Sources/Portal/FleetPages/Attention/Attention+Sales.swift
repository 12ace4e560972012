import LedgerSchema
import Localization
import Markup
package import PortalCore

/// The entries about sales, reports and recovery.
extension Attention {
    static func sales(_ kind: OpenWork, _ count: UInt64) -> Attention? {
        let (title, stage): (Phrase?, String) =
            switch kind {
            case .requestsToAnswer: (Phrase("A buyer asks for your certificates"), "requested")
            case .salesToInvoice: (Phrase("A sale has no invoice yet"), "unpaid")
            case .salesToPay: (Phrase("Certificates are held for you until you pay"), "unpaid")
            case .salesToDeliver: (Phrase("A sale has a payment, and is not delivered yet"), "paid")
            default: (nil, "")
            }
        return title.map {
            Attention(
                .money, .good, $0,
                Phrase(
                    "{count} sale is waiting for you.",
                    plural: "{count} sales are waiting for you.", count: count),
                Phrase("View sales"), to: .sales.with("stage", "\(stage)"))
        }
    }

    static func papers(_ count: UInt64) -> Attention {
        Attention(
            .scales, .waiting, Phrase("Device papers are awaiting your review"),
            Phrase("{count} document", plural: "{count} documents", count: count),
            Phrase("Device papers"), to: .reviews)
    }

    package static let reports: Attention = Attention(
        .warning, .waiting, Phrase("Somebody has reported a problem"),
        Phrase("Forward the report, or delete it."),
        Phrase("Cases"), to: .cases)

    package static func outdatedReport(for beneficiary: String, at path: PortalURL) -> Attention {
        Attention(
            .warning, .bad, Phrase("Renew the report"),
            Phrase(
                "The report for {name} counts energy that is recalled or frozen.",
                ["name": PhraseValue.user(beneficiary)]),
            Phrase("Open the report"), to: path
        ).asStep
    }

    package static let unsentRequests: Attention = Attention(
        .tag, .waiting, Phrase("Some requests are not sent yet"),
        Phrase("They are still in your basket."),
        Phrase("Your basket"), to: .basket
    ).asStep

    /// Everybody is warned, but only the account's own administrators can cancel it.
    package static func pendingRecovery(mayCancel: Bool) -> Attention {
        let title: Phrase = Phrase("A new recovery sheet is pending")
        guard mayCancel else {
            return Attention(
                .warning, .waiting, title,
                Phrase("It can take the account over. Tell one of the account’s administrators."),
                Phrase("People"), to: .people)
        }
        return Attention(
            .warning, .waiting, title,
            Phrase("Cancel it unless you know who has it: it can take the account over."),
            Phrase("Keys and recovery"), to: .keys)
    }
}
