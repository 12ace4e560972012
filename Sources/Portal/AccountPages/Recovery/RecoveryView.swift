import FormData
import Localization
import Markup
import PortalCore
import PortalKit

/// The form that recovers an account with its recovery sheet.
struct RecoveryView {
    var values = FormValues()
    var problems: [String: String] = [:]

    var page: PortalPage {
        let fields: [HTML.FormField] = [
            .account(), .init("code", tr("Recovery code"), hint: tr("Spaces do not matter.")),
        ]
        return PortalPage(
            Phrase("Forgot your password?"), hasProblems: !problems.isEmpty,
            body: .narrow(
                .lead(
                    tr(
                        """
                        Ask an administrator of your account to end your access and invite you \
                        again, under People.
                        """
                    )),
                .paragraph(
                    tr(
                        """
                        Is nobody left who can log in? Then use the recovery sheet. All other \
                        access to the account ends, and you get a new sheet.
                        """
                    )),
                .form(
                    .recover, tr("Recover the account"),
                    values.html(fields, problems) + CredentialFields.html(values, problems)),
                .paragraph(
                    tr(
                        "Is the sheet lost too? <a>Make a new one</a> for your sponsor to confirm.",
                        link: .newSheet))))
    }
}
