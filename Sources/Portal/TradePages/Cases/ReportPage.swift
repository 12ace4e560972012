import Client
import FairShares
import FormData
import HTTPTypes
import Hummingbird
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The form for abuse reports, which needs no login.
final class ReportPage: Sendable {
    private static let lengths: [String: Int] = ["about": 200, "text": 5_000, "contact": 200]

    private let pages: PageContext

    init(pages: PageContext) { self.pages = pages }

    func page(_ form: FormState) -> PortalAnswer {
        let fields: [HTML.FormField] = [
            .init(
                "about", tr("About"),
                hint: tr("A page’s URL, or a number such as D5, A17, 46 or DREC101-2026-42.")),
            .init("text", tr("What is wrong?"), .paragraphs(rows: 6)),
            .init(
                "contact", tr("Contact"),
                hint: tr("Optional. Only the operator of this portal sees it."), isRequired: false),
        ]
        return .page(
            PortalPage(
                Phrase("Report a problem"), hasProblems: form.hasProblems,
                body: .narrow(.form(.abuseReport, tr("Send the report"), form.html(fields)))))
    }

    /// A plain number means a project page if there is one, and otherwise a ledger entry.
    /// Quotes keep any other number from naming a later entry.
    private func unambiguous(_ text: String) async throws -> String {
        guard case .page(let number) = ReportSubject(text) else { return text }
        guard try await pages.context.client.find(.entry(number)) != nil else { return "“\(text)”" }
        let kind: ProtoDocumentKind? = try await pages.context.client.find(.document(number))?.kind
        return kind == .page ? text : number.description
    }

    /// Pages also show numbers that are not the ledger's, such as those of invoices.
    private func isKnown(_ text: String) async throws -> Bool {
        guard let subject = ReportSubject(text) else { return text.contains(where: \.isNumber) }
        return try await subject.owner(pages.context.client) != nil
    }

    func receive(_ values: FormValues) async throws -> PortalAnswer {
        var form: FormState = FormState(values: values)
        let about: String = try await unambiguous(values["about"])
        if try await !isKnown(about) {
            form.problems["about"] = Phrase("This was not found on the ledger.").localized
        }
        if values["text"].isEmpty {
            form.problems["text"] = Phrase("Please fill this in.").localized
        }
        values.checkLengths(Self.lengths, &form.problems)
        guard !form.hasProblems else { return page(form) }
        let report: AbuseReport = AbuseReport(
            about: about, text: values.exact("text"), contact: values["contact"],
            time: pages.context.clock.now)
        let members: Set<AccountID> = try await pages.node.ledger.members().union([
            .initiative
        ])
        try pages.context.spend(.abuseReports)
        try await pages.context.store.add(
            report, notifying: pages.settings.sponsor.map { [$0] } ?? members)
        return .page(
            PortalPage(
                Phrase("Report a problem"),
                body: .narrow(.done(tr("Thank you. The operator of this portal will look at it."))))
        )
    }
}
