import Foundation
import Localization
import Markup
import PortalCore
import PortalKit

/// Short help for each role, the operator's contact, and the privacy information.
struct HelpView {
    /// The setting `portal.contact`.
    let contact: String?
    var showsRegistries: Bool = false

    var page: PortalPage {
        let parts: [HTML] = [
            .lead(
                tr(
                    """
                    A D-REC is a certificate for 1 kWh of solar electricity. It is issued from \
                    meter readings, can be transferred, and is redeemed once, for one beneficiary.
                    """
                )),
            .columns(owners, buyers), .columns(aggregators, auditors),
            .columns(administrators, contactCard), showsRegistries ? registrars : .empty,
            PrivacyView.card, restored,
        ]
        return PortalPage(Phrase("Help"), menu: .help, body: "\(parts)")
    }

    private var restored: HTML {
        let card: HTML = topic(
            tr("If this portal was restored from a backup"),
            tr(
                """
                Certificates, readings and sales are on the ledger, of which other members have \
                copies.
                """
            ),
            tr(
                """
                Logins, tokens, orders, uploads and inbox data from after the backup are lost. \
                Their keys appear under <a>People</a> as key files: end them.
                """, link: .people),
            tr(
                "Send open invitations again, restart your webhooks, and check your email settings."
            ),
            tr(
                """
                If logins, tokens, orders and sources are paused, the operator unlocks one \
                administrator, who <a>confirms the others</a>.
                """, link: .restoredAccess),
            tr(
                """
                If a login is locked, end its access and invite the user again, or ask the \
                operator.
                """
            ))
        return "<div id=\"restored\">\(card)</div>"
    }

    private var owners: HTML {
        topic(
            tr("If you own solar devices"),
            tr("<a>Register your devices</a>, one by one or from a table.", link: .devices),
            tr(
                """
                <a>Upload readings</a> as your logger exports them. You see a preview before \
                anything is recorded.
                """,
                link: .readings),
            tr("<a>Send the devices’ papers</a> to a reviewer, who approves them.", link: .papers),
            tr(
                """
                Certificates are then issued. Unusually high readings first wait for a \
                <a>review</a>.
                """,
                link: .reviews),
            tr(
                "To sell, <a>publish a project page</a>. Buyers’ requests arrive under Sales.",
                link: .projects),
            tr(
                "<a>Transfer the certificates</a> to a buyer, or redeem them yourself.",
                link: .certificates))
    }

    private var buyers: HTML {
        topic(
            tr("If you buy certificates"),
            tr(
                "Give the seller your account number, or buy on the <a>market</a>.",
                link: .market),
            tr(
                "<a>Reserve</a> the future energy of devices that you choose.",
                link: .reservations),
            tr(
                "For your annual report, <a>match your consumption</a> with certificates.",
                link: .reports),
            tr(
                """
                If you need no report, <a>redeem certificates</a> for a beneficiary and a period. \
                That is public and cannot be undone.
                """,
                link: .certificates),
            tr("Give your auditor the <a>redemption statement</a>.", link: .statements))
    }

    private var aggregators: HTML {
        topic(
            tr("If you manage clients"),
            tr(
                """
                <a>Register a client</a>, or ask an existing account to give you access under \
                People.
                """,
                link: .clients),
            tr("Act for a client to work with its devices and readings."),
            tr(
                "<a>Create an API token</a> to send readings from your own system.",
                link: .people))
    }

    private var auditors: HTML {
        topic(
            tr("If you audit readings"),
            tr(
                "Under <a>Reviews</a>, release or reject unusually high readings.",
                link: .reviews),
            tr(
                """
                Under <a>Attestations</a>, compare readings with your own file, and attest them if \
                they agree.
                """,
                link: .attestations),
            tr(
                "Under <a>Device papers</a>, approve devices that you have checked.",
                link: .papers))
    }

    private var registrars: HTML {
        topic(
            tr("If you run a registry"),
            // No link, since the page refuses all other accounts.
            tr("Under Registry, a registry answers requests for its certificates."))
    }

    private var administrators: HTML {
        topic(
            tr("If you are an administrator"),
            tr(
                "<a>Invite colleagues</a>, and end their access when they leave.",
                link: .people),
            tr(
                """
                Passwords cannot be reset. Invite the user again, or <a>use the recovery \
                sheet</a>.
                """,
                link: .recover),
            tr("The initiative approves and suspends accounts under Network."))
    }

    private var contactCard: HTML {
        let operatorLine =
            contact.map { tr("The operator of this portal: {contact}", ["contact": linked($0)]) }
            ?? tr(
                """
                The operator of this portal has not published a contact. Ask the person who \
                invited you.
                """
            )
        return .card(
            tr("Contact"), id: "contact",
            .paragraph(operatorLine)
                + .note(
                    tr(
                        """
                        For access and roles, ask an administrator of your own account first.
                        """
                    )))
    }

    /// Turns email addresses and HTTPS URLs into links.
    private func linked(_ text: String) -> HTML {
        let words = text.split(separator: " ").map { word -> HTML in
            let target = word.trimmingCharacters(in: CharacterSet(charactersIn: ".,;()<>"))
            if target.hasPrefix("https://") { return .link(target, HTML(String(word))) }
            return target.dropFirst().contains("@")
                ? .link("mailto:" + target, HTML(String(word))) : HTML(String(word))
        }
        return "<bdi>\(words.joined(by: " "))</bdi>"
    }

    private func topic(_ title: HTML, _ points: HTML...) -> HTML { .card(title, .bullets(points)) }
}

extension HTML {
    static func bullets(_ items: [HTML]) -> HTML {
        "<ul>\n\(items.map { "<li>\($0)</li>\n" as HTML })</ul>\n"
    }
}
