import Intake
import Primitives
import Wire

/// The energy that one row adds to its device, whether the file states energy or a counter.
struct EnergyWindow {
    /// The index of the row.
    let index: Int
    /// Equal to the end if it is unknown.
    let start: Timestamp
    let end: Timestamp
    let nanoWattHours: UInt128

    var seconds: UInt64 { end.rawValue - start.rawValue }
    var middle: Timestamp { Timestamp(start.rawValue + seconds / 2) }
    var wattHours: Double { Double(nanoWattHours) / 1e9 }

    /// - Parameters:
    ///   - records: of one device, in time order.
    ///   - counter: the ledger's last counter, and the index of the row that continues from it.
    static func windows(
        of records: [Intake.ReadRecord], counter: (index: Int, value: WattHours)? = nil
    ) -> [EnergyWindow] {
        var last: UInt128?
        return records.enumerated().map { index, record in
            var energy = record.nanoWattHours.rawValue
            if record.kind == .aggregate {
                if let counter, counter.index == index {
                    last = NanoWattHours(counter.value).rawValue
                }
                let value = NanoWattHours(record.nanoWattHours.wattHours).rawValue
                (energy, last) = (value - min(value, last ?? value), value)
            }
            let start = record.start ?? records[max(0, index - 1)].end
            return EnergyWindow(
                index: index, start: min(start, record.end), end: record.end, nanoWattHours: energy)
        }
    }
}
