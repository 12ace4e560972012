import Intake
import Ledger
import Primitives
import Wire

extension ReadImport {
    /// After a handover the next counter only starts a new count. If the file rises to that
    /// counter, both values may be of the old meter, and the user must hear that the energy between
    /// them was left out. It is not recorded, since a new meter may also read higher.
    mutating func noteUncountedEnergy(in records: [Intake.ReadRecord]) async throws {
        for rows in ReadImport.byDevice(records.filter { $0.kind == .aggregate }) {
            // A handover makes a revision, so other devices cost no request.
            guard rows.count > 1, let device = try await recorded.device(rows[0].externalID),
                device.json.text("effective") != device.json.text("commissioned")
            else { continue }
            let counters = rows.sorted { $0.end < $1.end }
            let windows = try await recorded.windows(at: counters)
            let rises = zip(counters, counters.dropFirst()).filter { last, next in
                next.nanoWattHours.wattHours > last.nanoWattHours.wattHours
                    && windows[next.place]?.row.end != next.end
            }
            guard !rises.isEmpty else { continue }
            let matches = try await recorded.find(rises.map(\.1))
            for (last, next) in rises where matches[next.place]?.isSame == true {
                let (from, to) = (last.nanoWattHours.wattHours, next.nanoWattHours.wattHours)
                signer.client.note(
                    "line \(next.line), \(next.externalID): this counter only starts a new count, "
                        + "as after a handover. The \((to.rawValue - from.rawValue).thousandth) "
                        + "kWh since \(last.end) are not recorded. If both counters are of one "
                        + "meter, submit that energy as a row with a start and an end.")
            }
        }
    }
}
