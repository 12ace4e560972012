import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The story of a sale, oldest first.
extension SaleView {
    var timeline: HTML {
        let message: ProcedureForm = form(.message)
        return .card(
            tr("What happened"),
            "<ol class=\"timeline\">\(deal.events.map(item))</ol>\n"
                + message.folded(
                    tr("Write a message"), tr("Send"), message.required(.note), message.files()))
    }

    private func item(_ event: SaleEvent) -> HTML {
        let name: String? = event.actor.flatMap { $0 == model.account ? nil : model.names[$0] }
        let thread: ThreadView = ThreadView(
            thread: deal.thread, names: model.names, author: model.account, path: model.path)
        let details: HTML = .sentences([link(event)] + event.details.map { HTML($0) })
        let day: CivilDay = deal.day(of: event)
        return """
            <li>\(symbol(event.kind))<div class="grow"><b>\(HTML(event.title(by: name)))</b>\
            \(HTML.small(details))\(event.document.map(thread.body) ?? .empty)</div>\
            \(HTML.day(day.start))</li>

            """
    }

    private func link(_ event: SaleEvent) -> HTML {
        guard let number = event.document?.invoiceLink else { return .empty }
        return switch event.kind {
        case .invoiced: tr("Invoice {number}", ["number": number]) + " ·"
        case .credited: tr("Credit note {number}", ["number": number])
        case .askedForDeposit: tr("Deposit request {number}", ["number": number])
        default: .empty
        }
    }

    private func symbol(_ kind: SaleEvent.Kind) -> HTML {
        switch kind {
        case .requested, .wrote, .unknown: Icon.inbox.badge(Tone.neutral.html)
        case .countered: Icon.transfer.badge(Tone.neutral.html)
        case .agreed, .accepted, .escrowed: Icon.check.badge(Tone.neutral.html)
        case .declined, .cancelled: Icon.cross.badge(Tone.neutral.html)
        case .invoiced, .askedForDeposit, .credited: Icon.document.badge(Tone.neutral.html)
        case .refunded: Icon.money.badge(Tone.neutral.html)
        case .reportedPayment, .deliveringUnpaid: Icon.clock.badge(Tone.waiting.html)
        case .received: Icon.money.badge()
        case .delivered: Icon.check.badge()
        }
    }
}
