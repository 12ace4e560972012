import Client
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// A file that is being recorded, or has been.
struct JobModel {
    let job: Job
    /// Nil if there are no refused rows to download.
    var refusals: RefusalSummary?
    var timeLeft: Duration?
    var pausingRecalls: [LogIndex] = []
}

/// The progress of a file, and then its result.
struct JobView {
    let model: JobModel

    private var job: Job { model.job }

    static func steps(_ kind: Job.Kind, current: Int) -> HTML {
        let last = kind == .devices ? tr("Register", context: "step") : tr("Issue", context: "step")
        return .steps(
            [tr("Upload", context: "step"), tr("Review", context: "step"), last], current: current)
    }

    /// Deletes the upload and its refused rows.
    static func discardButton(_ job: Job) -> HTML {
        .button(tr("Discard upload"), job.url, ["do": "forget"])
    }

    var page: PortalPage {
        let counts = job.counts
        var lines = [
            tr(
                "{recorded} recorded, {known} already known, {refused} refused.",
                ["recorded": counts.recorded, "known": counts.known, "refused": counts.refused])
        ]
        if job.state == .waiting {
            lines.append(
                """
                <progress max="\(max(job.size, 1))" value="\(job.done)" \
                aria-label="\(job.status)"></progress>
                """)
            if let minutes = model.timeLeft.map({ $0.components.seconds / 60 + 1 }) {
                lines.append(
                    tr(
                        "About {count} minute is left.", plural: "About {count} minutes are left.",
                        count: minutes))
            }
            lines.append(tr("You can close this page: processing continues."))
        }
        if job.state == .done { lines += consequences }
        var body = lines.map { HTML.paragraph($0) }.joined(by: .empty)
        if let problem = job.problem { body += .notice(HTML(problem.formPhrase), .bad) }
        if job.state != .waiting {
            let hasFiles = job.state == .stopped || counts.refused > 0
            body += .row(
                nextStep + .linkButton(job.menu, tr("Upload another file"))
                    + (hasFiles ? Self.discardButton(job) : .empty))
        }
        var page = PortalPage(
            Phrase("File"), menu: job.menu,
            actions: Self.steps(job.kind, current: job.state == .done ? 3 : 2),
            body: .card(job.status, body) + refused)
        page.heading = HTML(user: job.name)
        page.refresh = job.state == .waiting ? 2 : nil
        return page
    }

    private var nextStep: HTML {
        guard job.state == .done, job.counts.recorded > 0 else { return .empty }
        guard job.kind != .devices else {
            return .linkButton(.readings, tr("Upload readings"), isPrimary: true)
        }
        return .linkButton(.overview, tr("See your next step"), isPrimary: true)
    }

    private var consequences: [HTML] {
        let counts = job.counts
        guard job.kind != .devices else {
            return counts.recorded == 0
                ? [] : [tr("Next, <a>upload their readings</a>.", link: .readings)]
        }
        var lines: [HTML] = energy + withdrawals
        if counts.held > 0 {
            lines.append(
                tr(
                    """
                    {count} reading was held for a <a>review</a>, because it is above the \
                    expected generation.
                    """,
                    plural:
                        """
                        {count} readings were held for a <a>review</a>, because they are above \
                        the expected generation.
                        """,
                    count: counts.held, link: .reviews))
        }
        if counts.stillHeld > 0 {
            lines.append(
                tr(
                    """
                    {count} reading of an earlier upload was still held for a <a>review</a>. \
                    Sending it again does not release it.
                    """,
                    plural:
                        """
                        {count} readings of an earlier upload were still held for a \
                        <a>review</a>. Sending them again does not release them.
                        """,
                    count: counts.stillHeld, link: .reviews))
        }
        if counts.unattested > 0 {
            lines.append(
                tr(
                    """
                    Readings of attested pools are issued once an auditor and a metering operator \
                    have attested them: see <a>their progress</a>.
                    """,
                    link: .attestations))
        }
        if counts.declaredWattHours > 0 {
            lines.append(
                tr(
                    "{energy} kWh have no approval, and get the lowest grade for good: Declared.",
                    ["energy": PhraseValue.number(counts.declaredWattHours.thousandth)]))
        }
        lines += model.job.result?.notes.map { HTML($0) } ?? []
        lines += model.pausingRecalls.map {
            .link(
                .recall($0),
                tr("Recall {number} pauses some of your devices", ["number": $0.urlText]))
        }
        return lines + issuance
    }

    private var energy: [HTML] {
        guard let result = job.result, job.counts.recorded > 0 else { return [] }
        let issued: PhraseValue = .number(result.issuedWattHours.thousandth)
        let waiting: PhraseValue = .number(
            (result.waitingWattHours + result.heldWattHours).thousandth)
        return [
            tr(
                "{issued} kWh are issued, and {waiting} kWh wait.",
                ["issued": issued, "waiting": waiting])
        ]
    }

    private var withdrawals: [HTML] {
        guard let result = job.result, result.withdrawn > 0 else { return [] }
        let readings: HTML = tr(
            "{count} earlier reading was withdrawn, with its D-RECs.",
            plural: "{count} earlier readings were withdrawn, with their D-RECs.",
            count: result.withdrawn)
        let loss: HTML = tr(
            "{energy} kWh of other readings share these D-RECs, and are lost with them.",
            ["energy": PhraseValue.number(result.lostWattHours.thousandth)])
        return result.lostWattHours > 0 ? [readings, loss] : [readings]
    }

    private var issuance: [HTML] {
        let counts = job.counts
        guard counts.waiting == 0 else {
            return [
                tr(
                    "{count} reading is issued once a reviewer <a>approves its device</a>.",
                    plural:
                        """
                        {count} readings are issued once a reviewer \
                        <a>approves their devices</a>.
                        """,
                    count: counts.waiting, link: .papers),
                tr("See <a>why energy waits</a>, and what you can do.", link: .overview.at("why")),
            ]
        }
        guard counts.recorded > counts.held + counts.unattested else { return [] }
        return [
            job.choices.servesClients == true
                ? tr(
                    """
                    Each accepted kWh becomes a certificate of the device's owner: see \
                    <a>your clients</a>.
                    """,
                    link: .clients)
                : tr(
                    "Each accepted kWh becomes a certificate: see <a>what you hold</a>.",
                    link: .certificates)
        ]
    }

    private var refused: HTML {
        guard job.state != .waiting, let summary = model.refusals else { return .empty }
        let view = RefusalsView(summary: summary)
        return .card(
            tr("Refused rows"),
            note: tr(
                """
                Correct them and upload that file, or the whole one again: nothing counts twice. \
                For payments, always upload the whole file.
                """
            ),
            actions: .linkButton(
                .jobRows(ReviewExport.List.refused.rawValue)(job.id), tr("Download these rows"),
                icon: .download),
            .tasks(view.tasks) + view.examples)
    }
}

extension Job {
    var status: HTML {
        state == .done && counts.refused > 0 ? tr("Done, some rows refused") : HTML(state.label)
    }
}

extension Job.State {
    var label: Phrase {
        switch self {
        case .preview: Phrase("Not confirmed yet", context: "file")
        case .waiting: Phrase("Processing", context: "file")
        case .done: Phrase("Done", context: "file")
        case .stopped: Phrase("Stopped", context: "file")
        }
    }
}
