import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// How the node and its network are, for those who operate it.
struct OperationPage: Sendable {
    let gateway: any LedgerGateway

    func page() async throws -> Page {
        let status = try await gateway.status()
        let operation = try await gateway.operation()
        let changes = try await gateway.authorityChanges(before: nil, limit: 50)
            .filter { [.proposed, .approved, .fixed].contains($0.value.status) }
        return Page(
            title: "Operation", heading: "This node and its network",
            body: """
                \(state(status, operation))
                \(HTML.section("Agreement", agreement(status, operation)))
                \(HTML.section("Authorities", authorities(operation)))
                \(pending(changes))
                \(HTML.section("Missed turns", lostViews(operation)))
                \(evidence(operation))
                \(HTML.section("This node", node(status, operation)))
                """,
            json: "/v1/operation", commands: ["drec node status"])
    }

    /// What matters first: all that is wrong, with what to do, or that nothing is.
    private func state(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        let troubles = NodeTrouble.all(status, operation)
        let lines = troubles.map { trouble -> HTML in
            let advice: HTML = trouble.advice.isEmpty ? .empty : " \(user: trouble.advice)"
            return """
                <p class="lead">\(badge(trouble.kind)) \(user: trouble.reason).\(advice)</p>

                """
        }
        guard !troubles.contains(where: \.kind.isFailure) else { return lines.joined(by: .empty) }
        let what: HTML =
            operation.agreement?.isBusy == true
            ? "Transactions are on their way." : "No transactions are pending."
        return """
            <p class="lead">\(HTML.badge("Ready", .good)) \(what)</p>
            \(lines.joined(by: .empty))
            """
    }

    private func badge(_ kind: NodeTrouble.Kind) -> HTML {
        switch kind {
        case .notReady: HTML.badge("Not ready", .bad)
        case .stalled: HTML.badge("Stalled", .bad)
        case .signsNothing: HTML.badge("Not signing", .bad)
        case .signedTwice, .fewAuthorities, .authorityAway, .clock, .disk, .webhook:
            HTML.badge("Attention", .waiting)
        }
    }

    private func agreement(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        guard let agreement = operation.agreement else {
            return "<p>The chain is being loaded.</p>\n"
        }
        let names = operation.authorities.map(\.name)
        let leader = names.indices.contains(agreement.leader) ? names[agreement.leader] : "–"
        let own = agreement.ownIndex.flatMap { names.indices.contains($0) ? names[$0] : nil }
        return HTML.facts([
            ("Height", HTML.link(height: status.height)),
            ("Newest block", HTML.time(seconds: status.headTimeMilliseconds / 1_000)),
            ("Epoch and view", "\(agreement.epoch.rawValue), \(agreement.view.rawValue)"),
            ("Current leader", HTML(user: leader)),
            (
                "This node",
                own.map { HTML(user: $0) } ?? "An observer: it follows and does not vote"
            ),
            (
                "Blocks",
                agreement.isBehind ? "Some are being fetched" : "All known blocks are stored"
            ),
            ("Pending transactions", HTML(Digits.grouped(UInt64(status.pendingTransactions)))),
            ("Time until final", finality(operation.finality)),
        ])
    }

    private func finality(_ finality: OperationStatus.Finality) -> HTML {
        guard let median = finality.medianMilliseconds, let slow = finality.p99Milliseconds else {
            return "No transaction was submitted here yet"
        }
        return """
            median \(HTML(OperationPage.milliseconds(median))), slowest 1 % \
            \(HTML(OperationPage.milliseconds(slow))) (last \(grouped: UInt64(finality.count)) \
            transactions)
            """
    }

    private func authorities(_ operation: OperationStatus) -> HTML {
        HTML.table(
            "In order of their turns",
            [
                .text("Authority"), .text("Connection"), .text("Address"), .text("Last vote"),
                .text("Seen"), .text("Turns"), .text("Version"),
            ],
            operation.authorities.map { authority in
                [
                    HTML(user: authority.name), connection(authority),
                    authority.address.map { HTML(user: $0) } ?? "–",
                    authority.lastVote.map {
                        "epoch \($0.epoch.rawValue), view \($0.view.rawValue)"
                    }
                        ?? "–",
                    authority.lastVoteMilliseconds.map { HTML.time(seconds: $0 / 1_000) } ?? "–",
                    authority.isSilent ? HTML.badge("Passed over", .bad) : "Taken",
                    authority.program.map { HTML(user: $0.version) } ?? "–",
                ]
            })
    }

    private func connection(_ authority: OperationStatus.Authority) -> HTML {
        if authority.isSelf { return "This node" }
        if authority.isConnected { return HTML.badge("Connected", .good) }
        let why: HTML = authority.lastFailure.map { ": \(user: $0)" } ?? .empty
        return "\(HTML.badge("Away", .bad))\(why)"
    }

    private func pending(_ changes: [AuthorityChange]) -> HTML {
        guard !changes.isEmpty else { return .empty }
        return HTML.section(
            "Pending changes of authorities",
            HTML.table(
                "Newest first",
                [.text("Proposal"), .text("Takes effect"), .number("Approvals")],
                changes.map { change in
                    [
                        HTML.link(entry: change.number), HTML.time(seconds: change.value.effective),
                        HTML(String(change.value.approvals.count)),
                    ]
                }))
    }

    private func lostViews(_ operation: OperationStatus) -> HTML {
        HTML.table(
            "Newest first",
            [.text("Epoch and view"), .text("Leader"), .text("Why"), .text("Time")],
            operation.lostViews.map { lost in
                [
                    "\(lost.epoch.rawValue), \(lost.view.rawValue)", HTML(user: lost.leader),
                    HTML(OperationPage.words(for: lost.reason)),
                    HTML.time(seconds: lost.milliseconds / 1_000),
                ]
            })
    }

    private func evidence(_ operation: OperationStatus) -> HTML {
        guard !operation.evidence.isEmpty else { return .empty }
        return HTML.section(
            "Signed twice",
            HTML.table(
                """
                Authorities that this node caught casting conflicting votes; a \
                member puts it on record with <code>drec authority evidence submit</code>
                """,
                [
                    .text("Authority"), .text("What"), .text("Epoch and view"), .text("Seen"),
                    .text("On record"),
                ],
                operation.evidence.map { evidence in
                    let votes = evidence.votes
                    return [
                        HTML(user: evidence.authority), HTML(votes.fault.label),
                        "\(votes.epoch.rawValue), \(votes.view.rawValue)",
                        HTML.time(seconds: evidence.milliseconds / 1_000),
                        evidence.reportedBy.map { HTML.link(entry: $0) } ?? "Not yet",
                    ]
                }))
    }

    private func node(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        HTML.facts([
            ("Runs for", HTML(Lapse.words(milliseconds: operation.uptimeMilliseconds))),
            ("Observers connected", HTML(String(operation.observerCount))),
            (
                "Other clocks",
                operation.clockOffsetMilliseconds.map { offset in
                    "the last leader’s was \(HTML(OperationPage.difference(offset.magnitude))) "
                        + (offset < 0 ? "behind, including network delay" : "ahead")
                } ?? .empty
            ),
            ("The chain’s files", HTML(OperationPage.megabytes(operation.disk.chainBytes))),
            (
                "Free on the disk",
                operation.disk.freeBytes.map { HTML(OperationPage.megabytes($0)) } ?? .empty
            ),
            ("Version", HTML(status.version)),
        ])
    }

    // MARK: Words

    private static func words(for reason: String) -> String {
        switch reason {
        case "leaderTimeout": "nothing was received from it in time"
        case "certificationTimeout": "its block was not certified in time"
        case "invalidProposal": "its block was not valid"
        case "equivocation": "it proposed two blocks"
        case "certificationFailed": "its block did not execute to the stated result"
        case "leaderGaveUp": "it skipped its view"
        case "deadLeader": "it was known to be offline"
        case "votesForgotten": "restored nodes do not vote for blocks in it yet"
        case "buildFailed": "this node could not make a block"
        default: reason
        }
    }

    private static func difference(_ milliseconds: UInt64) -> String {
        milliseconds < 10_000 ? "\(milliseconds) ms" : Lapse.words(milliseconds: milliseconds)
    }

    private static func milliseconds(_ value: Double) -> String {
        value < 10 ? "\((value * 10).rounded() / 10) ms" : "\(Int(value.rounded())) ms"
    }

    /// Small ones with a decimal, rounded down.
    private static func megabytes(_ bytes: UInt64) -> String {
        guard bytes < 10_000_000 else { return "\(Digits.grouped(bytes / 1_000_000)) MB" }
        return "\(bytes / 1_000_000).\(bytes / 100_000 % 10) MB"
    }
}
