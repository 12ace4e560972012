import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// A final block: its header, who signed it, and its transactions.
struct BlockPage: Sendable {
    private static let maximumRows: UInt64 = 200

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        switch Identifier(asked.id) {
        case .digest(let hash):
            guard let record = try await gateway.block(hash: hash) else {
                return Notices.notFound(
                    Phrase("Block {number}", ["number": hash.hex]),
                    hint: HTML.history(after: try await gateway.status().base))
            }
            return try await page(of: record, json: "/v1/blocks/\(hash)", .final)
        case .block(let height):
            guard let record = try await gateway.block(height) else {
                let status = try await gateway.status()
                if let base = status.base, height <= base.height, height > Height(0) {
                    return Notices.notHeld(
                        Phrase("Block {number}", ["number": height.rawValue]), after: base)
                }
                return height > status.height
                    ? Notices.notYet(
                        Phrase("Block {number}", ["number": height.rawValue]), height: status.height
                    )
                    : Notices.notFound(Phrase("Block {number}", ["number": height.rawValue]))
            }
            return try await page(of: record, json: "/v1/blocks/\(height)", .numbered)
        default:
            throw BadParameter(
                text: asked.id, advice: Phrase("Enter a block’s number or its hash."))
        }
    }

    private func page(
        of record: BlockRecord, json: String, _ lifetime: Page.Lifetime
    ) async throws -> Page {
        let height = record.height
        let set = try await authorities(of: record)
        let count = record.transactionCount
        var renderer = ListRenderer(gateway)
        var list = try await renderer.list(try await transactions(of: record))
        if count > BlockPage.maximumRows {
            list += .paragraph(
                tr(
                    "These are the first {shown} of {total}.",
                    ["shown": BlockPage.maximumRows, "total": count]))
        }
        let lead = tr(
            "Final since {time}, proposed by {authority}.",
            ["time": time(record), "authority": names(of: [Int(record.header.proposer)], in: set)])
        let content =
            count == 0
            ? HTML.paragraph(tr("Nothing happened in it."))
            : HTML.section(HTML(TransactionRecord.list.count(count)), list)
        return Page(
            title: Phrase("Block {number}", ["number": height.rawValue]),
            body: """
                \(HTML.lead(lead))\(content)
                \(HTML.folded(tr("Signatures and hashes"), facts(record, set)))
                \(neighbours(height))
                """,
            json: json, path: String(json.dropFirst("/v1".count)),
            commands: ["drec show \(height)"], lifetime: lifetime)
    }

    /// Those of its epoch, which never change; nil where they are not known here.
    private func authorities(of record: BlockRecord) async throws -> AuthoritySet? {
        let (after, isLast) = record.header.epoch.addingReportingOverflow(1)
        let found = try await gateway.authoritySets(
            before: isLast ? nil : Epoch(after), limit: 1)
        return found.first.flatMap { $0.set.epoch.rawValue == record.header.epoch ? $0.set : nil }
    }

    private func transactions(of record: BlockRecord) async throws -> [TransactionRecord] {
        let first = record.firstEntry.rawValue
        let count = min(record.transactionCount, BlockPage.maximumRows)
        var found: [TransactionRecord] = []
        for index in first..<(first + count) {
            if let one = try await gateway.transaction(at: LogIndex(index)) { found.append(one) }
        }
        return found
    }

    /// The names of the set that are at some places, or `Authority 1` where it has none there.
    private func names(of places: [Int], in set: AuthoritySet?) -> HTML {
        places.map { place in
            guard let set, set.members.indices.contains(place) else {
                return tr("Authority {number}", ["number": place])
            }
            return HTML(user: set.members[place].name)
        }.joined(by: ", ")
    }

    private func time(_ record: BlockRecord) -> HTML {
        HTML.time(seconds: record.header.timeMilliseconds / 1_000)
    }

    private func facts(_ record: BlockRecord, _ set: AuthoritySet?) -> HTML {
        let header = record.header
        let signatures = UInt64(record.finalization.signatures.count)
        let signers = record.finalization.seats
        let who: HTML = signers.isEmpty ? .empty : ": \(names(of: signers, in: set))"
        let parent = HTML.hex(header.parentHash)
        return HTML.facts([
            (tr("Hash"), HTML.link("/blocks/\(record.hash)", HTML.code(record.hash.hex))),
            (
                tr("Parent"),
                header.height > 1
                    ? HTML.link("/blocks/\(Array(header.parentHash).hex)", parent) : parent
            ),
            (tr("Epoch and view"), "\(header.epoch), \(header.view)"),
            (
                tr("Finalized by"),
                tr("{count} authority", plural: "{count} authorities", count: signatures) + who
            ),
            (tr("Log size"), HTML(Digits.grouped(header.logSize))),
            (tr("Log root"), HTML.hex(header.logRoot)),
            (tr("State root"), HTML.hex(header.stateRoot)),
        ])
    }

    private func neighbours(_ height: Height) -> HTML {
        let before = height.rawValue > 1 ? height.rawValue - 1 : nil
        let previous: HTML =
            before.map { "<a rel=\"prev\" href=\"/blocks/\($0)\">\(tr("Previous block"))</a> · " }
            ?? .empty
        let (next, _) = height.rawValue.addingReportingOverflow(1)
        return """
            <p class="next screen">\(previous)<a rel="next" \
            href="/blocks/\(next)">\(tr("Next block"))</a></p>

            """
    }
}
