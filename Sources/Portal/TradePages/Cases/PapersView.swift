import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Papers about devices: a decision for their reviewer, and its state for their owner.
struct PapersView {
    /// The values of the decision's buttons.
    enum Choice: String {
        case ticked, all, ask, askTicked, decline, declineTicked

        var needsTicks: Bool { [.ticked, .askTicked, .declineTicked].contains(self) }
        var asks: Bool { self == .ask || self == .askTicked }
        var declines: Bool { self == .decline || self == .declineTicked }
    }

    /// The papers that a reviewer usually needs.
    private static let usual: [FileSlot] = [.ownership, .commissioning, .metering, .photos]

    let model: PapersModel
    let owner: V1.Account
    let isReviewer: Bool
    let form: FormState
    let messages: HTML
    /// Of the owner, and of the earlier owners of its devices.
    var recalls: [RecallCase] = []
    var standingApproval: HTML = .empty
    /// Whether the user may send papers for the owner.
    var isOwner: Bool = false

    private var first: OpenedDocument { model.thread.first }
    private var path: PortalURL { .paper(model.thread.number) }
    private var declined: DeviceRanges { model.declined }
    private var approved: Int { model.devices.count(where: model.isApproved) }

    private var undecided: Int {
        model.devices.count { !model.isApproved($0) && !declined.contains($0.id) }
    }

    /// Doubtful and declined devices are never approved by default.
    private var prefersTicks: Bool {
        model.devices.count > 1
            && model.devices.contains { model.isDoubtful($0) || declined.contains($0.id) }
    }

    private var missing: [FileSlot] {
        let sent: Set<String> = Set(model.thread.documents.flatMap(\.files).map(\.slot))
        return Self.usual.filter { !sent.contains($0.rawValue) }
    }

    var page: PortalPage {
        let count: Int = model.devices.count

        let question: Phrase =
            isReviewer && undecided > 0
            ? Phrase(
                "Approve {count} device of {name}?", plural: "Approve {count} devices of {name}?",
                count: undecided, ["name": PhraseValue.user(owner.name)]) : model.thread.subject
        var view: DecisionView = DecisionView(question, menu: isReviewer ? .reviews : .papers)
        view.subtitle = .sentences([
            tr(
                "Sent by {name} on {day}.",
                [
                    "name": HTML.link("/accounts/\(owner.id)", HTML(user: owner.name)),
                    "day": HTML.date(first.header.time),
                ]),
            tr(
                "Devices approved on these papers: {reviewed} of {total}.",
                ["reviewed": approved, "total": count]),
        ])
        view.notice = form.notice + RecallsView.warning(about: recalls) + nextPapers
        view.figures = figures
        view.items = model.shown.map(item)
        view.pager = pager
        view.evidence = papers + standingApproval + messages
        if isReviewer {
            view.decision = (
                tr("Your decision"),
                tr("Approving issues the waiting energy, and later readings, as “reviewed”."),
                decision + revocation
            )
        }
        return view.page
    }

    private var figures: [HTML] {
        let waiting: UInt64 = model.waiting.values.reduce(0, +)
        let watts: UInt64 = model.devices.reduce(0) { $0 + $1.capacityWatts }
        let doubtful: Int = model.devices.count(where: model.isDoubtful)
        let findings: PortalURL = PortalURL.screen.with("owner", owner.id.description)
        let sent: HTML = tr(
            "{part} of {total}",
            ["part": Self.usual.count - missing.count, "total": Self.usual.count])
        let isUnscreened: Bool = isReviewer && model.shown.contains { model.reports[$0.id] == nil }
        let screen: HTML = .link(findings, isUnscreened ? tr("Not screened yet") : tr("Findings"))
        let shared: HTML = model.devices.count > 1 ? tr("For all devices together") : .empty
        return [
            .stat(tr("Waiting to be issued"), "\(decimal: waiting.thousandth)", unit: "kWh"),
            .stat(tr("Capacity"), "\(decimal: watts.thousandth)", unit: "kW"),
            .stat(tr("Usual papers sent"), sent, note: shared),
            .stat(
                tr("Devices to look at closely"),
                (isUnscreened || !isReviewer) && doubtful == 0 ? "–" : "\(doubtful)",
                note: isReviewer ? screen : .empty),
        ]
    }

    private func item(_ device: V1.Device) -> DecisionView.Item {
        var item: DecisionView.Item = DecisionView.Item(
            device, months: model.months[device.id] ?? [],
            profile: model.profiles[device.id, default: [:]])
        item.findings += model.findings[device.id] ?? []
        let own: HTML = ThreadView.files(of: first) { $0.slot == device.id.description }
        if model.devices.count > 1 {
            item.facts.append((tr("Its own papers"), own.isEmpty ? tr("None") : own))
        }
        if let waiting = model.waiting[device.id], waiting > 0 {
            item.amount = tr(
                "{energy} kWh wait", ["energy": PhraseValue.number(waiting.thousandth)])
        }
        if declined.contains(device.id) { item.badge = .status(tr("Declined"), .bad) }
        if model.isApproved(device) { item.badge = .status(tr("Approved"), .good) }
        if isReviewer {
            item.add(model.reports[device.id])
            let id: String = device.id.description
            let isProposed: Bool =
                form.values["choice"].isEmpty && item.findings.isEmpty
                && !declined.contains(device.id) && !model.isApproved(device)
            item.tick = (
                id,
                form.values.all(DecisionView.tickName).contains(id) || isProposed && prefersTicks
            )
        }
        return item
    }

    private var pager: HTML {
        func link(_ number: Int) -> String? {
            (1...model.pageCount).contains(number) ? path.with("page", "\(number)").text : nil
        }
        return .pager(previous: link(model.pageNumber - 1), next: link(model.pageNumber + 1))
    }

    private var papers: HTML {
        let declarations: [String?: HTML] = [
            "yes": tr("Declared as the owner’s, and not sold elsewhere"),
            "no": .status(tr("Not the owner’s"), .bad),
        ]
        let files: [HTML] = model.thread.documents.filter {
            $0.header.author == owner.id && !$0.files.isEmpty
        }.map { "<div>\(ThreadView.files(of: $0))</div>" }
        let lacking: [HTML] = missing.map { .status(HTML($0.phrase), .waiting) }
        return .card(
            tr("Papers"),
            .facts([
                (tr("Files"), files.isEmpty ? tr("None") : "\(files)"),
                (tr("Missing"), lacking.joined(by: " ")),
                (
                    tr("Environmental attributes"),
                    owner.declared.time > 0
                        ? HTML(owner.declared.sentences)
                        : declarations[first.fields["ownAttributes"]] ?? tr("Not declared")
                ),
            ]) + missingPapers)
    }

    /// A reply does not reopen a decision.
    private var nextPapers: HTML {
        guard isOwner,
            model.devices.contains(where: { declined.contains($0.id) && $0.coverage == nil })
        else { return .empty }
        return .notice(
            tr(
                "Read the reason below, then <a>send new papers</a> for the declined devices.",
                link: .papers), .waiting)
    }

    private var missingPapers: HTML {
        guard isOwner, !missing.isEmpty, undecided > 0 else { return .empty }
        var send: ProcedureForm = .init(
            .send, at: path, FormState(), fixed: [.thread: model.thread.number.urlText])
        send.instance = "missing"
        let slots: [HTML] = missing.map { send.files(HTML($0.phrase), name: $0.rawValue) }
        return send.folded(tr("Add the missing papers"), tr("Send the papers"), "\(slots)")
    }

    private var decision: HTML {
        var approve: ProcedureForm = .init(.approve, at: path, form)
        if let day = model.proposedFirstDay {
            approve.defaults[.from] = CivilDay(day).text
        }
        let warning: HTML = earlyReadings
        let others: HTML = model.devices.count > 1 ? approve.optional(.declineOthers) : .empty
        let terms: HTML = .folded(
            tr("First day and meters"),
            isOpen: !warning.isEmpty || form.values.filled("from") != nil
                || form.values.filled("meters") != nil,
            approve.optional(.from, .meters))
        let reason: HTML = DecisionView.reason(
            form,
            hint: tr(
                "The owner reads it. Needed to ask, to decline, or to approve a doubtful device."))

        return form.alert("devices") + form.alert("commitment")
            + DecisionView.form(
                at: path,
                .hidden("commitment", first.header.commitment.hex) + warning + terms + others
                    + reason,
                buttons)
    }

    private var buttons: [DecisionView.Button] {
        let count: Int = model.devices.count
        var label: HTML = tr("Approve the device", plural: "Approve all {count}", count: count)
        if let energy = model.issuedByAll, energy > 0, form.values["choice"].isEmpty {
            label = tr(
                "Approve the device and issue {energy} kWh",
                plural: "Approve all {count} and issue {energy} kWh", count: count,
                ["energy": PhraseValue.number(energy.thousandth)])
        }
        var approvals: [DecisionView.Button] = [
            .init(Choice.all.rawValue, label, isPrimary: !prefersTicks && undecided > 0)
        ]
        if count > 1 {
            approvals.insert(
                .init(
                    Choice.ticked.rawValue, tr("Approve the ticked devices"),
                    isPrimary: prefersTicks && undecided > 0), at: prefersTicks ? 0 : 1)
        }
        return approvals + questionButtons + declineButtons
    }

    private var questionButtons: [DecisionView.Button] {
        guard model.devices.count > 1 else {
            return [.init(Choice.ask.rawValue, tr("Ask the owner"))]
        }
        return [
            .init(Choice.askTicked.rawValue, tr("Ask about the ticked devices")),
            .init(Choice.ask.rawValue, tr("Ask about all devices")),
        ]
    }

    private var declineButtons: [DecisionView.Button] {
        let open: Int = model.devices.count - approved
        guard open > 0 else { return [] }
        let label: HTML = tr(
            "Decline {count} device", plural: "Decline all {count} devices", count: open)
        let all: DecisionView.Button = .init(Choice.decline.rawValue, label, isGrave: true)
        let ticked: DecisionView.Button = .init(
            Choice.declineTicked.rawValue, tr("Decline the ticked devices"), isGrave: true)
        return open > 1 ? [ticked, all] : [all]
    }

    /// By default an approval leaves out the readings before a device's registration.
    private var earlyReadings: HTML {
        guard let day = model.earlyDays.min() else { return .empty }
        guard model.proposedFirstDay == nil else {
            return .notice(
                tr(
                    "Waiting readings begin on {day}. Check that the papers cover that time.",
                    ["day": CivilDay(day)]), .waiting)
        }
        return .notice(
            tr(
                """
                Some readings precede the first day, at least since {month}. Set an earlier first \
                day to cover them.
                """,
                ["month": CivilMonth(day)]), .waiting)
    }

    private var revocation: HTML {
        guard model.devices.contains(where: { $0.isCovered(by: model.thread.number) }) else {
            return .empty
        }
        let revoke: ProcedureForm = ProcedureForm(
            .approve, at: path, FormState(),
            fixed: [.document: model.thread.number.urlText, .revoke: "yes"])
        return .folded(
            tr("Revoke the approval"), revoke.html(tr("Revoke the approval"), isGrave: true))
    }
}
