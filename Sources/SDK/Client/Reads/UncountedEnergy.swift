import Intake
import Ledger
import Primitives

/// A part of the rise between two counters of a file that no recorded reading has.
struct UncountedEnergy {
    /// The later of the two.
    let counter: Intake.ReadRecord
    /// From the first to the last moment without a reading.
    let time: Range<Timestamp>
    let wattHours: UInt64

    /// - Parameter counters: of one device, oldest first.
    static func between(_ counters: [Intake.ReadRecord], recorded: [ReadRow]) -> [UncountedEnergy] {
        var readings = recorded.sorted { $0.start < $1.start }[...]
        return zip(counters, counters.dropFirst()).compactMap { last, next in
            readings = readings.drop { $0.end <= last.end }
            var (covered, counted) = (last.end, last.nanoWattHours.wattHours.rawValue)
            var time: Range<Timestamp>?
            for reading in readings.prefix(while: { $0.start < next.end }) {
                if covered < reading.start { time = (time?.lowerBound ?? covered)..<reading.start }
                covered = reading.end
                counted += reading.energy.rawValue
            }
            if covered < next.end { time = (time?.lowerBound ?? covered)..<next.end }
            let stated = next.nanoWattHours.wattHours.rawValue
            guard let time, counted < stated else { return nil }
            return UncountedEnergy(counter: next, time: time, wattHours: stated - counted)
        }
    }

    var note: String {
        let start =
            time.upperBound == counter.end ? "this counter" : "a counter of \(time.upperBound)"
        return "line \(counter.line), \(counter.externalID): \(start) only starts a new count, "
            + "as after a handover or a withdrawal. The \(wattHours.thousandth) kWh since "
            + "\(time.lowerBound) are not recorded. If both counters are of one meter, submit "
            + "that energy as a row with a start and an end."
    }
}
