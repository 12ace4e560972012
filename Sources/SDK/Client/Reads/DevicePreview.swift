package import Intake
import Localization
import Primitives

/// A device's rows in a file, compared with what the device can generate.
package struct DevicePreview {
    package let id: ExternalID
    package let series: SeriesSurvey
    package let device: ResolvedDevice?
    private let kind: ValueKind
    /// Whether times without an offset are read as UTC.
    private let isUTC: Bool
    /// Another device with the very same values.
    private let double: ExternalID?
    /// Nil if the file states its unit, which must then be corrected in the file.
    private let unitRemedy: Remedy?
    /// Whether the caller lacks the key that would find the device.
    private let mayBeHidden: Bool

    package init(
        _ id: ExternalID, _ series: SeriesSurvey, in file: ReadFile, device: ResolvedDevice?,
        mayBeHidden: Bool = false
    ) {
        self.mayBeHidden = mayBeHidden
        (self.id, self.series, self.device) = (id, series, device)
        (kind, isUTC, double) = (file.kind(of: id), file.isUTC, file.doubles[id])
        unitRemedy = file.statesUnit ? nil : .set(.unit)
    }

    package var wattHours: UInt64 { series.energy(kind).rawValue }
    package var bestDayWattHours: UInt64 { series.biggestDay(kind).rawValue }

    /// Tenths of hours that the device would need at full power for its best day.
    package var fullPowerTenths: UInt64? {
        guard let watts = device?.capacityWatts, watts > 0 else { return nil }
        return bestDayWattHours.multipliedReportingOverflow(by: 10).partialValue / watts
    }

    package var isTooHigh: Bool { fullPowerTenths ?? 0 > 120 }

    /// The likeliest mistake in these rows.
    package var doubt: ImportProblem? {
        guard let device else {
            return ImportProblem(
                mayBeHidden
                    ? Phrase(verbatim: "It is not compared with its device, which needs --key.")
                    : Phrase("The account has no device of this name."))
        }
        if let double {
            return ImportProblem(
                Phrase(
                    "It has the same values as {device}: is it the same meter?", ["device": double])
            )
        }
        guard let tenths = fullPowerTenths, bestDayWattHours > 0 else { return nil }
        if isTooHigh {
            let energy = PhraseValue.number(bestDayWattHours.thousandth)
            return ImportProblem(
                kind == .energy
                    ? Phrase(
                        "{energy} kWh on {day} are more than the device can generate.",
                        ["energy": energy, "day": series.bestDay])
                    : Phrase(
                        "{energy} kWh in a day are more than the device can generate.",
                        ["energy": energy]),
                Phrase(
                    "Line {line} has the most energy.", ["line": String(series.highestLine(kind))]),
                Phrase("Is one row wrong, or the unit?"), remedy: unitRemedy)
        }
        if isUTC, kind == .energy,
            let percent = series.curve(kind)?.nightPercent(solarOffset: device.solarOffset),
            percent > 15
        {
            return ImportProblem(
                Phrase(
                    "{percent} % of its energy is at night: are the times local?",
                    ["percent": percent]), remedy: .set(.timeZone))
        }
        if tenths == 0, bestDayWattHours < device.capacityWatts / 100 {
            return ImportProblem(
                Phrase("It generates very little: is the unit right?"), remedy: unitRemedy)
        }
        return series.missing.map { count, first in
            ImportProblem(
                Phrase(
                    "{count} row is missing, that of {day}.",
                    plural: "{count} rows are missing, the first one of {day}.", count: count,
                    ["day": first]))
        }
    }
}
