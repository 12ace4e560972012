import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Sends cases, papers about devices, and replies to them.
struct PaperSteps: Planner {
    let business: Business
    let plan: Plan

    func send(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Summary {
        let sent: Summary = .init(Phrase("The message is sent."))
        var fields: [String: String] = ["note": input.words(.note, isRequired: files.isEmpty)]
        if let number = input.number(.thread) {
            try input.invalid.check()
            try await plan.add(replyDraft(fields, files, to: number))
            return sent
        }
        input.require(.to)
        fields["subject"] = input.words(.subject, limit: 200, isRequired: true)
        let (devices, old): (DeviceRanges?, LogIndex?) = (input.devices(), input.number(.replaces))
        fields["devices"] = devices?.text
        if let devices {
            fields["ownAttributes"] = input.flag(.ownAttributes).map { $0 ? "yes" : "no" }
            _ = try await input.invalid.attempt(.devices) { try await business.requireOwn(devices) }
        }
        let declaration: ProtoDeclare = input.declaration()
        let names: [Substring] = (input.text(.to) ?? "").split(separator: ";")
        let readers: [AccountID]? = try await input.invalid.attempt(.to) {
            try await self.readers(names, areReviewers: devices != nil)
        }
        try input.invalid.check()
        let document: Plan.Step = try plan.add(
            DocumentDraft(
                devices == nil ? .case : .evidence, fields, files: files.map(\.attached),
                readers: readers ?? [], replaces: old))
        if devices != nil { try await business.declareIfNew(declaration, in: plan) }
        plan.result = old.map { .entry($0) } ?? .step(document)
        return sent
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
