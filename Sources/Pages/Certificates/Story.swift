import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// Where energy came from and what became of it, in one sentence.
struct Story {
    /// `250 kWh of solar energy from 3 devices in India, generated 22–28 November 2021`.
    static func origin(of record: ProvenanceRecord, country: String?) -> HTML {
        var text = "\(Words.energy(record.range.count * WattHours.perDREC)) of solar energy"
        let (devices, isComplete) = (record.devices.count, record.isOriginComplete)
        let periods =
            record.sources.map { (start: $0.read.start, end: $0.read.end) }
            + record.freezes.compactMap(\.period).map { (start: $0.lowerBound, end: $0.upperBound) }
        if devices > 0 {
            text += isComplete ? " from " : " from at least "
            text += Digits.count(UInt64(devices), "device", "devices")
        }
        if let country { text += " in " + CountryNames.name(of: country) }
        if isComplete, let start = periods.map(\.start).min(), let end = periods.map(\.end).max() {
            text += ", generated " + Words.days(from: start, to: end)
        }
        return HTML(text)
    }
}
