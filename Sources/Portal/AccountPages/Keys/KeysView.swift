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

/// An account's recovery settings, and the form for request files.
struct KeysView {
    let account: V1.Account
    let names: AccountNames
    let form: FormState

    var page: PortalPage {
        PortalPage(
            Phrase("Keys and recovery"), menu: .people, hasProblems: form.hasProblems,
            body: form.notice + .columns(sheet, requestFile)
                + (account.kind.maySponsor ? clientRecovery : .empty) + sponsor)
    }

    private func form(_ procedure: Procedure, _ fixed: [RequestField: String] = [:])
        -> ProcedureForm
    {
        ProcedureForm(procedure, at: .keys, form, fixed: fixed)
    }

    private var sheet: HTML {
        if let due = account.recovery?.due, let proposer = account.recovery?.proposer {
            let text: HTML = tr(
                "{name} has proposed a new recovery sheet, which applies from {time} (UTC).",
                ["name": HTML(user: names[proposer]), "time": due])
            return .card(
                tr("Recovery sheet"),
                .notice(text, .waiting) + form(.veto).html(tr("Cancel this change"), isGrave: true))
        }
        var body: HTML =
            .paragraph(
                account.takeoverKey == nil
                    ? tr("This account has no recovery sheet. A new one applies after 14 days.")
                    : tr("Is it lost, or has somebody seen it? A new sheet applies after 14 days."))
            + .linkButton(.newSheet, tr("Make a new sheet"))
        if account.kind.mayBeIndividual {
            let isAllowed: Bool = account.recovery?.allowed == true
            body +=
                "<h3>\(tr("Recovery through your sponsor"))</h3>" + .paragraph(Self.recoveryHint)
                + form(.recover, [.allowRecovery: isAllowed ? "no" : "yes"]).html(
                    isAllowed ? tr("Stop allowing it") : tr("Allow it"))
        }
        return .card(tr("Recovery sheet"), body)
    }

    static var recoveryHint: HTML {
        tr(
            """
            If you lose password and sheet, your sponsor or the initiative can name a new sheet. \
            You are notified, and have 14 days to cancel it.
            """)
    }

    private var requestFile: HTML {
        .card(
            tr("Request file"),
            .paragraph(
                tr("It adds a key that stays on another portal or computer."),
                account.kind.maySponsor
                    ? tr("It can also ask you to register a new account.") : .empty)
                + .form(
                    .keys, tr("Show its contents"), files: true, isPrimary: false,
                    .hidden("do", "admit")
                        + form.html([.init("file", tr("Request file"), .input("file"))])))
    }

    private var sponsor: HTML {
        let change: ProcedureForm = form(.changeSponsor)
        if account.kind.maySponsor {
            return .card(
                tr("Take over a client"), note: tr("The client can change to you within 30 days."),
                change.html(tr("Agree to sponsor it"), change.required(.client)))
        }
        guard account.kind.mayBeIndividual else { return .empty }
        return .card(
            tr("Change of sponsor"),
            note: tr("Ask the new sponsor to agree first. Its consent lasts 30 days."),
            change.html(
                tr("Change the sponsor"),
                .field(change.field(.to, label: tr("New sponsor"), isRequired: true))))
    }

    private var clientRecovery: HTML {
        let recover = form(.recover)
        let veto = form(.veto)
        return .card(
            tr("Recover a client’s account"),
            note: tr(
                "First check the person against the company’s papers, under <a>Cases</a>.",
                link: .cases),
            recover.html(tr("Propose this sheet"), recover.required(.owner, .takeoverKey))
                + veto.folded(
                    tr("Withdraw a proposal"), tr("Cancel this change"), veto.required(.owner)))
    }

    static func confirmation(of file: RequestFile, namesakes: [Phrase]) -> PortalPage {
        let fields: [HTML] = [
            HTML.formNumber, .hidden("do", "admit"), .hidden("request", file.text.singleLine),
            .field(
                .init(
                    "sure", tr("I have confirmed the fingerprint with the sender by phone"), .check)
            ),
        ]
        let button: HTML =
            file.registration == nil
            ? tr("Add the key") : namesakes.isEmpty ? tr("Admit") : tr("Admit anyway")
        return PortalPage(
            ConfirmationPage.title, menu: .people,
            body: .narrow(
                namesakes.isEmpty ? .empty : .notice(HTML(Phrase(sentences: namesakes)), .bad),
                .facts(file.facts.map { (HTML($0), HTML(user: $1)) }),
                .form(.keys, button, "\(fields)")))
    }
}
