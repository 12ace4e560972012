import Client
package import FormData
import HTTPTypes
import Localization
import Markup
package import PortalCore
import Primitives

/// The user and account that a form was made for. Either may have changed in another tab since,
/// and nothing may be signed for an account that the page did not name.
package enum FormOwner {
    private static let name = "for"

    /// Goes into every form of a page.
    static func field(_ visitor: Visitor?) -> HTML {
        visitor.map { HTML.hidden(name, mark(of: $0)) } ?? .empty
    }

    private static func mark(of visitor: Visitor) -> String {
        "\(visitor.account) \(signature(of: visitor))"
    }

    /// Derived from the user's secret key, so that a stranger's link cannot contain it.
    private static func signature(of visitor: Visitor) -> Substring {
        Digest.sha256(Array("form".utf8) + visitor.key.seed).hex.prefix(16)
    }

    /// A warning for a confirmation page whose values came from a link and not from a form.
    /// ``check(_:_:to:)`` has already stopped a mark that is wrong.
    static func warning(_ values: FormValues) -> HTML {
        guard values.filled(name) == nil else { return .empty }
        return .notice(
            tr(
                """
                These details came from a link, not from a form that you filled in. Continue only \
                if you asked for exactly this.
                """
            ), .bad)
    }

    /// - Parameter target: where the form goes.
    /// - Throws: ``Other`` if it was made for another user or account.
    package static func check(_ values: FormValues, _ visitor: Visitor, to target: Target) throws {
        guard let mark = values.filled(name), mark != self.mark(of: visitor) else { return }
        let parts = mark.split(separator: " ")
        throw Other(
            account: parts.first.flatMap { AccountID(argument: String($0)) },
            isOwn: parts.last == signature(of: visitor),
            values: values, target: target)
    }

    /// Where a form is sent.
    package enum Target {
        /// The URL of a GET form, with its query.
        case question(String)
        case form(PortalURL)
        /// A form with a file, which cannot be kept.
        case file
    }

    struct Other: Error {
        let account: AccountID?
        /// Whether the same user acts for another account now.
        let isOwn: Bool
        let values: FormValues
        let target: Target

        /// The fields that carry the input while the user switches back.
        private var kept: HTML {
            switch target {
            case .question(let address): HTML.hidden("to", address)
            case .form(let path): KeptForm(values, to: path).hidden
            case .file: .empty
            }
        }

        /// - Parameter name: of the account that the form was made for.
        func page(for visitor: Visitor, name: String) -> PortalPage {
            let id = account?.description ?? ""
            let name = PhraseValue.user(name)
            let current = HTML(user: visitor.accountName)
            var body = HTML.paragraph(
                isOwn
                    ? tr(
                        """
                        You have switched to {account} in another tab or window. Nothing was done.
                        """,
                        ["account": current])
                    : tr(
                        """
                        {user} has logged in for {account} in another tab or window. Nothing was \
                        done.
                        """,
                        ["user": HTML(user: visitor.name), "account": current]))
            if case .file = target {
                body += .paragraph(tr("You will need to choose the file again."))
            } else if isOwn {
                body += .paragraph(tr("Your input is kept."))
            }
            if isOwn {
                body += .form(
                    .switchAccount, tr("Act for {name} again", ["name": name]),
                    .hidden("account", id) + kept)
            }
            body += .paragraph(
                .link(.overview, tr("Discard the form and continue as {name}", ["name": current])))
            var page = PortalPage(
                Phrase("This form was for {name} ({id})", ["name": name, "id": id]),
                body: .narrow(body))
            page.status = .conflict
            return page
        }
    }
}
