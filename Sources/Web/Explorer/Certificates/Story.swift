import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Where energy came from and what became of it, in one sentence.
struct Story {
    /// `250 kWh of solar energy from 3 devices (India), generated 22–28 November 2021`.
    static func origin(of record: ProvenanceRecord, country: String?) -> HTML {
        let energy = Words.energy(record.range.count * WattHours.perDREC)
        let codes: [String] = [country ?? ""]
        let country = country.map(Words.country) ?? record.range.series.project.description
        let (devices, isComplete) = (record.devices.count, record.isOriginComplete)
        let periods =
            record.sources.map { (start: $0.read.start, end: $0.read.end) }
            + record.freezes.compactMap(\.period).map { (start: $0.lowerBound, end: $0.upperBound) }
        guard devices > 0 else {
            return tr(
                "{energy} of solar energy ({country})", ["energy": energy, "country": country])
        }
        guard isComplete, let start = periods.map(\.start).min(), let end = periods.map(\.end).max()
        else {
            return tr(
                "{energy} of solar energy from at least {count} device ({country})",
                plural: "{energy} of solar energy from at least {count} devices ({country})",
                count: devices, ["energy": energy, "country": country])
        }
        let days: String = Words.localDays(from: start, to: end, in: codes)
        return tr(
            "{energy} of solar energy from {count} device ({country}), generated {days}",
            plural: "{energy} of solar energy from {count} devices ({country}), generated {days}",
            count: devices, ["energy": energy, "country": country, "days": days])
    }
}
