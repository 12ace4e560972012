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

/// The list of cases or of device papers, with the forms that start one.
struct CasesView {
    let kind: ProtoDocumentKind
    let threads: [DocumentThread]
    let links: PageLinks
    let names: AccountNames
    let visitor: Visitor
    let form: FormState
    var reports: [AbuseReport] = []
    var papersForm: PapersForm?

    private var path: PortalURL { .documents(kind) }

    var page: PortalPage {
        let title: Phrase = kind == .case ? Phrase("Cases") : kind.phrase
        let table: HTML = .table(
            HTML(title),
            [.text(tr("Subject")), .text(tr("Participants")), .text(tr("Latest message"))],
            threads.map(row), showsCaption: false)
        let forms: HTML =
            kind == .case
            ? newCase + OversightForms(visitor: visitor, path: path, form: form).card
            : papersForm?.card(form) ?? .empty
        let list: HTML = "<section>\(table)\(links.html)</section>"
        let isFormFirst: Bool = papersForm?.devices.isEmpty == false
        return PortalPage(
            title, menu: kind == .evidence && visitor.isReviewer ? .reviews : path,
            subtitle: tr(
                "Only sender and recipients can read these. The ledger shows who wrote to whom."),
            actions: kind == .case ? .linkButton(.recalls, tr("Recalls")) : .empty,
            body: form.notice + reportList
                + (isFormFirst ? forms + (threads.isEmpty ? .empty : list) : list + forms))
    }

    private func row(_ thread: DocumentThread) -> [HTML] {
        let last: V1.DocumentHeader = (thread.documents.last ?? thread.first).header
        return [
            .link(.document(kind, thread.number), HTML(thread.subject)),
            .enumeration(
                thread.parties.filter { $0 != visitor.account }.map { HTML(user: names[$0]) }),
            .cell(.date(last.time), detail: HTML(user: names[last.author])),
        ]
    }

    private var reportList: HTML {
        let items: [HTML] = reports.map { report in
            let id: String = "\(report.id)"
            let buttons: HTML =
                .button(tr("Forward as a case"), path, ["report": id, "do": "forward"])
                + .button(tr("Delete the report"), path, ["report": id], isGrave: true)
            let facts: HTML = HTML.documentFields([
                "about": report.about, "contact": report.contact,
            ])
            return "<li>\(HTML.minute(report.time))\(facts)\(HTML.prose(report.text))"
                + .row(buttons) + "</li>"
        }
        guard !items.isEmpty else { return .empty }
        return .card(
            tr("Reports from the public"),
            note: tr(
                "A case goes to the sponsor and the initiative, without the reporter’s contact."),
            "<ol class=\"thread\">\(items)</ol>")
    }

    private var newCase: HTML {
        var send: ProcedureForm = ProcedureForm(.send, at: path, form)
        if visitor.account != .initiative { send.defaults[.to] = AccountID.initiative.description }
        return .card(
            tr("Open a case"),
            note: tr("A complaint, an appeal, or company papers for your sponsor or a reviewer."),
            send.folded(
                tr("Write a message"), tr("Send"), send.required(.to, .subject, .note), send.files()
            ))
    }
}

extension DocumentThread {
    var subject: Phrase {
        first.fields["subject"].map { Phrase(value: .user($0)) } ?? first.problem
            ?? first.header.kind.phrase
    }
}
