import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// A recall with its evidence, and the step that the user can take.
struct RecallView {
    static let holdersShown: Int = 50
    static let objection: String = "disagree"

    let recall: RecallCase
    let holders: [V1.RecallHolder]
    let accounts: [AccountID: V1.Account]
    let visitor: Visitor
    let form: FormState
    var devices: [(device: V1.Device, months: [V1.DeviceMonth])] = []
    /// The screen's, for an independent reviewer.
    var reports: [DeviceID: ScreenReport] = [:]
    /// Its case, if the user can read it.
    var thread: DocumentThread?
    /// The producer's other recalls, for whoever decides.
    var others: [RecallCase] = []

    private var status: ProtoRecallStatus { recall.pending.status }
    var names: AccountNames { AccountNames(accounts.compactMapValues(\.legalName)) }
    private var isProducer: Bool { visitor.account == recall.first.producer }
    var awaitsUser: Bool {
        accounts[visitor.account].map { recall.awaits($0, among: accounts) } ?? false
    }

    var page: PortalPage {
        let number: KeyValuePairs<String, any PhraseArgument> = ["number": recall.number.urlText]
        let question: Phrase =
            !awaitsUser
            ? Phrase("Recall {number}", number)
            : visitor.isInitiative
                ? Phrase("Uphold recall {number}?", number)
                : Phrase("Confirm recall {number}?", number)
        var view: DecisionView = DecisionView(
            question, menu: visitor.isReviewer ? .reviews : .cases)
        view.subtitle = tr(
            "{reviewer} reports that readings of {producer} are false.",
            [
                "reviewer": HTML.account(recall.first.opener, names),
                "producer": HTML.account(recall.first.producer, names),
            ])
        view.notice =
            form.notice + form.alert("recall") + form.alert("confirmed")
            + RecallsView.warning(about: others) + producersStep
        view.figures = figures
        view.items = devices.map { device, months in
            var item: DecisionView.Item = DecisionView.Item(
                device, months: months, highlighting: recall.readings.period)
            if let report = reports[device.id] { item.add(report) }
            if device.suspension != nil { item.badge = .status(tr("Suspended"), .bad) }
            return item
        }
        view.evidence = facts + holderTable + caseCard
        let state: Phrase = status.explanation(
            until: CivilDay(recall.pending.deadline ?? recall.first.opened))
        view.decision = (
            buttons.isEmpty ? tr("Status") : tr("Your decision"), .empty,
            .paragraph(status.badge) + .paragraph(HTML(state)) + decision
        )
        return view.page
    }

    private var figures: [HTML] {
        let others: [V1.RecallHolder] = holders.filter { $0.account != recall.first.producer }
        let owed: UInt64 =
            status == .open ? others.reduce(0) { $0 + $1.kilowattHours } : recall.owed
        let redeemed: UInt64 = holders.reduce(0) { $0 + $1.redeemedKilowattHours }
        return [
            .stat(tr("Certificates"), "\(grouped: recall.kilowattHours)", unit: "kWh"),
            .stat(tr("Already redeemed"), "\(grouped: redeemed)", unit: "kWh"),
            .stat(
                status == .open ? tr("The producer will owe") : tr("The producer owes"),
                "\(grouped: owed)", unit: "kWh"),
            .stat(tr("Replaced"), "\(grouped: recall.replaced)", unit: "kWh"),
        ]
    }

    private var facts: HTML {
        let first: V1.Recall = recall.first
        let ranges: [DRECRange] = recall.recalls.flatMap(\.ranges)
        var links: [HTML] = ranges.prefix(10).map { .link("/drecs/\($0)", HTML($0.description)) }
        if ranges.count > links.count {
            links.append(.link("/recalls/\(recall.number.urlText)", tr("All ranges")))
        }
        return .card(
            tr("The recall"),
            .facts([
                (tr("Devices"), HTML(recall.devices.text)),
                (tr("From"), first.start.map { .time($0) } ?? tr("Their first reading")),
                (tr("Until"), first.end.map { .time($0) } ?? .empty),
                (tr("Opened"), .date(first.opened)),
                (tr("Confirmed by"), first.confirmer.map { .account($0, names) } ?? .empty),
                (tr("Appealed by"), recall.pending.appellant.map { .account($0, names) } ?? .empty),
                (tr("Certificates"), .lines(links)),
            ]))
    }

    private var holderTable: HTML {
        guard !holders.isEmpty else { return .empty }
        let rows: [[HTML]] = holders.prefix(Self.holdersShown).map { holder in
            [
                .account(holder.account, names), "\(grouped: holder.kilowattHours)",
                "\(grouped: holder.redeemedKilowattHours)",
                "\(grouped: holder.replacedKilowattHours)",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Holder")), .number("kWh"), .number(tr("Redeemed")), .number(tr("Replaced")),
        ]
        let note: HTML = tr(
            "The {shown} largest of {total}.", ["shown": rows.count, "total": holders.count])
        return .card(
            tr("Holders"), note: rows.count < holders.count ? note : .empty,
            .table(tr("Holders"), columns, rows, showsCaption: false))
    }

    private var caseCard: HTML {
        guard let thread else {
            return .card(tr("Case"), .paragraph(tr("Only its participants can read the reasons.")))
        }
        let documents: [HTML] = thread.documents.map { document in
            let author: HTML = HTML(user: names[document.header.author])
            return "<li><b>\(author)</b>\(HTML.prose(document.fields["note"]))"
                + ThreadView.files(of: document) + "</li>"
        }
        return .card(
            tr("Case"), actions: .linkButton(.caseThread(thread.number), tr("Write a message")),
            "<ol class=\"thread\">\(documents)</ol>")
    }

    func form(_ procedure: Procedure, fixed: [RequestField: String] = [:]) -> ProcedureForm {
        ProcedureForm(
            procedure, at: .recall(recall.number), form,
            fixed: fixed.merging([.recall: recall.number.urlText]) { $1 })
    }

    /// Tells a restricted producer by whom, why and until when.
    private var producersStep: HTML {
        guard isProducer else { return .empty }
        if let end = recall.pending.restrictsUntil {
            let text: HTML = tr(
                """
                Until {time} (UTC) you cannot sell, transfer, redeem or correct, and these devices \
                get no certificates. That continues if a second reviewer confirms.
                """, ["time": end])
            return SaleView.Step(
                title: tr("Answer {name}", ["name": HTML(user: names[recall.first.opener])]),
                body: .paragraph(text)
                    + .row(
                        .linkButton(
                            .caseThread(recall.first.document), tr("Write a message"),
                            isPrimary: true))
            ).html
        }
        guard recall.owed > 0 else { return .empty }
        var body: HTML = .paragraph(
            tr("You cannot sell, transfer or redeem until you have replaced them."))
        if visitor.roles.contains(.trading) {
            let replace: ProcedureForm = form(.replace)
            let choice: HTML.FormField = replace.field(
                .devices, label: tr("Take them from these devices"),
                hint: tr("If empty: from all that are not paused. You confirm on the next page."))
            body += replace.html(tr("Replace the certificates"), isPrimary: true, .fields([choice]))
        }
        return SaleView.Step(title: tr("Replace {amount} kWh", ["amount": recall.owed]), body: body)
            .html
    }

    private var buttons: [DecisionView.Button] {
        var steps: [(procedure: Procedure, label: HTML)] = []
        if awaitsUser {
            steps.append(
                visitor.isInitiative
                    ? (.uphold, tr("Uphold the recall"))
                    : (.confirmRecall, tr("Confirm the recall")))
        }

        if status == .confirmed, isProducer {
            steps.append((.appeal, tr("Appeal")))
        }
        if visitor.isInitiative,
            [.open, .lapsed].contains(status) || status.isContestable
                || recall.pending.reviewerBanned == true
        {
            steps.append((.dismiss, tr("Dismiss the recall")))
        } else if status == .open, visitor.account == recall.first.opener {
            steps.append((.dismiss, tr("Withdraw the recall")))
        }
        let buttons: [DecisionView.Button] = steps.filter {
            !visitor.roles.isDisjoint(with: $0.procedure.roles)
        }.map {
            DecisionView.Button(
                $0.procedure.rawValue, $0.label,
                isPrimary: [.uphold, .confirmRecall].contains($0.procedure),
                isGrave: $0.procedure == .dismiss)
        }
        guard awaitsUser, status == .open, visitor.roles.contains(.admin) else { return buttons }
        return buttons + [DecisionView.Button(Self.objection, tr("I disagree"))]
    }

    private var decision: HTML {
        guard !buttons.isEmpty else { return .empty }
        let reason: HTML =
            status == .final || !visitor.roles.contains(.admin)
            ? .empty
            : DecisionView.reason(form, hint: tr("The producer and the initiative read it."))
        return DecisionView.form(at: .recall(recall.number), reason, buttons)
    }
}

extension ProtoRecallStatus {
    var badge: HTML {
        .status(HTML(phrase), isInForce ? .bad : self == .open ? .waiting : .neutral)
    }
}
