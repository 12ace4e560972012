import HTTPTypes
package import Localization
import Markup
import PortalCore
import PortalKit

/// Shows a user's email address and topics, and the pages of a confirmation link.
package struct EmailView {
    let mailbox: Mailbox
    let topics: [NoticeTopic]
    var typed: String?
    var problems: [String: String] = [:]
    var notice: HTML = .empty

    var page: PortalPage {
        let pending: HTML? = mailbox.pending.map { .notice(HTML(Self.pending($0)), .waiting) }
        return PortalPage(
            Phrase("Email settings"), menu: .notifications,
            subtitle: tr("Emails are in the language in which you last used the portal."),
            hasProblems: !problems.isEmpty,
            body: notice + (pending ?? .empty) + .columns(address, choice))
    }

    package static func pending(_ address: String) -> Phrase {
        Phrase(
            "To get notifications at {address}, open the link that was sent there.",
            ["address": PhraseValue.user(address)])
    }

    private static func destination(_ address: String) -> HTML {
        tr("Notifications go to {address}.", ["address": HTML(user: address)])
    }

    private var address: HTML {
        let fields: HTML = .fields([
            .init(
                "address", tr("Email address"), .input("email"),
                value: typed ?? mailbox.pending ?? "", problem: problems["address"],
                completion: "email"),
            .password(problem: problems["password"]),
        ])
        return .card(
            tr("Your address"),
            note: mailbox.address.map(Self.destination) ?? tr("You get no email yet."),
            .form(
                .email, tr("Send confirmation link"), isPrimary: mailbox.address == nil,
                fields))
    }

    private var choice: HTML {
        let boxes: [HTML] = topics.map { topic in
            let state: HTML =
                !topic.isOptional
                ? " checked disabled" : mailbox.muted.contains(topic) ? .empty : " checked"
            return """
                <label class="choice"><input type="checkbox" name="topic" \
                value="\(topic.rawValue)"\(state)> \(topic.label)</label>

                """
        }
        return .card(
            tr("Topics"), note: tr("Security emails cannot be turned off."),
            .form(
                .email, tr("Save topics"), isPrimary: mailbox.address != nil,
                .hidden("do", "topics") + "\(boxes)"))
    }

    static func question(_ address: String, code: String) -> PortalPage {
        PortalPage(
            Phrase("Confirm your email address"),
            body: .narrow(
                .lead(HTML(user: address)),
                .button(
                    tr("Send notifications here"), .emailConfirmation, ["code": code],
                    isMain: true)))
    }

    static func confirmed(_ address: String) -> PortalPage {
        PortalPage(
            Phrase("Your address is confirmed"),
            body: .narrow(
                .done(destination(address)),
                .paragraph(tr("Continue from the <a>overview</a>.", link: .overview))))
    }

    static var expiredLink: PortalPage {
        .problem(
            Phrase("This link is used or has expired"),
            tr("Check your address in the <a>email settings</a>.", link: .email), .notFound)
    }
}
