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

/// Handles request files, and the replacement of recovery sheets.
struct KeysPage: VisitorPage {
    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        try require(visitor.isClient ? [] : .admin)
        let account: V1.Account = try await client.get(.account(visitor.own))
        let names: AccountNames = try await client.names(
            of: [account.recovery?.proposer].compactMap(\.self))
        return .page(KeysView(account: account, names: names, form: form).page)
    }

    func change(_ form: FileForm) async throws -> PortalAnswer {
        try require(visitor.isClient ? [] : .admin)
        guard form.values["do"] == "admit" else {
            return try await perform(form, at: .keys, again: page)
        }
        do {
            let file: RequestFile = try RequestFile(
                parsing: form.files.first?.bytes ?? Array(form.values.exact("request").utf8))
            guard ConfirmationPage.isConfirmed(form.values) else {
                try await file.check(for: signer)
                let namesakes: [Phrase] = try await client.namesakes(
                    of: file.registration?.legalName ?? "")
                return .page(KeysView.confirmation(of: file, namesakes: namesakes))
            }
            let receipt: FinalReceipt = try await record(form.values, .admin) {
                try await file.check(for: signer)
                return file.action
            }
            let new: AccountID? = receipt.events.first(V1.AccountRegistered.self)?.account
            let notice: HTML = .done(
                new.map { tr("{name} is registered.", ["name": $0.description]) }
                    ?? tr(
                        """
                        The key is added. To finish a move, remove the previous <a>people, \
                        tokens and orders</a>.
                        """,
                        link: .people))
            return redirect(to: .keys, saying: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(FormState(problems: ["file": reason.localized]))
        }
    }
}
