import Gateway
import Ledger
import LedgerSchema
import Localization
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
            title: Phrase("Operation"), heading: tr("This node and its network"),
            body: """
                \(state(status, operation))
                \(HTML.section(tr("Agreement"), agreement(status, operation)))
                \(HTML.section(tr("Authorities"), authorities(operation)))
                \(pending(changes))
                \(HTML.section(tr("Missed turns"), lostViews(operation)))
                \(evidence(operation))
                \(HTML.section(tr("This node"), node(status, operation)))
                """,
            json: "/v1/operation", commands: ["drec node status"])
    }

    /// What matters first: all that is wrong, with what to do, or that nothing is.
    private func state(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        let troubles = NodeTrouble.all(status, operation)
        let lines = troubles.map { trouble -> HTML in
            let advice: HTML = trouble.advice.isEmpty ? .empty : " \(user: trouble.advice)"
            return .lead(badge(trouble.kind), .diagnostic("\(user: trouble.reason).\(advice)"))
        }
        guard !troubles.contains(where: \.kind.isFailure) else { return lines.joined(by: .empty) }
        let what: HTML =
            operation.agreement?.isBusy == true
            ? tr("Transactions are on their way.") : tr("No transactions are pending.")
        return """
            <p class="lead">\(HTML.badge(tr("Ready"), .good)) \(what)</p>
            \(lines.joined(by: .empty))
            """
    }

    private func badge(_ kind: NodeTrouble.Kind) -> HTML {
        switch kind {
        case .notReady: HTML.badge(tr("Not ready"), .bad)
        case .stalled: HTML.badge(tr("Stalled"), .bad)
        case .signsNothing: HTML.badge(tr("Not signing"), .bad)
        default: HTML.badge(tr("Attention"), .waiting)
        }
    }

    private func agreement(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        guard let agreement = operation.agreement else {
            return HTML.paragraph(tr("The chain is being loaded."))
        }
        let names = operation.authorities.map(\.name)
        let leader = names.indices.contains(agreement.leader) ? names[agreement.leader] : "–"
        let own = agreement.ownIndex.flatMap { names.indices.contains($0) ? names[$0] : nil }
        return HTML.facts([
            (tr("Height"), HTML.link(height: status.height)),
            (tr("Newest block"), HTML.time(seconds: status.headTimeMilliseconds / 1_000)),
            (tr("Epoch and view"), "\(agreement.epoch.rawValue), \(agreement.view.rawValue)"),
            (tr("Current leader"), HTML(user: leader)),
            (
                tr("This node"),
                own.map { HTML(user: $0) } ?? tr("An observer: it follows and does not vote")
            ),
            (
                tr("Blocks"),
                agreement.isBehind
                    ? tr("Some are being fetched") : tr("All known blocks are stored")
            ),
            (tr("Pending transactions"), HTML(Digits.grouped(UInt64(status.pendingTransactions)))),
            (tr("Time until final"), finality(operation.finality)),
        ])
    }

    private func finality(_ finality: OperationStatus.Finality) -> HTML {
        guard let median = finality.medianMilliseconds, let slow = finality.p99Milliseconds else {
            return tr("No transaction was submitted here yet")
        }
        return tr(
            "median {median}, slowest 1 % {slow} (last {count} transaction)",
            plural: "median {median}, slowest 1 % {slow} (last {count} transactions)",
            count: finality.count,
            [
                "median": OperationPage.milliseconds(median),
                "slow": OperationPage.milliseconds(slow),
            ])
    }

    private func authorities(_ operation: OperationStatus) -> HTML {
        HTML.table(
            tr("In order of their turns"),
            [
                .text(tr("Authority")), .text(tr("Connection")), .text(tr("Address")),
                .text(tr("Last vote")),
                .text(tr("Seen")), .text(tr("Turns")), .text(tr("Version")),
            ],
            operation.authorities.map { authority in
                [
                    HTML(user: authority.name), connection(authority),
                    authority.address.map { HTML(user: $0) } ?? "–",
                    authority.lastVote.map {
                        tr(
                            "epoch {epoch}, view {view}",
                            ["epoch": $0.epoch.rawValue, "view": $0.view.rawValue])
                    }
                        ?? "–",
                    authority.lastVoteMilliseconds.map { HTML.time(seconds: $0 / 1_000) } ?? "–",
                    authority.isSilent ? HTML.badge(tr("Passed over"), .bad) : tr("Taken"),
                    authority.program.map { HTML(user: $0.version) } ?? "–",
                ]
            })
    }

    private func connection(_ authority: OperationStatus.Authority) -> HTML {
        if authority.isSelf { return tr("This node") }
        if authority.isConnected { return HTML.badge(tr("Connected"), .good) }
        let why: HTML = authority.lastFailure.map { ": \(user: $0)" } ?? .empty
        return "\(HTML.badge(tr("Away"), .bad))\(why)"
    }

    private func pending(_ changes: [AuthorityChange]) -> HTML {
        guard !changes.isEmpty else { return .empty }
        return HTML.section(
            tr("Pending changes of authorities"),
            HTML.table(
                tr("Newest first"),
                [.text(tr("Proposal")), .text(tr("Takes effect")), .number(tr("Approvals"))],
                changes.map { change in
                    [
                        HTML.link(entry: change.number), HTML.time(seconds: change.value.effective),
                        HTML(String(change.value.approvals.count)),
                    ]
                }))
    }

    private func lostViews(_ operation: OperationStatus) -> HTML {
        HTML.table(
            tr("Newest first"),
            [
                .text(tr("Epoch and view")), .text(tr("Leader")), .text(tr("Why")),
                .text(tr("Time")),
            ],
            operation.lostViews.map { lost in
                [
                    "\(lost.epoch.rawValue), \(lost.view.rawValue)", HTML(user: lost.leader),
                    OperationPage.words(for: lost.reason),
                    HTML.time(seconds: lost.milliseconds / 1_000),
                ]
            })
    }

    private func evidence(_ operation: OperationStatus) -> HTML {
        guard !operation.evidence.isEmpty else { return .empty }
        return HTML.section(
            tr("Signed twice"),
            HTML.table(
                tr(
                    """
                    Authorities that this node caught casting conflicting votes; a member puts it \
                    on record with {command}
                    """,
                    ["command": HTML.code("drec authority evidence submit")]),
                [
                    .text(tr("Authority")), .text(tr("Fault")), .text(tr("Epoch and view")),
                    .text(tr("Seen")),
                    .text(tr("On record")),
                ],
                operation.evidence.map { evidence in
                    let votes = evidence.votes
                    return [
                        HTML(user: evidence.authority), HTML(votes.fault.label),
                        "\(votes.epoch.rawValue), \(votes.view.rawValue)",
                        HTML.time(seconds: evidence.milliseconds / 1_000),
                        evidence.reportedBy.map { HTML.link(entry: $0) } ?? tr("Not yet"),
                    ]
                }))
    }

    private func node(_ status: NodeStatus, _ operation: OperationStatus) -> HTML {
        HTML.facts([
            (tr("Uptime"), OperationPage.duration(operation.uptimeMilliseconds)),
            (tr("Observers connected"), HTML(String(operation.observerCount))),
            (
                tr("Other clocks"),
                operation.clockOffsetMilliseconds.map { offset in
                    let time = OperationPage.duration(offset.magnitude)
                    return offset < 0
                        ? tr(
                            "the last leader’s was {time} behind, including network delay",
                            ["time": time])
                        : tr("the last leader’s was {time} ahead", ["time": time])
                } ?? .empty
            ),
            (tr("The chain’s files"), HTML(OperationPage.megabytes(operation.disk.chainBytes))),
            (
                tr("Free on the disk"),
                operation.disk.freeBytes.map { HTML(OperationPage.megabytes($0)) } ?? .empty
            ),
            (tr("Version"), HTML(user: status.version)),
        ])
    }

    // MARK: Words

    private static func words(for reason: String) -> HTML {
        switch reason {
        case "leaderTimeout": tr("nothing was received from it in time")
        case "certificationTimeout": tr("its block was not certified in time")
        case "invalidProposal": tr("its block was not valid")
        case "equivocation": tr("it proposed two blocks")
        case "certificationFailed": tr("its block did not execute to the stated result")
        case "leaderGaveUp": tr("it skipped its view")
        case "deadLeader": tr("it was known to be offline")
        case "votesForgotten": tr("restored nodes do not vote for blocks in it yet")
        case "buildFailed": tr("this node could not make a block")
        default: .code(reason)
        }
    }

    private static func duration(_ milliseconds: UInt64) -> HTML {
        guard milliseconds >= 10_000 else { return "\(grouped: milliseconds) ms" }
        let days = milliseconds / 1_000 / Timestamp.secondsPerDay
        // The symbols of smaller units are the same in every language.
        return days < 2
            ? "<span translate=\"no\">\(Lapse.words(milliseconds: milliseconds))</span>"
            : tr("{count} day", plural: "{count} days", count: days)
    }

    private static func milliseconds(_ value: Double) -> String {
        let digits = value < 10 ? "\((value * 10).rounded() / 10)" : "\(Int(value.rounded()))"
        return Digits.grouped(decimal: digits) + " ms"
    }

    /// Small ones with a decimal, rounded down.
    private static func megabytes(_ bytes: UInt64) -> String {
        guard bytes < 10_000_000 else { return "\(Digits.grouped(bytes / 1_000_000)) MB" }
        return Digits.grouped(decimal: "\(bytes / 1_000_000).\(bytes / 100_000 % 10)") + " MB"
    }
}
