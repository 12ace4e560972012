package import FormData
import Foundation
package import Markup
import PortalCore

/// A form that was submitted after its session ended. It is carried through the login.
package struct KeptForm {
    private static let prefix = "kept."
    let path: PortalURL
    let values: [(name: String, value: String)]

    init(_ values: FormValues, to path: PortalURL) {
        self.path = path
        // A password must not come back in a page. Its form asks for it again.
        self.values = values.filled.filter {
            !$0.name.hasPrefix("password") && !["old", "new"].contains($0.name)
        }
    }

    /// The form that another form carries; nil if there is none.
    package init?(in values: FormValues) {
        guard let path = PortalURL(untrusted: values["again"]) else { return nil }
        self.path = path
        self.values = values.filled.filter { $0.name.hasPrefix(KeptForm.prefix) }
            .map { (String($0.name.dropFirst(KeptForm.prefix.count)), $0.value) }
    }

    /// The fields with which another form carries this one.
    var fields: [(name: String, value: String)] {
        [("again", path.text)] + values.map { (KeptForm.prefix + $0.name, $0.value) }
    }

    package var hidden: HTML { fields.map { HTML.hidden($0.name, $0.value) }.joined(by: .empty) }
}
