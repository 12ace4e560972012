package import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// Cases, and papers about devices.
extension Business {
    func send(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Outcome {
        let sent: Phrase = Phrase("The message is sent.")
        var fields: [String: String] = ["note": input.words(.note, isRequired: files.isEmpty)]
        if let number = input.number(.thread) {
            try input.invalid.check()
            return Outcome(
                number: try await submit(reply(fields, files, to: number)), message: sent)
        }
        input.require(.to)
        fields["subject"] = input.words(.subject, limit: 200, isRequired: true)
        let (devices, old) = (input.devices(), input.number(.replaces))
        fields["devices"] = devices?.text
        if let devices {
            fields["ownAttributes"] = input.flag(.ownAttributes).map { $0 ? "yes" : "no" }
            _ = try await input.invalid.attempt(.devices) { try await requireOwn(devices) }
        }
        let declaration: ProtoDeclare = input.declaration()
        let names: [Substring] = (input.text(.to) ?? "").split(separator: ";")
        let readers: [AccountID]? = try await input.invalid.attempt(.to) {
            try await self.readers(names, areReviewers: devices != nil)
        }
        try input.invalid.check()
        let entry: LogIndex = try await submit(
            upload(
                devices == nil ? .case : .evidence, fields, files: files, to: readers ?? [],
                replacing: old))
        if devices != nil { try await declareIfNew(declaration) }
        return Outcome(number: old ?? entry, message: sent)
    }

    func reply(_ fields: [String: String], _ files: [DocumentFile], to number: LogIndex)
        async throws -> AnyAction
    {
        let first: V1.DocumentHeader = try await header(header(number).thread)
        let parties: [AccountID] = [first.author] + first.readers
        guard parties.contains(account) else { throw UnreadableDocument(.forbidden) }
        var fields: [String: String] = fields
        fields["type"] = first.kind == .request ? MessageType.note.rawValue : nil
        return try await upload(
            first.kind == .request ? .message : first.kind, fields, files: files, to: parties,
            in: first.number)
    }

    /// Submits a decision, and then its reason if one is given.
    ///
    /// - Parameter usual: the thread for the reason, unless the request names another.
    func decide(_ action: AnyAction, explainingIn usual: LogIndex?, _ input: inout RequestReader)
        async throws
    {
        let (note, thread): (String, LogIndex?) = (
            input.words(.note), input.number(.thread) ?? usual
        )
        if !note.isEmpty, thread == nil { input.require(.thread) }
        try input.invalid.check()
        var reason: AnyAction?
        if !note.isEmpty, let thread { reason = try await reply(["note": note], [], to: thread) }
        try await submit(action)
        if let reason { try await submit(reason) }
    }

    private func readers(_ names: [Substring], areReviewers: Bool) async throws -> [AccountID] {
        guard names.count <= LedgerLimits.documentReaders else {
            throw ClientFailure.refused(
                Phrase("The limit is {limit}.", ["limit": LedgerLimits.documentReaders]))
        }
        var readers: [AccountID] = []
        for name in names {
            readers.append(
                try await client.account(called: name.trimmingCharacters(in: .whitespaces)))
        }
        guard !readers.contains(account) else {
            throw ClientFailure.refused(Phrase("That is your own account."))
        }
        guard areReviewers, !readers.isEmpty else { return readers }
        let own: V1.Account = try await client.get(.account(account))
        guard try await client.accounts(readers).values.contains(where: { $0.mayReview(own) })
        else {
            throw ClientFailure.refused(Phrase("Ask an independent reviewer."))
        }
        return readers
    }
}

extension V1.Account {
    /// Whether it is of a reviewing kind and independent of an owner. The ledger also checks bans.
    package func mayReview(_ owner: V1.Account) -> Bool {
        mayAccuse(owner) && !owner.delegates.contains(id) && owner.formerSponsor != id
    }

    /// The same for recalls and adverse findings, which an owner cannot prevent by a delegation.
    package func mayAccuse(_ owner: V1.Account) -> Bool {
        kind.mayReview && status == .active && id != owner.id && owner.sponsor != id
            && sponsor != owner.id && !delegates.contains(owner.id)
    }
}
