import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

extension SaleSteps {
    /// Opens a case with the initiative, and notes it in the sale.
    func dispute(_ input: inout RequestReader) async throws -> Summary {
        let deal: Deal = try await sales.deal(input.subject(.sale))
        let note: String = input.words(.note, isRequired: true)
        try input.invalid.check()
        guard !deal.thread.parties.contains(.initiative) else {
            throw ClientFailure.refused(Phrase("The initiative cannot decide on its own sales."))
        }
        var message: SaleDocument = .init()
        message.type = .note
        // A suspended account can open a case, but cannot write in the sale.
        let sendsNotice: Bool = try await client.get(.account(account)).status == .active
        message.dispute = sendsNotice ? try await caseWithoutNotice(in: deal, note: note) : nil
        var notice: DocumentDraft = .init(
            .message, message.fields, readers: deal.thread.parties, thread: deal.thread.number)
        if let opened = message.dispute {
            plan.result = .entry(opened)
        } else {
            let opening: Plan.Step = try plan.add(caseDraft(about: deal, note: note))
            plan.result = .step(opening)
            notice.references = [SaleDocument.disputeField: opening]
        }
        if sendsNotice { try plan.add(notice) }
        return Summary(Phrase("The case is sent to the initiative."))
    }

    /// Encloses the thread with its salts, so that each document proves itself against the chain.
    private func caseDraft(about deal: Deal, note: String) -> DocumentDraft {
        var enclosed: [String: CanonicalJSON] = [:]
        for document in deal.thread.documents {
            enclosed["\(document.header.number.rawValue)"] = document.contents?.profile.json
        }
        let number: String = "\(deal.thread.number.rawValue)"
        let file: DocumentFile = DocumentFile(
            name: "sale-\(number).json", bytes: CanonicalJSON.object(enclosed).canonicalBytes,
            slot: .enclosure)
        let fields: [String: String] = [
            "subject": Phrase("Dispute about sale {number}", ["number": number]).localized,
            "note": note, "sale": number,
        ]
        return DocumentDraft(
            .case, fields, files: (files + [file]).map(\.attached),
            readers: deal.thread.parties + [.initiative])
    }

    /// Rules 10 can leave the account's latest case without its notice in the sale.
    private func caseWithoutNotice(in deal: Deal, note: String) async throws -> LogIndex? {
        guard let latest = try await client.first(.documents(author: account, kind: .case)),
            !deal.thread.documents.contains(where: { $0.sale.dispute == latest.number })
        else { return nil }
        let fields: [String: String] = try await business.documents.open([latest])[0].fields
        let isSame: Bool = fields["sale"] == deal.thread.number.urlText && fields["note"] == note
        return isSame ? latest.number : nil
    }
}
