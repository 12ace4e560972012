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

/// One case, with the decisions that the user can take on it. Erased papers appear alike.
struct CaseView {
    let thread: DocumentThread
    /// The sale that a dispute encloses.
    let deal: Deal?
    let accounts: [AccountID: V1.Account]
    let visitor: Visitor
    let form: FormState
    let now: Timestamp
    /// The recall that the case is about.
    var recall: LogIndex?
    var warnings: [Phrase] = []
    /// Whether the D-RECs of the enclosed sale are doubted.
    var isDoubted: Bool = false

    private var header: V1.DocumentHeader { thread.first.header }
    private var path: PortalURL { .document(header.kind, thread.number) }
    private var names: AccountNames { AccountNames(accounts.compactMapValues(\.legalName)) }

    var messages: HTML {
        let reply: ProcedureForm = ProcedureForm(
            .send, at: path, form, fixed: [.thread: thread.number.urlText])
        return .card(
            tr("Messages"),
            ThreadView(
                thread: thread, names: names, author: visitor.account, path: path,
                sponsor: accounts[visitor.account]?.sponsor
            ).html
                + reply.folded(
                    tr("Write a message"), tr("Send"), reply.required(.note), reply.files()))
    }

    var page: PortalPage {
        let subject: ReportSubject? = thread.first.fields["about"].flatMap(ReportSubject.init)
        let measures: HTML? = subject.map {
            OversightForms(visitor: visitor, path: path, form: form, subject: $0).card
        }
        // The first message says why it cannot be read.
        let title: Phrase = thread.first.status == .found ? thread.subject : header.kind.phrase
        return PortalPage(
            title, menu: .documents(header.kind),
            subtitle: .enumeration(thread.parties.map { .account($0, names) }),
            actions: recall.map { .linkButton(.recall($0), tr("Open the recall")) } ?? .empty,
            body: form.notice + messages + (deal.map(dispute) ?? measures ?? review))
    }

    private var review: HTML {
        let other: V1.Account? = thread.parties.first { $0 != visitor.account }.flatMap {
            accounts[$0]
        }
        let isReviewer: Bool =
            visitor.isReviewer && other.flatMap { accounts[visitor.account]?.mayReview($0) } == true
        let isSponsor: Bool = header.kind == .case && other?.sponsor == visitor.account
        let isApproved: Bool = accounts.values.contains { $0.review?.document == thread.number }
        var body: HTML =
            isApproved ? .paragraph(.status(tr("Company papers checked"), .good)) : .empty
        if isReviewer || isSponsor, recall == nil, let other {
            if thread.first.contents != nil, !isApproved { body += approval(of: other) }
            if isApproved {
                body += decision(revokes: true).html(tr("Revoke the approval"), isGrave: true)
            }
        }
        return body.isEmpty ? .empty : .card(tr("Review of papers"), body)
    }

    private func approval(of company: V1.Account) -> HTML {
        let note: HTML = .paragraph(
            tr("An approval is public, with your name. To reject, write a message."))
        let label: HTML = tr("Confirm the identity of {name}", ["name": HTML(user: company.name)])
        return decision(revokes: false).html(label, isPrimary: true, note)
    }

    private func decision(revokes: Bool) -> ProcedureForm {
        ProcedureForm(
            .approve, at: path, form,
            fixed: [
                .document: thread.number.urlText, .commitment: header.commitment.hex,
                .revoke: revokes ? "yes" : "no",
            ])
    }

    private func dispute(_ deal: Deal) -> HTML {
        func decision(_ step: Procedure, _ number: LogIndex, _ label: HTML) -> HTML {
            let decide: ProcedureForm = ProcedureForm(
                step, at: path, form,
                fixed: [step.subject ?? .sale: number.urlText, .thread: thread.number.urlText])
            return decide.folded(
                label, label,
                .field(
                    decide.field(
                        .note, isRequired: true,
                        hint: tr("Your reason, which both parties can read."))))
        }
        var decisions: HTML = .linkButton(
            .sale(deal.thread.number), tr("Back to the sale"))
        if visitor.isInitiative, let sale = deal.sale {
            let deliver: HTML =
                isDoubted ? .empty : decision(.deliver, sale.entry, tr("Deliver the certificates"))
            decisions =
                sale.status.isOpen
                ? deliver + decision(.cancel, sale.entry, tr("Cancel the sale")) : .empty
        } else if visitor.isInitiative {
            decisions =
                deal.terms?.reservation.map {
                    decision(.release, $0, tr("End reservation {number}", ["number": $0.urlText]))
                } ?? .empty
        }
        func party(_ id: AccountID) -> HTML {
            .account(id, names)
                + (accounts[id]?.status == .suspended
                    ? " " + .status(tr("Suspended"), .bad) : .empty)
        }
        let alerts: HTML = "\(warnings.map { HTML.notice(HTML($0), .bad) })"
        let parties: HTML = .facts([
            (tr("Seller"), party(deal.seller)),
            (tr("Buyer"), party(deal.buyer)),
            (
                tr("Invoices, with tax"),
                .lines(
                    deal.invoices.map {
                        "\(user: $0.number): \(HTML.money($0.total)) "
                            + $0.badge(in: deal, at: now)
                    })
            ),
            (tr("Received and not refunded"), .money(deal.account.held)),
        ])
        return .card(
            tr("Enclosed documents"), note: tr("Each one was checked against the ledger."),
            actions: deal.badge,
            parties + ThreadView(thread: deal.thread, names: names).html + alerts + decisions)
    }
}
