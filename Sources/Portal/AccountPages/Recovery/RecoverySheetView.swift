import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The recovery sheet, which is shown until the user confirms that it is printed.
struct RecoverySheetView {
    let account: AccountID
    /// Nil for a private person.
    let legalName: String?
    let seed: [UInt8]

    var page: PortalPage {
        let facts = HTML.facts([
            (tr("Name"), legalName.map { HTML(user: $0) } ?? .empty),
            (tr("Account"), HTML(account.description)),
            (tr("Recovery code"), .code(RecoveryCode.text(of: seed))),
        ])
        let button: HTML = .printButton()
        return PortalPage(
            Phrase("Recovery sheet"),
            body: .narrow(
                .lead(tr("Print this page, and keep it where you keep contracts.")), facts,
                .paragraph(
                    tr(
                        """
                        If nobody in your account can log in any more, choose “Forgot your \
                        password?” on the login page, and enter the account and the code. Anyone \
                        who has them can take the account over.
                        """
                    )),
                .note(
                    tr(
                        """
                        If this sheet and all passwords are lost, only an account that allows \
                        recovery through its sponsor can be saved.
                        """
                    )),
                "<p class=\"screen\">\(button)</p>\n",
                .form(.recoverySheet, tr("It is on paper: do not show it again"), .empty)))
    }

    static var missing: PortalPage {
        .problem(
            Phrase("There is no sheet to print"),
            tr(
                """
                A recovery sheet is shown only to the account’s first user, until that user \
                confirms that it is printed.
                """
            ), .notFound)
    }
}
