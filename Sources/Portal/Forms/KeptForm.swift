import Foundation
import Markup

/// A form that was sent when the session was over: it goes through the login, and is sent again
/// after it.
struct KeptForm {
    private static let prefix = "kept."
    /// Where the form goes.
    private let path: String
    private let values: [(name: String, value: String)]

    /// What was sent to a path of the portal.
    init(_ values: FormValues, to path: String) {
        self.path = path
        self.values = values.filled
    }

    /// What a login has carried along; nil where there was nothing.
    init?(in values: FormValues) {
        let path = values["again"]
        guard KeptForm.isOwn(path) else { return nil }
        self.path = path
        self.values = values.filled.filter { $0.name.hasPrefix(KeptForm.prefix) }
            .map { (String($0.name.dropFirst(KeptForm.prefix.count)), $0.value) }
    }

    /// Within the portal alone: the address comes from outside.
    static func isOwn(_ path: String) -> Bool { path.hasPrefix("/my") && !path.contains("//") }

    /// As another form carries it along.
    var fields: [(name: String, value: String)] {
        [("again", path)] + values.map { (KeptForm.prefix + $0.name, $0.value) }
    }

    var hidden: HTML { fields.map { HTML.hidden($0.name, $0.value) }.joined(by: .empty) }

    /// What people filled in or looked at, without what only tells forms apart. Secrets are theirs.
    private var shown: [(name: HTML, value: HTML)] {
        guard path != "/my/you" else { return [] }
        return values.filter { !["number", "for", "do"].contains($0.name) }.map { field in
            let words = field.name.map { $0.isUppercase ? " \($0.lowercased())" : "\($0)" }
            return (HTML(words.joined().beginningSentence), HTML(user: field.value))
        }
    }

    /// Asks whether to send it now.
    var page: PortalPage {
        PortalPage(
            title: "Go on", heading: "Go on",
            body: """
                <section class="narrow"><p>What you had filled in is still here. It has not been \
                submitted yet.</p>
                \(HTML.facts(shown))
                \(HTML.$everyForm.withValue(.empty) {
                    // It has said for whom it is.
                    HTML.form(
                        path, "Send it now",
                        values.map { HTML.hidden($0.name, $0.value) }.joined(by: .empty))
                })
                <p><a href="/my">No, leave it</a></p></section>

                """)
    }
}
