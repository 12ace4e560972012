import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Merkle
import Primitives
import Wire

/// A transaction: who asked for what, and what the rules made of it.
struct TransactionPage: Sendable {
    let gateway: any LedgerGateway

    /// By its id.
    func page(id asked: PageRequest) async throws -> Page {
        let id = try asked.identified(Phrase("Enter a transaction’s id: 64 hexadecimal digits.")) {
            if case .digest(let id) = $0 { id } else { nil }
        }
        if let record = try await gateway.transaction(id) { return try await page(of: record) }
        if await gateway.isPending(id) { return Notices.pending(id) }
        if let refusal = await gateway.refusal(of: id) { return Notices.refused(id, refusal) }
        let base = try await gateway.status().base
        return Notices.notFound(
            Phrase("Transaction {id}", ["id": id.hex]),
            hint: TransactionPage.hint + HTML.history(after: base))
    }

    /// By its place in the log.
    func page(at asked: PageRequest) async throws -> Page {
        let index = try asked.entry(Phrase("Enter an entry’s number, such as 12."))
        if let record = try await gateway.transaction(at: index) {
            return try await page(of: record, isEntry: true)
        }
        let status = try await gateway.status()
        if let base = status.base, index.rawValue < base.header.logSize {
            return Notices.notHeld(
                Phrase("Entry {number}", ["number": index.description]), after: base)
        }
        return index.rawValue >= status.logSize
            ? Notices.notYet(
                Phrase("Entry {number}", ["number": index.description]), height: status.height)
            : Notices.notFound(Phrase("Entry {number}", ["number": index.description]))
    }

    private static var hint: HTML {
        .paragraph(
            tr(
                """
                If it was sent just now, it may not have reached this node, or the rules refused \
                it. Sending the same bytes again is safe.
                """
            ))
    }

    private func page(of record: TransactionRecord, isEntry: Bool = false) async throws -> Page {
        let action = record.body.action?.described.type.label ?? Phrase("Unknown action").localized
        var feed = ActivityFeed(gateway)
        let sentence = try await feed.summary(record).sentence
        var names = feed.names
        let account = try await names.link(AccountID(record.body.account))
        let asked = try await asked(record.body.action, names: &names)
        let effects = try await EventSentences(names: names).list(record.receipt.events)
        let index = record.index
        let title =
            isEntry
            ? Phrase("Entry {number}", ["number": index.description])
            : Phrase("Transaction {id}", ["id": "\(record.id.hex.prefix(16))…"])
        let lead = tr(
            "Signed for {account}, {time}, entry {number} of the ledger.",
            [
                "account": account, "time": HTML.time(seconds: record.receipt.time),
                "number": index.description,
            ])
        let statement: HTML =
            if case .redeem = record.body.action {
                .paragraph(.link("/redemptions/\(index.rawValue)", tr("Redemption statement")))
            } else { .empty }
        return Page(
            title: Phrase(verbatim: "\(title.localized), \(action)"),
            heading: "\(sentence) \(HTML.badge(tr("Final"), .good))",
            body: """
                \(HTML.lead(lead))\(group(of: record))\(statement)\
                \(HTML.section(tr("What it changed"), effects))
                \(HTML.folded(tr("What was requested, in full"), asked))
                \(HTML.folded(tr("Signature, hashes and proof"), facts(record, account: account)))
                """,
            json: isEntry ? "/v1/entries/\(index.rawValue)" : "/v1/transactions/\(record.id)",
            path: isEntry ? "/entries/\(index.rawValue)" : "/transactions/\(record.id)",
            commands: [isEntry ? "drec show '\(index)'" : "drec show \(record.id)"],
            lifetime: isEntry ? .numbered : .final)
    }

    /// Empty unless the entry is a step of a group.
    private func group(of record: TransactionRecord) -> HTML {
        guard record.body.hasGroup else { return .empty }
        let entries: Range<UInt64> = record.groupEntries
        return .paragraph(
            tr(
                """
                This is step {position} of {steps} in a group. Entries {first} to {last} were \
                signed and recorded together.
                """,
                [
                    "position": record.body.group.position + 1, "steps": record.body.group.steps,
                    "first": HTML.link(entry: LogIndex(entries.lowerBound)),
                    "last": HTML.link(entry: LogIndex(entries.upperBound - 1)),
                ]))
    }

    private func asked(
        _ action: ProtoTransactionBody.OneOf_Action?, names: inout AccountNames
    ) async throws -> HTML {
        guard let action else {
            return HTML.paragraph(tr("This version of the program does not know this action."))
        }
        if case .proposeAuthorityChange(let proposal) = action {
            return try await AuthorityWords.proposal(proposal, names: &names)
        }
        return try await HTML.facts(action.described.type, action.described.values(), names: &names)
    }

    /// What clients of transparency logs take, and what the entry is made of.
    private func logProof(of index: LogIndex) -> HTML {
        let parts: [(LogEntryPath.Part, HTML)] = [
            (.proof, .code("tlog-proof")), (.transaction, tr("transaction")),
            (.receipt, tr("receipt")),
        ]
        return parts.map { part, name -> HTML in
            let path = LogEntryPath(index: index.rawValue, part: part).path
            return """
                <a href="/log/\(path)" download="entry-\(index.rawValue).\(part.rawValue)">\
                \(name)</a>
                """
        }.joined(by: ", ")
    }

    private func facts(_ record: TransactionRecord, account: HTML) -> HTML {
        let body = record.body
        let signers = body.signers.map { signer -> HTML in
            tr(
                "{key}, nonce {nonce}",
                ["key": HTML.hex(signer.publicKey), "nonce": String(signer.nonce)])
        }
        return HTML.facts([
            (tr("Id"), HTML.link("/transactions/\(record.id)", HTML.code(record.id.hex))),
            (tr("Entry"), HTML.link(entry: record.index)),
            (tr("Block"), HTML.link(height: record.height)),
            (tr("In the log"), logProof(of: record.index)),
            (tr("Acted for"), account),
            (tr("Signed by"), signers.joined(by: "<br>\n")),
            (tr("Submitted with"), HTML(body.channel.label)),
            (tr("Valid until"), HTML.time(seconds: body.notAfter)),
            (
                tr("Readings"),
                body.readsCount == 0
                    ? .empty
                    : tr(
                        "{number}, bound by the root {hash}",
                        ["number": body.readsCount, "hash": HTML.hex(body.readsRoot)])
            ),
        ])
    }
}
