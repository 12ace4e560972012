import FormData
import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The form to apply for an account, and the state of an application.
struct ApplicationView {
    let sponsorName: String
    var values = FormValues()
    var problems: [String: String] = [:]

    var page: PortalPage {
        PortalPage(
            Phrase("Open an account"), hasProblems: !problems.isEmpty,
            body: .narrow(
                .paragraph(
                    tr(
                        "{name} reviews your application and approves it, or tells you why not.",
                        ["name": HTML(user: sponsorName)])),
                .form(
                    .register, tr("Apply for an account"), files: true,
                    AccountForm.fields(values, problems) + CompanyPapers.html(values, problems)
                        + CredentialFields.html(values, problems)
                        + CompanyPapers.consents(values, problems)),
                .note(
                    tr(
                        """
                        Your own name is not published. See <a>what is public and what is \
                        stored</a>.
                        """,
                        link: .help.at("privacy")))))
    }

    static var closed: PortalPage {
        .problem(
            Phrase("Ask the member who runs this portal"),
            tr(
                "This portal does not accept account applications. <a>Contact its operator</a>.",
                link: .help.at("contact")), .notFound)
    }

    /// An applicant sees this instead of the portal.
    ///
    /// - Parameter address: the applicant's email address, if it is not confirmed yet.
    static func status(of application: Application, unconfirmed address: String? = nil)
        -> PortalPage
    {
        let lead = HTML.lead(
            tr(
                "{name}, requested on {day}.",
                [
                    "name": HTML(user: application.name),
                    "day": HTML.date(Timestamp(application.made)),
                ]))
        let logOut = HTML.button(tr("Log out"), .logOut)
        if let reason = application.declined {
            return PortalPage(
                Phrase("Your account was declined"),
                body: .narrow(
                    lead, .notice(tr("Reason: {reason}", ["reason": HTML(user: reason)]), .bad),
                    .button(tr("Apply again"), .logOut, ["again": "yes"], isMain: true), logOut)
            )
        }
        return PortalPage(
            Phrase("Your account is awaiting approval"),
            body: .narrow(
                lead, address.map { .notice(HTML(EmailView.pending($0)), .waiting) } ?? .empty,
                .paragraph(
                    tr(
                        """
                        The member who runs this portal is reviewing it. Log in again later to see \
                        your next steps, or <a>get in touch</a>.
                        """,
                        link: .help.at("contact"))), logOut,
                .folded(
                    tr("Withdraw the application"),
                    .paragraph(tr("This deletes your application, your papers and your login."))
                        + .button(tr("Yes, withdraw it"), .logOut, ["again": "yes"], isGrave: true))
            ))
    }
}
