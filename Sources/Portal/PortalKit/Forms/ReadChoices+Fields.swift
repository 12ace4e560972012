package import Client
import FormData
import Intake
import Localization
package import Markup
package import PortalCore

extension ReadChoices {
    /// Makes a form record exactly what was reviewed.
    package var hidden: HTML { fields.map { HTML.hidden($0, $1) }.joined(by: .empty) }

    package func url(_ path: PortalURL, replaces: Bool = false) -> PortalURL {
        path.with((fields + (replaces ? [("replace", "yes")] : [])).map { ($0, $1) })
    }
}
