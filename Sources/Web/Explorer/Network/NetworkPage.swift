import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The network itself: who votes in it, with which keys, who will, who signed twice, and by which
/// parameters.
struct NetworkPage: Sendable {
    /// Rows of a list that is shown; the JSON has all of them.
    private static let shown = 50
    /// Newest blocks in which the last signature of an authority is looked for.
    private static let blocks = 20

    let gateway: any LedgerGateway

    func page() async throws -> Page {
        let status = try await gateway.status()
        let sets = try await gateway.authoritySets(before: nil, limit: 1)
        let changes = try await gateway.authorityChanges(before: nil, limit: NetworkPage.shown)
        let doubles = try await gateway.doubleVotes(before: nil, limit: NetworkPage.shown)
        let parameters = try await gateway.parameters(before: nil, limit: NetworkPage.shown)
        let blocks = try await gateway.blocks(before: nil, limit: NetworkPage.blocks)
        let isCosigned = try await gateway.checkpoint() != nil
        var names = AccountNames(gateway)
        let set = sets.first?.set
        let proposals: HTML = try await ProposalList(gateway: gateway).html(&names)
        return Page(
            title: Phrase("Network"), heading: tr("Who keeps this ledger"),
            body: """
                \(lead(set, doubles))
                \(status.notice)\
                <div class="grid"><section class="w7"><h2>\(tr("Authorities"))</h2>
                \(try await authorities(set, blocks, &names))</section>
                <section class="w5"><h2>\(tr("Latest blocks"))</h2>
                \(Rows.blocks(Array(blocks.prefix(5))))
                <p><a href="/blocks">\(tr("All blocks"))</a> · \
                <a href="/transactions">\(tr("All transactions"))</a></p></section></div>
                \(proposals)\(doubles.isEmpty
                    ? .empty
                    : HTML.section(tr("Signed twice"), try await doubleVotes(doubles, &names)))
                \(changes.isEmpty
                    ? .empty
                    : HTML.section(tr("Changes of authorities"), changesTable(changes, set)))
                \(HTML.folded(tr("Its rules in numbers"), try await facts(parameters, &names)))
                \(HTML.folded(tr("The authorities’ keys"), keys(of: set)))
                \(HTML.folded(tr("Hashes and technical details"), ledger(status, isCosigned)))
                """,
            json: "/v1/authorities", path: "/network",
            commands: ["drec authority show", "drec parameters show"])
    }

    private func lead(_ set: AuthoritySet?, _ doubles: [DoubleVoteRecord]) -> HTML {
        guard let set else { return .empty }
        let count = UInt64(set.members.count)
        let alarm: HTML =
            doubles.contains { $0.epoch == set.epoch }
            ? HTML.badge(tr("An authority signed twice"), .bad) : .empty
        let quorum: HTML =
            count == 1
            ? tr("One authority decides alone.")
            : tr(
                """
                {total} authorities take turns; a block is final when {quorum} of them have signed \
                it.
                """,
                ["total": count, "quorum": set.quorum])
        let honest: HTML =
            count > 1 && doubles.isEmpty ? tr("None of them has ever signed two versions.") : .empty
        return .lead(quorum, honest, alarm)
    }

    private func authorities(
        _ set: AuthoritySet?, _ blocks: [BlockRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        guard let set else { return HTML.paragraph(tr("None are known here.")) }
        let signed = NetworkPage.lastSigned(in: blocks, by: set)
        var items: [HTML] = []
        for (place, member) in set.members.enumerated() {
            let last: HTML =
                signed[place].map { tr("signed block {number}", ["number": HTML.link(height: $0)]) }
                ?? tr("no signature in the last {number} blocks", ["number": NetworkPage.blocks])
            items.append(
                HTML.item(
                    .people, tone: signed[place] == nil ? "waiting" : .empty,
                    HTML(user: member.name),
                    [try await names.link(AccountID(member.account)), last]))
        }
        return .feed(items)
            + .note(
                tr(
                    "A block has {count} signature: later signatures are not included.",
                    plural: "A block has {count} signatures: later signatures are not included.",
                    count: set.quorum))
    }

    private func keys(of set: AuthoritySet?) -> HTML {
        let keys = (set?.members ?? []).map { member -> HTML in
            """
            <h3>\(user: member.name)</h3>
            \(HTML.facts([
                (tr("Vote key"), HTML.hex(member.voteKey)),
                (tr("TLS key"), HTML.hex(member.tlsKey)),
                (tr("Log key"), HTML.hex(member.logKey)),
            ]))
            """
        }
        return "\(keys)" + .download("/v1/authorities", tr("All epochs’ authorities as CSV"))
    }

    /// The newest block that has the signature of each authority, by its place in the set.
    private static func lastSigned(
        in blocks: [BlockRecord], by set: AuthoritySet
    ) -> [Int: Height] {
        var found: [Int: Height] = [:]
        for block in blocks where block.header.epoch == set.epoch.rawValue {
            for place in block.finalization.seats where found[place] == nil {
                found[place] = block.height
            }
        }
        return found
    }

    private func changesTable(_ changes: [AuthorityChange], _ set: AuthoritySet?) -> HTML {
        HTML.table(
            tr("Proposed, the newest first"),
            [
                .text(tr("Proposal")), .text(tr("Seats")), .text(tr("Status")),
                .text(tr("Not before")),
                .number(tr("Approvals")),
            ],
            changes.map { change in
                let value = change.value
                let isOpen = [.proposed, .approved, .fixed].contains(value.status)
                let count = UInt64(set?.seatCount(of: value.approvals) ?? 0)
                return [
                    HTML.link(entry: change.number),
                    value.changes.map { seat($0) }.joined(by: "<br>\n"),
                    HTML.badge(
                        HTML(value.status.phrase),
                        isOpen ? .waiting : value.status == .inForce ? .good : .spent),
                    HTML.time(seconds: value.effective),
                    isOpen
                        ? tr("{part} of {total}", ["part": count, "total": set?.quorum ?? 0])
                        : HTML(String(value.approvals.count)),
                ]
            }) + limitNote(changes.count)
    }

    private func limitNote(_ count: Int) -> HTML {
        count < NetworkPage.shown
            ? .empty
            : .note(tr("These are the latest {shown}. The API has all of them.", ["shown": count]))
    }

    private func seat(_ change: ProtoSeatChange) -> HTML {
        let (old, new) = (HTML(user: change.seat), HTML(user: change.to.name))
        guard change.hasTo else { return tr("{authority} leaves", ["authority": old]) }
        if change.seat.isEmpty { return tr("{authority} joins", ["authority": new]) }
        return change.seat == change.to.name
            ? tr("New keys for {authority}", ["authority": old])
            : tr("{new} replaces {old}", ["new": new, "old": old])
    }

    private func doubleVotes(
        _ records: [DoubleVoteRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        var rows: [[HTML]] = []
        for record in records {
            rows.append([
                record.authority.map { HTML(user: $0.name) }
                    ?? tr("Seat {number}", ["number": record.seat]),
                record.fault.map { HTML($0.label) } ?? "–",
                "\(record.epoch.rawValue), \(record.value.first.view)",
                try await names.link(AccountID(record.value.account)),
                HTML.link(entry: LogIndex(record.value.entry)),
                HTML.time(seconds: record.value.time),
            ])
        }
        return HTML.table(
            tr("Authorities that cast conflicting votes, as proved by members"),
            [
                .text(tr("Authority")), .text(tr("Fault")), .text(tr("Epoch and view")),
                .text(tr("Reported by")),
                .text(tr("On record")), .text(tr("Time")),
            ], rows) + limitNote(rows.count)
    }

    private func ledger(_ status: NodeStatus, _ isCosigned: Bool) -> HTML {
        HTML.facts([
            (tr("Network"), HTML(user: gateway.network.name)),
            (
                tr("Genesis file"),
                """
                \(HTML.code(gateway.network.hash.hex)) \
                <a href="/v1/genesis">\(tr("as JSON"))</a>
                """
            ),
            (
                tr("Newest block"),
                """
                \(HTML.link(height: status.height)), \
                \(HTML.time(seconds: status.headTimeMilliseconds / 1_000))
                """
            ),
            (
                tr("History"),
                status.base.map {
                    tr("Blocks after {number} are held here", ["number": $0.header.height])
                }
                    ?? .empty
            ),
            (tr("Pending transactions"), HTML(Digits.grouped(UInt64(status.pendingTransactions)))),
            (tr("Entries in the log"), HTML(Digits.grouped(status.logSize))),
            (tr("Root of the log"), HTML.code(status.logRoot.hex)),
            (
                tr("Cosigned by the authorities"),
                isCosigned
                    ? HTML.link("/log/checkpoint", tr("The newest checkpoint, as a signed note"))
                    : tr("Not yet")
            ),
            (tr("Root of the state"), HTML.code(status.stateRoot.hex)),
            (tr("This node’s version"), HTML(user: status.version)),
        ])
    }

    private func facts(
        _ records: [ParametersRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        guard let record = records.first(where: { $0.status == .inForce }) else {
            return HTML.paragraph(tr("None are known here."))
        }
        let since =
            record.effective.rawValue == 0
            ? tr("The start of the network") : HTML.time(record.effective)
        let pending = records.filter { $0.status == .pending }.map { HTML.time($0.effective) }
        let fields = GovernanceActions.parameters
        return try await HTML.facts(
            fields.type, fields.values(of: record.value), names: &names,
            after: [(tr("In force since"), since), (tr("Others from"), pending.joined(by: ", "))])
    }
}
