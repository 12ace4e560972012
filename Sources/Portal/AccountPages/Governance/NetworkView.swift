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

/// Shows the initiative's decisions and the forms that make them.
struct NetworkView {
    let model: NetworkModel
    var values = FormValues()
    var problems: [String: String] = [:]
    var notice = HTML.empty
    var members: HTML = .empty
    var hasSharedControl: Bool = false
    var unusedPowers: [Power] = []

    var page: PortalPage {
        Self.page(
            "\(notice)\(members)\(accounts)\(HTML.columns(statusForm, yieldForm))"
                + PowerPage.menu(hasSharedControl: hasSharedControl, unused: unusedPowers) + yields,
            subtitle: tr("Approve accounts, and set how much energy devices can report."),
            hasProblems: !problems.isEmpty)
    }

    static func page(_ body: HTML, subtitle: HTML = .empty, hasProblems: Bool) -> PortalPage {
        PortalPage(
            Phrase("Network"), menu: .network, subtitle: subtitle,
            actions: .linkButton("/network", tr("Members and limits")), hasProblems: hasProblems,
            body: body)
    }

    private var accounts: HTML {
        let isPending = model.status == .pending
        let rows = model.accounts.items.map { account -> [HTML] in
            [
                .cell(
                    .link("/accounts/\(account.id)", HTML(user: account.name)),
                    detail: HTML(account.id.description)),
                HTML(account.kind.phrase), HTML(value: account.country.phraseValue),
                account.sponsor.map { .account($0, model.sponsors) } ?? .empty,
                .button(
                    isPending ? tr("Approve") : tr("Reactivate"), .network,
                    ["do": "approve", "account": account.id.description]),
            ]
        }
        let filter = HTML.FormField(
            "status", tr("Status"),
            .choice([ProtoAccountStatus.pending, .suspended].map { ($0.urlText, $0.label) }),
            value: model.status.urlText)
        let title =
            isPending ? tr("Registered accounts awaiting your approval") : tr("Suspended accounts")
        let columns =
            [model.accounts.column(.text(tr("Account")), by: .name)]
            + [tr("Type of account"), tr("Country"), tr("Sponsor"), tr("Action")].map { .text($0) }
        return .card(
            title, note: tr("They can do nothing until you approve them."),
            actions: model.accounts.filterBar(.network, [filter]),
            model.accounts.table(title, columns, rows, empty: nil))
    }

    private var yields: HTML {
        let rows = model.yields.items.map { item -> [HTML] in
            [
                HTML(value: item.country.phraseValue),
                "\(grouped: item.kilowattHoursPerKilowattPeak)", HTML(user: item.source),
                item.effective.rawValue == 0 ? tr("The network’s start") : .date(item.effective),
                status(item),
            ]
        }
        let filter = HTML.FormField(
            "in", tr("Country"),
            value: values["in"])
        let list = model.yields
        let table = list.table(
            tr("Yields"),
            [
                .text(tr("Country")), list.column(.number(tr("kWh per kWp per year")), by: .amount),
                .text(tr("Source")),
                list.column(.text(tr("Valid from")), by: .date), .text(tr("Status")),
            ],
            rows,
            empty: tr("No yield is set, so the network’s default applies."))
        let problem = problems["in"].map { HTML.notice(HTML($0), .bad) } ?? .empty
        return .card(
            tr("Yields"),
            actions: list.filterBar(.network, [filter]), problem + table)
    }

    private func status(_ item: V1.Yield) -> HTML {
        switch item.status {
        case .inForce: .status(tr("In force"), .good)
        case .past, nil: .status(tr("Replaced"), .neutral)
        case .pending:
            .row(
                .status(tr("Pending"), .waiting)
                    + .button(
                        tr("Cancel"), .network,
                        [
                            "do": "cancel", "country": item.country.description,
                            "effective": item.effective.description,
                        ]))
        }
    }

    private var yieldForm: HTML {
        .card(
            tr("Set a country’s yield"),
            .form(
                .network, tr("Preview the yield"),
                .hidden("do", "yield") + values.html(YieldForm.fields, problems)))
    }

    private var statusForm: HTML {
        let action = HTML.FormField(
            "do", tr("Action"),
            .choice([
                ("suspend", Phrase("Suspend").localized),
                ("approve", Phrase("Reactivate").localized),
            ]))
        let form: ProcedureForm = ProcedureForm(.suspend, at: .network, FormState())
        let note: HTML.FormField = .init(
            "note", tr("Message"), hint: tr("A private explanation, which the owner can answer."),
            isRequired: false)
        return .card(
            tr("Suspend or reactivate an account"),
            .form(
                .network, tr("Change status"), isPrimary: false,
                values.html([.account(), action, form.field(.reason), note], problems)))
    }

    static func confirmSuspension(
        of account: V1.Account, _ values: FormValues, hasSharedControl: Bool
    ) -> PortalAnswer {
        let name: HTML = HTML(user: account.name)
        let id: String = account.id.description
        let consequence: HTML =
            if !hasSharedControl {
                tr(
                    "{name} ({id}) can do nothing until you reactivate the account.",
                    ["name": name, "id": id])
            } else if account.kind.mayHoldSeats {
                tr(
                    "{name} ({id}) is suspended once the members approve.",
                    ["name": name, "id": id])
            } else {
                tr(
                    "{name} ({id}) can do nothing for a week, or longer if the members approve.",
                    ["name": name, "id": id])
            }
        return ConfirmationPage.page(
            consequence, values, to: .network, tr("Yes, suspend the account"), place: .network,
            isGrave: true)
    }

    /// A wrong digit would block a whole country's readings.
    static func confirm(
        _ request: YieldRequest, replacing current: YieldRequest.Current, _ values: FormValues
    ) -> PortalAnswer {
        let old =
            switch current {
            case .own(let amount): tr("It is {amount} kWh now.", ["amount": amount])
            case .networkDefault(let amount):
                tr("The default of {amount} kWh applies now.", ["amount": amount])
            }
        let sentences = [
            tr(
                "{country}: the yield becomes <b>{amount} kWh</b> per kWp per year.",
                ["country": request.country, "amount": request.kilowattHours]), old,
            request.effective.map { tr("The change takes effect on {day}.", ["day": HTML.day($0)]) }
                ?? tr("The change takes effect as soon as the network permits."),
        ]
        return ConfirmationPage.page(
            sentences.joined(by: " "), values, to: .network, tr("Yes, set the yield"),
            place: .network)
    }
}
