import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An open proposal or change of the authorities: as a card in a list, and as the page of the vote.
struct BallotView {
    let ballot: Ballot
    let viewer: AccountID

    static func table(_ values: [(label: Phrase, old: String?, new: String)]) -> HTML {
        func text(_ value: String) -> HTML {
            PublicKey(hex: value) == nil ? HTML(user: value) : .groupedKey(value)
        }
        return .table(
            tr("Values"), [.text(tr("Setting")), .text(tr("Until now")), .text(tr("Proposed"))],
            values.map { [HTML($0.label), text($0.old ?? ""), text($0.new)] }, showsCaption: false)
    }

    var card: HTML {
        let own: HTML =
            ballot.approvals.contains(viewer)
            ? .status(tr("You have approved"), .good)
            : ballot.isRejected(by: viewer) ? .status(tr("You vote no"), .bad) : .empty
        let link: HTML = .linkButton(
            .network.with("change", String(ballot.number.rawValue)), tr("Review and vote"))
        return .card(
            "\(HTML(ballot.number.description)) \(HTML(ballot.title))", note: summary,
            actions: own + link, warning + changes + reason)
    }

    func page(_ forms: BallotForms) -> PortalPage {
        let change: HTML = .card(tr("What would change"), changes + seats + devices)
        let main: HTML = ballot.halts ? forms.html + change : change + forms.html
        let aside: HTML = .card(tr("Why"), reason) + .card(tr("Votes"), votes)
        return PortalPage(
            ballot.title, menu: .network, subtitle: summary, hasProblems: !forms.problems.isEmpty,
            body: warning + .split(main, aside: "<div class=\"stack\">\(aside)</div>"))
    }

    private var summary: HTML {
        let count: HTML = tr(
            "Proposed by {name}. Approvals: {votes} of {needed}.",
            [
                "name": HTML(user: ballot.name(of: ballot.proposer)), "votes": ballot.votes,
                "needed": ballot.quorum,
            ])
        return .sentences([count, HTML(ballot.schedule)])
    }

    private var warning: HTML {
        guard let after = ballot.outlook?.after, after.halts else { return .empty }
        let title: HTML = tr("As things stand, this would stop the network")
        let text: HTML = .sentences([
            HTML(after.shortfall),
            tr("Nothing could be issued or sold, and no vote could undo it."),
        ])
        return
            "<div class=\"answer bad\">\(Icon.cross.badge("bad"))"
            + "<span><strong>\(title)</strong>\(text)</span></div>\n"
    }

    private var reason: HTML {
        ballot.why.map {
            "<p class=\"notice neutral\"><q>\(user: $0)</q></p>"
        } ?? .note(tr("The proposer has given no reason."))
    }

    private var changes: HTML {
        guard ballot.change != nil else { return Self.table(ballot.values) }
        return ballot.seatChanges.map { sentence, key in
            .paragraph(HTML(sentence))
                + .facts([(tr("Vote key"), key.map { .code($0.hex) } ?? .empty)])
        }.joined(by: .empty)
    }

    private var seats: HTML {
        guard let (now, after) = ballot.outlook else { return .empty }
        func figure(_ label: HTML, _ outlook: QuorumOutlook) -> HTML {
            let note: HTML =
                outlook.halts
                ? tr("Quorum: {needed}. The network stops", ["needed": outlook.quorum])
                : tr("Quorum: {needed}. The network runs", ["needed": outlook.quorum])
            return .stat(
                label,
                tr(
                    "{part} of {total}",
                    ["part": outlook.runningCount, "total": outlook.seats.count]), note: note)
        }
        let rows: [[HTML]] = (now.seats + after.seats.filter { !now.seats.contains($0) }).map {
            seat in
            let fate: HTML =
                if !after.seats.contains(seat) {
                    .status(tr("Loses its seat"), .bad)
                } else if now.seats.contains(seat) { tr("Stays") } else {
                    .status(tr("Gets a seat"), .good)
                }
            let state: HTML =
                now.isRunning(seat)
                ? .status(tr("Connected"), .good) : .status(tr("Not running"), .bad)
            return [
                HTML(user: ballot.name(of: AccountID(seat.account)))
                    + .small(HTML(user: seat.name)),
                state, fate,
            ]
        }
        let columns: [HTML] = [tr("Authority"), tr("Its node today"), tr("After the change")]
        let fragile: HTML =
            after.quorum == after.seats.count
            ? .note(tr("With fewer than four authorities, the network stops whenever one is down."))
            : .empty
        return .stats([figure(tr("Running now"), now), figure(tr("Running afterwards"), after)])
            + .table(tr("Authorities"), columns.map { .text($0) }, rows, showsCaption: false)
            + fragile
    }

    private var devices: HTML {
        guard !ballot.suspendedDevices.isEmpty else { return .empty }
        let list: String = ballot.suspendedDevices.map(\.description).joined(separator: ", ")
        return .notice(
            tr(
                """
                This member has suspended {devices}. They stay suspended until they are \
                reinstated.
                """,
                ["devices": list]), .waiting)
    }

    private var votes: HTML {
        ballot.voters.map { voter -> HTML in
            let sign: HTML =
                if ballot.approvals.contains(voter) {
                    Icon.check.badge(Tone.good.html)
                } else if ballot.isRejected(by: voter) { Icon.cross.badge(Tone.bad.html) } else {
                    Icon.clock.badge(Tone.neutral.html)
                }
            let name: String = ballot.name(of: voter)
            var text: HTML = .small(HTML(ballot.vote(of: voter)))
            if voter != ballot.proposer, let reason = ballot.reason(of: voter) {
                text += .small("<q>\(user: reason)</q>")
            }
            return
                "<p class=\"point\">\(sign)<span><b>\(user: name)</b>\(text)</span></p>\n"
        }.joined(by: .empty)
    }
}
