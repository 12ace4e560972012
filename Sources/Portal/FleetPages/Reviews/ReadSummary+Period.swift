import Client
import Localization
import Markup
import Primitives

extension V1.ReadSummary {
    /// The first and the last day with readings.
    var period: HTML {
        let last = end > start ? Timestamp(end.rawValue - 1) : end
        guard CivilDay(start) != CivilDay(last) else { return .day(start) }
        return tr("{start} to {end}", ["start": HTML.day(start), "end": HTML.day(last)])
    }
}
