package import Intake
import Ledger
package import Primitives

/// What a file has of one device, beside what the device can give.
package struct DevicePreview {
    let id: ExternalID
    let series: SeriesSurvey
    let kind: ValueKind
    package let device: OwnedDevice?
    /// Whether times without an offset are read as UTC.
    let isUTC: Bool
    /// Another device with the very same values.
    let double: ExternalID?

    package init(
        id: ExternalID, series: SeriesSurvey, kind: ValueKind, device: OwnedDevice?, isUTC: Bool,
        double: ExternalID?
    ) {
        self.id = id
        self.series = series
        self.kind = kind
        self.device = device
        self.isUTC = isUTC
        self.double = double
    }

    private var energy: UInt64 { series.energy(kind).rawValue }
    private var best: UInt64 { series.biggestDay(kind).rawValue }

    /// Tenths of hours that the device would need at full power for its best day.
    private var tenths: UInt64? {
        guard let watts = device?.capacity.rawValue, watts > 0 else { return nil }
        return best.multipliedReportingOverflow(by: 10).partialValue / watts
    }

    /// What is likely wrong, with what to do.
    package var doubt: String? {
        guard let device else { return "the account has no device of this name" }
        if let double { return "the same values as \(double): is it the same meter?" }
        guard let tenths, best > 0 else { return nil }
        if tenths > 120 {
            let when = kind == .energy ? "on " + DevicePreview.text(series.bestDay) : "in a day"
            return """
                \(best.thousandth) kWh \(when) \
                are more than the device can generate: is one row wrong, or the unit (--unit)?
                """
        }
        if isUTC, let east = device.json["longitudeHundredths"]?.integer, kind == .energy,
            let percent = series.nightPercent(longitude: Double(east) / 100), percent > 15
        {
            return "\(percent) % of it at night: are the times local (--time-zone)?"
        }
        if tenths == 0, best < device.capacity.rawValue / 100 {
            return "very little: is the unit right (--unit)?"
        }
        if let (count, first) = series.missing {
            let day = DevicePreview.text(first)
            return count == 1
                ? "\(day) is missing" : "\(count) rows are missing, the first one of \(day)"
        }
        return nil
    }

    private static func text(_ day: CivilDay) -> String {
        String(day.start.description.prefix(10))
    }

    package var sentence: String {
        var text = "\(id)  \(device.map { "\($0.id)" } ?? "unknown")  \(series.rows.counted("row"))"
        text += "  \(energy.thousandth) kWh"
        if let tenths {
            text += "  best day \(best.thousandth) kWh, "
            text += "\(tenths / 10).\(tenths % 10) h at full power"
        }
        return text + (doubt.map { "  ! \($0)" } ?? "")
    }

    package var json: CanonicalJSON {
        [
            "externalId": .string(id.text), "device": device.map { .string("\($0.id)") } ?? .null,
            "rows": .integer(Int64(series.rows)), "wattHours": .unsigned(energy),
            "bestDayWattHours": .unsigned(best),
            "first": series.period.map { .string("\($0.lowerBound)") } ?? .null,
            "last": series.period.map { .string("\($0.upperBound)") } ?? .null,
            "doubt": doubt.map { .string($0) } ?? .null,
        ]
    }
}
