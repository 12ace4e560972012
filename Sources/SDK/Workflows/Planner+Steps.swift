import Client
import LedgerSchema
import Localization
import Primitives
import Wire

/// Parts that the plans of several subjects have.
extension Planner {
    var isFirstRound: Bool { plan.earlier.isEmpty }

    /// Refuses a request without the field `confirmed`, and shows the plan's consequences.
    ///
    /// - Parameter reason: precedes the consequences.
    func requireConfirmation(_ input: inout RequestReader, because reason: Phrase? = nil)
        async throws
    {
        let isConfirmed: Bool = input.flag(.confirmed) == true
        try input.invalid.check()
        guard isFirstRound, !isConfirmed, !plan.isPreview else { return }
        // Nobody should agree to something that the ledger then refuses.
        _ = try await plan.tried()
        let sentences: [Phrase] = [reason, plan.consequences].compactMap(\.self)
        throw InvalidRequest([
            .confirmed: sentences.count == 1 ? sentences[0] : Phrase(sentences: sentences)
        ])
    }

    /// A message to all parties of a document's thread.
    func replyDraft(_ fields: [String: String], _ files: [DocumentFile] = [], to number: LogIndex)
        async throws -> DocumentDraft
    {
        let first: V1.DocumentHeader = try await business.header(business.header(number).thread)
        let parties: [AccountID] = [first.author] + first.readers
        guard parties.contains(account) else { throw UnreadableDocument(.forbidden) }
        var fields: [String: String] = fields
        fields["type"] = first.kind == .request ? MessageType.note.rawValue : nil
        return DocumentDraft(
            first.kind == .request ? .message : first.kind, fields, files: files.map(\.attached),
            readers: parties, thread: first.number)
    }
}

extension Summary {
    /// For work that may have been done already.
    static let recorded: Summary = .init {
        $0.isEmpty ? Phrase("Nothing has changed.") : Phrase("It is on the ledger.")
    }
}
