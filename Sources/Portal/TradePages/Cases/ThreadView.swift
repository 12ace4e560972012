import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The documents of a sale, a case or a review, oldest first.
struct ThreadView {
    let thread: DocumentThread
    let names: AccountNames
    /// The viewer, who may withdraw its own documents; nil for an enclosed thread.
    var author: AccountID?
    var path: PortalURL = .cases
    /// The viewer's sponsor, if the viewer may erase the cases that it has opened.
    var sponsor: AccountID?

    var html: HTML { "<ol class=\"thread\">\(thread.documents.map(item))</ol>\n" }

    static func files(
        of document: OpenedDocument, where isShown: (Document.Attachment) -> Bool = { _ in true }
    ) -> HTML {
        let base: PortalURL = .attachment(document.header.number)
        return .lines(
            document.files.filter(isShown).map { file in
                .link(base.with("file", file.hash.hex), HTML(user: file.name))
                    + .small(
                        FileSlot(rawValue: file.slot).map { HTML($0.phrase) }
                            ?? HTML(user: file.slot))
            })
    }

    private func title(_ document: OpenedDocument) -> HTML {
        let number: HTML = HTML(user: document.sale.number ?? "")
        return switch document.type {
        case .counter: tr("Counter-offer")
        case .declined: tr("Declined")
        case .accepted: tr("Sale of future energy agreed")
        case .invoice: tr("Invoice {number}", ["number": number])
        case .credit: tr("Credit note {number}", ["number": number])
        case .deposit: tr("Deposit request {number}", ["number": number])
        case .receipt, .payment: tr("Payment received")
        case .refund: tr("Refund")
        case .paid: tr("Marked as paid")
        case nil where document.fields["declined"] != nil: tr("Declined")
        case .note, .unpaidDelivery, nil:
            document.header.kind == .request || document.header.number == thread.number
                ? HTML(document.header.kind.phrase) : tr("Message")
        }
    }

    private func item(_ document: OpenedDocument) -> HTML {
        let header = document.header
        return """
            <li><div class="head"><b>\(title(document))</b> <small>\(user: names[header.author]) · \
            \(HTML.minute(header.time))</small></div>\(body(of: document))</li>

            """
    }

    func body(of document: OpenedDocument) -> HTML {
        let header = document.header
        let fields = document.fields
        // A party reads the terms in the sale's timeline.
        let terms: HTML? = author == nil ? SaleTerms(fields)?.html : nil
        let problem: Phrase? =
            author == nil && document.contents == nil
            ? Phrase("Not enclosed, or altered.") : document.problem
        // The invoice has a page of its own, which a third party cannot open.
        let hidesFacts: Bool = header.kind.isBusinessRecord && author != nil
        let dispute: HTML? = document.sale.dispute.map {
            .paragraph(
                tr(
                    "The initiative was asked to decide. Administrators can <a>read the case</a>.",
                    link: .caseThread($0)))
        }
        let parts: [HTML] = [
            dispute ?? .empty,
            problem.map { .notice(HTML($0), .waiting) } ?? .empty, terms ?? .empty,
            hidesFacts ? .empty : .documentFields(fields), .prose(fields["note"]),
            author == nil ? .empty : "<div>\(Self.files(of: document))</div>", withdrawal(document),
        ]
        return "\(parts)"
    }

    private func withdrawal(_ document: OpenedDocument) -> HTML {
        let header: V1.DocumentHeader = document.header
        let isLost: Bool = header.kind == .message && document.status == .unavailable
        let isApplication: Bool =
            header.kind == .case && header.number == thread.number && header.author == sponsor
            && header.readers == [author]
        guard header.author == author || isApplication, !header.withdrawn,
            isLost || !header.kind.isBusinessRecord
        else { return .empty }
        return .button(
            isLost ? tr("It is lost: withdraw it") : tr("Erase"), path,
            ["do": Procedure.withdraw.rawValue, "document": header.number.urlText], isGrave: true)
    }
}
