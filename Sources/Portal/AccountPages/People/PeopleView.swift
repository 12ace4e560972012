import Client
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Shows who can act for an account, with an administrator's forms to change that.
struct PeopleView {
    let model: PeopleModel
    var values = FormValues()
    var problems: [String: String] = [:]
    var notice = HTML.empty

    var page: PortalPage {
        let lists = members + delegates
        return PortalPage(
            Phrase("People"), menu: .people,
            subtitle: tr("Who can act for {name}.", ["name": HTML(user: model.accountName)]),
            actions: model.isAdministrator && model.isOwnAccount
                ? .linkButton(.keys, tr("Keys and recovery")) : .empty,
            hasProblems: !problems.isEmpty,
            body: notice + pausedNotice
                + (model.isAdministrator
                    ? .split(lists, aside: invitationForm) + otherForms : lists))
    }

    private var pausedNotice: HTML {
        guard !model.paused.isEmpty, model.isAdministrator, model.isOwnAccount else {
            return .empty
        }
        let text: HTML = tr(
            "Some access is paused since a restore. <a>Confirm it</a>, or end it.",
            link: .restoredAccess)
        return .notice(text, .waiting)
    }

    private var members: HTML {
        let rows = model.members.map { member -> [HTML] in
            [
                .cell(
                    member.holder.map { HTML($0.title) } ?? tr("A key file"),
                    detail: .code(member.key.abbreviation)),
                HTML(member.permissions),
                model.paused.contains(member.key)
                    ? .status(tr("Paused"), .waiting) : expiry(member.holder),
                member.key == model.ownKey
                    ? .status(tr("You"), .neutral) : endButton(["remove": member.key.hex]),
            ]
        }
        let capacity = tr(
            """
            The account uses {count} of its {limit} keys. Each person or token has one key, or two \
            if they upload files and also have other rights.
            """,
            ["count": model.keyCount, "limit": LedgerLimits.keysPerAccount])
        let title = tr("People and tokens")
        let columns = [tr("Name"), tr("Roles"), tr("Expires"), tr("Access")].map(
            HTML.Column.text)
        return .card(title, .table(title, columns, rows, showsCaption: false) + .note(capacity))
    }

    private func expiry(_ holder: KeyHolder?) -> HTML {
        guard let holder, let expiry = holder.expiry else { return tr("Never") }
        guard holder.isExpired(at: model.now) else { return .date(expiry) }
        // A restore ends invitations at second 1.
        return .cell(
            .status(tr("Expired"), .bad), detail: expiry.rawValue > 1 ? .date(expiry) : .empty)
    }

    private var delegates: HTML {
        guard !model.delegations.isEmpty else { return .empty }
        let rows = model.delegations.map { delegation -> [HTML] in
            let id = delegation.delegate
            return [
                .cell(.account(id, model.names), detail: HTML(id.description)),
                HTML(delegation.roles.phrase),
                .row(sellButton(delegation) + endButton(["delegate": id.description])),
            ]
        }
        let title = tr("Other accounts with access")
        let columns = [tr("Account"), tr("Roles"), tr("Access")].map(HTML.Column.text)
        let forms: [HTML] = model.isAdministrator ? model.delegations.map(accessForm) : []
        return .card(
            title, id: "delegates", .table(title, columns, rows, showsCaption: false) + "\(forms)")
    }

    private func sellButton(_ delegation: V1.Delegation) -> HTML {
        guard model.isAdministrator, !delegation.roles.contains(.trading) else { return .empty }
        let button: HTML = .button(
            tr("Also let it sell"), .people,
            ["do": "extend", "delegate": delegation.delegate.description, "lent": "trading"])
        return .cell(button, detail: tr("It can then also transfer and redeem."))
    }

    private func accessForm(_ delegation: V1.Delegation) -> HTML {
        let id: AccountID = delegation.delegate
        let field: HTML.FormField = PeopleForm.accessField(present: delegation.roles)
        let fields: HTML =
            .hidden("delegate", id.description) + .fields([field], of: id.description)
        return .folded(
            tr("Change the access of {name}", ["name": HTML(user: model.names[id])]),
            .form(.people, tr("Change access"), isPrimary: false, fields))
    }

    private func endButton(_ fields: KeyValuePairs<String, String>) -> HTML {
        model.isAdministrator
            ? .button(tr("End access"), .people, fields, isGrave: true) : .empty
    }

    private var invitationForm: HTML {
        .card(
            tr("Invite a colleague"), note: tr("You get a link to pass on."),
            .form(
                .people, tr("Create invitation"),
                HTML.formNumber + values.html(PeopleForm.invitationFields, problems)))
    }

    private var otherForms: HTML {
        let delegate = HTML.folded(
            tr("Give another account access"), isOpen: problems["delegate"] != nil,
            .note(tr("An aggregator, for example, can then manage your devices and readings."))
                + .note(tr("The account keeps any access that it has now."))
                + .form(
                    .people, tr("Give access"), isPrimary: false,
                    .hidden("do", "extend") + values.html(PeopleForm.delegateFields, problems)))
        guard model.isOwnAccount else { return delegate }
        let fields: HTML =
            HTML.formNumber + .hidden("do", "program")
            + values.html(PeopleForm.tokenFields, problems, of: "program")
        let token = HTML.folded(
            tr("Create an API token"), isOpen: problems["program"] != nil,
            .note(tr("With a token, your own system can send readings or transfer certificates."))
                + .form(.people, tr("Create token"), isPrimary: false, fields))
        let codes: HTML = .folded(tr("Require two-factor login"), codeRule)
        return delegate + token + codes + AccountErasure.form
    }

    private var codeRule: HTML {
        switch model.codeRule {
        case .required:
            .paragraph(tr("Everybody in this account must log in with a code from an app."))
                + .button(tr("Stop requiring codes"), .people, ["codes": "optional"])
        case .optional:
            .paragraph(tr("People without an app must then set one up before they can continue."))
                + .button(tr("Require codes"), .people, ["codes": "required"])
        case .unavailable:
            .paragraph(tr("Set it up for <a>your own login</a> first.", link: .settings))
        }
    }
}
