import Client
import Intake
import Localization
import Markup

extension ReadChoices {
    /// Makes a form record exactly what was reviewed.
    var hidden: HTML { fields.map { HTML.hidden($0, $1) }.joined(by: .empty) }

    func url(_ path: PortalURL, replaces: Bool = false) -> PortalURL {
        path.with((fields + (replaces ? [("replace", "yes")] : [])).map { ($0, $1) })
    }
}
