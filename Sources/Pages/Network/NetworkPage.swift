import Catalogue
import Foundation
import Gateway
import Ledger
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
        return Page(
            title: "Network", heading: "Who keeps this ledger",
            body: """
                \(lead(set, doubles))
                \(status.notice)\
                <div class="grid"><section class="w7"><h2>Authorities</h2>
                \(try await authorities(set, blocks, &names))</section>
                <section class="w5"><h2>Latest blocks</h2>
                \(Rows.blocks(Array(blocks.prefix(5))))
                <p><a href="/blocks">All blocks</a> · \
                <a href="/transactions">All transactions</a></p></section></div>
                \(doubles.isEmpty
                    ? .empty
                    : HTML.section("Signed twice", try await doubleVotes(doubles, &names)))
                \(changes.isEmpty
                    ? .empty
                    : HTML.section("Changes of authorities", changesTable(changes, set)))
                \(HTML.folded("Its rules in numbers", try await facts(parameters, &names)))
                \(HTML.folded("The authorities’ keys", keys(of: set)))
                \(HTML.folded("Hashes and technical details", ledger(status, isCosigned)))
                """,
            json: "/v1/authorities", path: "/network",
            commands: ["drec authority show", "drec parameters show"])
    }

    private func lead(_ set: AuthoritySet?, _ doubles: [DoubleVoteRecord]) -> HTML {
        guard let set else { return .empty }
        let count = UInt64(set.members.count)
        let alarm: HTML =
            doubles.contains { $0.epoch == set.epoch }
            ? " \(HTML.badge("An authority signed twice", .bad))" : .empty
        let quorum: HTML =
            count == 1
            ? "One authority decides alone."
            : "\(grouped: count) authorities take turns; a block is final when "
                + "\(grouped: UInt64(set.quorum)) of them have signed it."
        let honest: HTML =
            count > 1 && doubles.isEmpty ? " None of them has ever signed two versions." : .empty
        return "<p class=\"lead\">\(quorum)\(honest)\(alarm)</p>"
    }

    private func authorities(
        _ set: AuthoritySet?, _ blocks: [BlockRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        guard let set else { return "<p>None are known here.</p>\n" }
        let signed = NetworkPage.lastSigned(in: blocks, by: set)
        var items: [HTML] = []
        for (place, member) in set.members.enumerated() {
            let last: HTML =
                signed[place].map { "signed block \(HTML.link(height: $0))" }
                ?? "no signature in the last \(NetworkPage.blocks) blocks"
            items.append(
                HTML.item(
                    .people, tone: signed[place] == nil ? "waiting" : .empty,
                    HTML(user: member.name),
                    [try await names.link(AccountID(member.account)), last]))
        }
        return """
            \(HTML.feed(items))<p class="note">A block has \(set.quorum) signatures: later \
            signatures are not included.</p>

            """
    }

    private func keys(of set: AuthoritySet?) -> HTML {
        let keys = (set?.members ?? []).map { member -> HTML in
            """
            <h3>\(user: member.name)</h3>
            \(HTML.facts([
                ("Vote key", HTML.hex(member.voteKey)),
                ("TLS key", HTML.hex(member.tlsKey)),
                ("Log key", HTML.hex(member.logKey)),
            ]))
            """
        }
        return "\(keys)\(HTML.download("/v1/authorities", "All epochs’ authorities as CSV"))\n"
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
            "Proposed, the newest first",
            [
                .text("Proposal"), .text("Seats"), .text("Status"), .text("Not before"),
                .number("Approvals"),
            ],
            changes.map { change in
                let value = change.value
                let isOpen = [.proposed, .approved, .fixed].contains(value.status)
                let count = UInt64(set?.seatCount(of: value.approvals) ?? 0)
                return [
                    HTML.link(entry: change.number),
                    value.changes.map { seat($0) }.joined(by: "<br>\n"),
                    HTML.badge(
                        value.status.label,
                        isOpen ? .waiting : value.status == .inForce ? .good : .spent),
                    HTML.time(seconds: value.effective),
                    isOpen
                        ? "\(grouped: count) of \(grouped: UInt64(set?.quorum ?? 0))"
                        : HTML(String(value.approvals.count)),
                ]
            })
    }

    private func seat(_ change: ProtoSeatChange) -> HTML {
        guard change.hasTo else { return "\(user: change.seat) leaves" }
        if change.seat.isEmpty { return "\(user: change.to.name) joins" }
        return change.seat == change.to.name
            ? "New keys for \(user: change.seat)"
            : "\(user: change.to.name) for \(user: change.seat)"
    }

    private func doubleVotes(
        _ records: [DoubleVoteRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        var rows: [[HTML]] = []
        for record in records {
            rows.append([
                record.authority.map { HTML(user: $0.name) } ?? "Seat \(record.seat)",
                record.fault.map { HTML($0.label) } ?? "–",
                "\(grouped: record.epoch.rawValue), \(grouped: record.value.first.view)",
                try await names.link(AccountID(record.value.account)),
                HTML.link(entry: LogIndex(record.value.entry)),
                HTML.time(seconds: record.value.time),
            ])
        }
        return HTML.table(
            "Authorities that cast conflicting votes, as proved by members",
            [
                .text("Authority"), .text("What"), .text("Epoch and view"), .text("Reported by"),
                .text("On record"), .text("Time"),
            ], rows)
    }

    private func ledger(_ status: NodeStatus, _ isCosigned: Bool) -> HTML {
        HTML.facts([
            ("Network", HTML(user: gateway.network.name)),
            (
                "Founding document",
                """
                \(HTML.code(gateway.network.hash.hex)) \
                <a href="/v1/genesis">as JSON</a>
                """
            ),
            (
                "Newest block",
                """
                \(HTML.link(height: status.height)), \
                \(HTML.time(seconds: status.headTimeMilliseconds / 1_000))
                """
            ),
            (
                "History",
                status.base.map { "Blocks after \(grouped: $0.header.height) are held here" }
                    ?? .empty
            ),
            ("Pending transactions", HTML(Digits.grouped(UInt64(status.pendingTransactions)))),
            ("Entries in the log", HTML(Digits.grouped(status.logSize))),
            ("Root of the log", HTML.code(status.logRoot.hex)),
            (
                "Cosigned by the authorities",
                isCosigned
                    ? "<a href=\"/log/checkpoint\">The newest checkpoint, as a signed note</a>"
                    : "Not yet"
            ),
            ("Root of the state", HTML.code(status.stateRoot.hex)),
            ("This node’s version", HTML(status.version)),
        ])
    }

    private func facts(
        _ records: [ParametersRecord], _ names: inout AccountNames
    ) async throws -> HTML {
        guard let record = records.first(where: { $0.status == .inForce }) else {
            return "<p>None are known here.</p>\n"
        }
        let since = record.effective.rawValue == 0 ? "The founding" : HTML.time(record.effective)
        let pending = records.filter { $0.status == .pending }.map { HTML.time($0.effective) }
        let fields = GovernanceActions.parameters
        return try await HTML.facts(
            fields.type, fields.values(of: record.value), names: &names,
            after: [("In force since", since), ("Others from", pending.joined(by: ", "))])
    }
}
