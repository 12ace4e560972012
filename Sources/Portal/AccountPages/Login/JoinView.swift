import FormData
import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit

/// The form with which an invited user chooses a login.
struct JoinView {
    let accountName: String
    /// The user's name as the invitation has it.
    let name: String
    var values = FormValues()
    var problems: [String: String] = [:]

    var page: PortalPage {
        let fields =
            HTML.hidden("code", values["code"])
            + CredentialFields.html(values, problems, name: name)
        return PortalPage(
            Phrase("Welcome to {name}", ["name": PhraseValue.user(accountName)]),
            hasProblems: !problems.isEmpty,
            body: .narrow(
                .paragraph(tr("Choose how you log in. After that, this link stops working.")),
                .form(.join, tr("Save and begin"), fields)))
    }

    static var unknown: PortalPage {
        .problem(
            Phrase("This invitation does not work"),
            tr(
                """
                Have you already joined? Then <a>log in</a>. Otherwise the link is incomplete, \
                withdrawn or more than a week old: ask the sender for a new one.
                """,
                link: .login), .notFound)
    }

    static var unconfirmed: PortalPage {
        .problem(
            Phrase("Not yet confirmed"),
            tr(
                """
                The network has not confirmed this invitation. Open the link again in a few \
                minutes; if it still fails after an hour, ask for another one.
                """
            ), .notFound)
    }
}
