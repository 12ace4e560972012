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

extension ReadChoice {
    var label: Phrase {
        switch self {
        case .device: Phrase("Device")
        case .timestamp: Phrase("What the time column marks")
        case .interval: Phrase("Length of a row in seconds")
        case .timeZone: Phrase("Time zone")
        case .kind: Phrase("Values")
        case .unit: Phrase("Unit")
        case .dates: Phrase("Dates")
        case .decimal: Phrase("Decimal mark")
        case .column: Phrase("Column of solar generation")
        case .only: Phrase("Rows to read")
        }
    }
}
