import Client
import HTTPTypes
import Markup
import Primitives

/// For whom a form was made. In another tab somebody may have logged in since, or gone to work for
/// another account: nothing is signed for an account that its page did not name.
enum FormOwner {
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
        return """
            <p class="notice bad" role="alert">These details came from a link, not from a form \
            that you filled in. Continue only if you asked for exactly this.</p>

            """
    }

    /// - Parameter target: where the form goes.
    /// - Throws: ``Other`` where it was made for somebody else.
    static func check(_ values: FormValues, _ visitor: Visitor, to target: Target) throws {
        guard let mark = values.filled(name), mark != self.mark(of: visitor) else { return }
        let parts = mark.split(separator: " ")
        throw Other(
            account: parts.first.flatMap { AccountID(argument: String($0)) },
            isOwn: parts.last == signature(of: visitor),
            values: values, target: target)
    }

    enum Target {
        /// A question, with what was filled in.
        case question(String)
        case form(String)
        /// One with a file, which cannot be kept.
        case file
    }

    struct Other: Error {
        let account: AccountID?
        /// Whether the same person works for another account now.
        let isOwn: Bool
        let values: FormValues
        let target: Target

        /// What goes along while the person changes back.
        private var kept: HTML {
            switch target {
            case .question(let address): HTML.hidden("to", address)
            case .form(let path): KeptForm(values, to: path).hidden
            case .file: .empty
            }
        }

        /// - Parameter name: the account's for which the form was made.
        func page(for visitor: Visitor, name: String) -> PortalPage {
            let number = account?.description ?? ""
            let now: HTML =
                isOwn
                ? """
                You are acting for \(user: visitor.accountName) \
                (\(visitor.account.description)) now
                """
                : "\(user: visitor.name) is logged in now, for \(visitor.account.description)"
            let rest: HTML =
                if case .file = target {
                    "Choose the file again there."
                } else { isOwn ? "What you filled in is kept." : .empty }
            let back: HTML =
                isOwn
                ? HTML.form(
                    "/my/act", "Act for \(user: name) again",
                    HTML.hidden("account", number) + kept) : .empty
            return PortalPage(
                title: "Not for this account",
                heading: "This form was for \(user: name) (\(number))",
                body: """
                    <section class="narrow"><p>\(now), from another tab or window. Nothing was done.
                    \(rest)</p>
                    \(back)<p><a href="/my">Discard it and continue as
                    \(visitor.account.description)</a></p></section>

                    """, status: .conflict)
        }
    }
}
