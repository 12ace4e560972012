import Intake
import Localization
import Markup
import PortalImports
import PortalKit
import Primitives

/// The parts of the linking pages that differ for an inbox's series.
extension Site {
    static var scaleField: HTML.FormField {
        .init(
            "scale", tr("Unit of the counters"),
            .choice([("", "–")] + CounterScale.allCases.map { ($0.rawValue, $0.rawValue) }),
            hint: tr(
                "The energy that raises the value by 1. Link counters with other units separately."
            ))
    }

    /// Its name and latest value. Nil for a vendor's site.
    var seriesCell: HTML? {
        guard let latest else { return nil }
        let value: HTML =
            counter.map { "\(decimal: $0.scale.wattHours(latest.value).thousandth) kWh" }
            ?? .code(latest.value.description)
        let restart: HTML? = counter?.restarted.map {
            tr("Reset or jump on {day}", ["day": HTML.day(Timestamp($0))])
        }
        let warning: HTML? =
            mayIncludeDischarge ? HTML.status(tr("Only without a battery"), .waiting) : nil
        // Blanks let a long list of tags wrap.
        return .cell(
            HTML(user: name.replacing(",", with: ", ")),
            detail: [value, .minute(latest.time), restart, warning].compactMap(\.self).joined(
                by: " · "))
    }
}
