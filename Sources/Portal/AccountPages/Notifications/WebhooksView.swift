import Foundation
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives

/// Shows an account's webhooks, and the form that adds one.
struct WebhooksView {
    let webhooks: [(webhook: AccountWebhook, isActive: Bool)]
    var url: String = ""
    var problem: Phrase?
    var notice: HTML = .empty

    static func notice(secret: [UInt8]) -> HTML {
        .secret(
            .paragraph(tr("The secret that verifies its messages, shown only now:"))
                + .paragraph(.code("whsec_" + Data(secret).base64EncodedString())), pending: nil)
    }

    var page: PortalPage {
        let field: HTML.FormField = .init(
            "url", tr("URL"), .input("url"), value: url,
            hint: tr("Each notification is posted to it as signed JSON."),
            problem: problem?.localized)
        let form: HTML = .form(
            .webhooks, tr("Add webhook"), .hidden("do", "add") + .field(field))
        return PortalPage(
            Phrase("Webhooks"), menu: .notifications,
            subtitle: tr("Send this account’s notifications to your own software."),
            hasProblems: problem != nil, body: notice + list + .card(tr("New webhook"), form))
    }

    private var list: HTML {
        guard !webhooks.isEmpty else { return .empty }
        let rows: [[HTML]] = webhooks.map { webhook, isActive in
            let path: PortalURL = .webhooks
            let id: String = String(webhook.id)
            let test: HTML = isActive ? tr("Send a test") : tr("Restart")
            return [
                .code(webhook.url), status(webhook, isActive),
                webhook.lastSuccess.map { .minute($0) } ?? .empty,
                .row(
                    .button(test, path, ["do": "test", "webhook": id])
                        + .button(tr("Remove"), path, ["do": "remove", "webhook": id])),
            ]
        }
        let columns: [HTML] = [tr("URL"), tr("Status"), tr("Last delivery"), tr("Action")]
        let title: HTML = tr("Your webhooks")
        return .card(title, .table(title, columns.map { .text($0) }, rows, showsCaption: false))
    }

    private func status(_ webhook: AccountWebhook, _ isActive: Bool) -> HTML {
        let failure: HTML? = webhook.failure.map { .code($0) }
        guard isActive else {
            return .cell(
                .status(tr("Stopped"), .bad),
                detail: failure ?? tr("The administrator who added it no longer has access."))
        }
        guard webhook.waiting > 0 else { return .status(tr("Active"), .good) }
        let waiting: HTML = tr(
            "{count} message waiting", plural: "{count} messages waiting", count: webhook.waiting)
        return .cell(.status(waiting, .waiting), detail: failure ?? .empty)
    }
}
