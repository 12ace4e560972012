import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// Where energy came from and what became of it, in one sentence.
struct Story {
    /// `250 kWh of solar energy from 3 devices in India, generated 22–28 November 2021`.
    static func origin(
        energy: UInt64, sources: [EnergySource], isComplete: Bool = true, country: String?
    ) -> HTML {
        var text = "\(Words.energy(energy)) of solar energy"
        let devices = Set(sources.map(\.device)).count
        if devices > 0 {
            text += isComplete ? " from " : " from at least "
            text += Digits.count(UInt64(devices), "device", "devices")
        }
        if let country { text += " in " + CountryNames.name(of: country) }
        if isComplete, let start = sources.map(\.read.start).min(),
            let end = sources.map(\.read.end).max()
        {
            text += ", generated " + Words.days(from: start, to: end)
        }
        return HTML(text)
    }

    /// How much of a range is in which status: `130 kWh not used, 100 kWh used`.
    static func parts(of record: ProvenanceRecord) -> HTML {
        holdings(in: record).map { holding -> HTML in
            let energy = Words.energy(holding.count * WattHours.perDREC)
            return "\(energy) \(holding.status.label.lowercased())"
        }.joined(by: ", ")
    }

    /// kWh of a range in one status.
    struct Holding: Equatable {
        let status: ProtoLotStatus
        var count: UInt64
    }

    /// How much of the range asked for is in which status, in the order of the axis.
    static func holdings(in record: ProvenanceRecord) -> [Holding] {
        var holdings: [Holding] = []
        for lot in record.lots {
            let count = overlap(lot.range, record.range)
            guard count > 0 else { continue }
            if let index = holdings.firstIndex(where: { $0.status == lot.status }) {
                holdings[index].count += count
            } else {
                holdings.append(Holding(status: lot.status, count: count))
            }
        }
        return holdings
    }

    /// Number of D-RECs that two ranges of one series share.
    static func overlap(_ left: DRECRange, _ right: DRECRange) -> UInt64 {
        let first = max(left.first, right.first).rawValue
        let last = min(left.last, right.last).rawValue
        return first <= last ? last - first + 1 : 0
    }
}
