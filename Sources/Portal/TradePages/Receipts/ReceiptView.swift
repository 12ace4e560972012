import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The outcome of a signature.
enum ReceiptView {
    /// `wasRepeated` means that the form had been signed before, and was not signed again.
    case final(LogIndex, summary: Phrase, isRedemption: Bool, wasRepeated: Bool)
    /// A move of certificates that took several transactions.
    case several(transactions: UInt64)
    case pending
    case refused(Phrase)
    case unknownTransaction
    case unknownEntry

    var page: PortalPage {
        switch self {
        case .final(let entry, let summary, let isRedemption, let wasRepeated):
            let link: HTML =
                isRedemption
                ? .linkButton(
                    "/redemptions/\(entry.rawValue)", tr("See and print the statement"),
                    isPrimary: true)
                : .linkButton(
                    "/entries/\(entry.rawValue)", tr("See it on the ledger"), isPrimary: true)
            let state =
                wasRepeated
                ? tr(
                    "It was not signed again. To repeat it, start a new form."
                )
                : tr("It is signed, and final.")
            let title = wasRepeated ? Phrase("This was already done") : Phrase("Done")
            return card(title, .task(.check, .good, HTML(summary), state), link)
        case .several(let count):
            let summary: HTML = tr(
                "All certificates were moved, in {count} transactions.", ["count": count])
            return card(
                Phrase("Done"), .task(.check, .good, summary, tr("It is signed, and final.")))
        case .pending: return pendingPage
        case .refused(let reason):
            return .problem(
                Phrase("Refused by the ledger"),
                "<p>\(reason)</p><p>\(tr("Nothing was changed."))</p>", .conflict)
        case .unknownTransaction:
            let advice = tr(
                """
                Pending transactions expire after an hour. If this member’s node was restarted in \
                the meantime, another node may still submit it within that hour, so wait until \
                then before you try again.
                """)
            return card(
                Phrase("Not found on the ledger"),
                .task(.help, .waiting, tr("Nothing was done so far."), advice))
        case .unknownEntry:
            return .problem(Phrase("No such receipt"), tr("It is not on the ledger."), .notFound)
        }
    }

    private var pendingPage: PortalPage {
        let state = tr("It is signed, but does not count until the network confirms it.")
        let advice = tr(
            """
            The network is busy, or too few members are online. Do not do it again: this page will \
            show the result, and you can close it meanwhile.
            """)
        var page = card(Phrase("Received, not final"), .task(.clock, .waiting, state, advice))
        page.refresh = 3
        return page
    }

    private func card(_ title: Phrase, _ state: HTML, _ link: HTML = .empty) -> PortalPage {
        let links = HTML.row(link + .linkButton(.activity, tr("All activity")))
        return PortalPage(title, body: .narrow(.tasks([state]), links))
    }
}
