import Client
import FormData
import Localization
import PortalCore
import PortalKit
import Primitives

/// Handles printing the recovery sheet, and recovering an account with it.
struct RecoveryPages: Sendable {
    let pages: PageContext

    func sheet(_ visitor: Visitor) async throws -> PortalAnswer {
        guard let seed = visitor.sheet else { return .page(RecoverySheetView.missing) }
        let account = try await pages.context.client.get(.account(visitor.own))
        guard SigningKey(seed: seed)?.publicKey == account.takeoverKey else {
            return .page(RecoverySheetView.missing)
        }
        return .page(
            RecoverySheetView(account: account.id, legalName: account.legalName, seed: seed).page)
    }

    func page(_ values: FormValues = FormValues(), problems: [String: String] = [:]) -> PortalAnswer
    {
        .page(RecoveryView(values: values, problems: problems).page)
    }

    func recover(_ values: FormValues) async throws -> PortalAnswer {
        let form = CredentialFields(values)
        var problems = form.problems
        let account = try await values.account("account", pages.context.client, &problems)
        let code = RecoveryCode.seed(of: values["code"])
        if code == nil {
            problems["code"] =
                Phrase("The code has 16 groups of four characters: 0 to 9 and a to f.").localized
        }
        guard problems.isEmpty, let account, let code else {
            return page(values, problems: problems)
        }
        do {
            let cookie = try await pages.authenticator.recover(
                account, with: code, as: form.credentials)
            let mark = pages.authenticator.mark(of: form.credentials.login)
            return .redirect(.recoverySheet, cookie: cookie, seen: mark)
        } catch let refusal as Authenticator.Refusal {
            return page(values, problems: CredentialFields.problem(refusal))
        }
    }
}
