import Intake
import Ledger
import Primitives
import Wire

extension ReadImport {
    /// After a handover the next counter only starts a new count. If the file goes on from a
    /// recorded counter to a higher one, both may be of the old meter, and the user must hear that
    /// the energy between them was left out. It is not recorded, since a new meter may read higher.
    mutating func noteUncountedEnergy(
        in records: [Intake.ReadRecord], new: [Intake.ReadRecord]
    ) async throws {
        let places = Set(new.map(\.place))
        for rows in ReadImport.byDevice(records.filter { $0.kind == .aggregate }) {
            let counters = rows.sorted { $0.end < $1.end }
            guard
                let (last, next) = zip(counters, counters.dropFirst()).first(where: {
                    !places.contains($0.place) && places.contains($1.place)
                }),
                case (let from, let to) = (
                    last.nanoWattHours.wattHours, next.nanoWattHours.wattHours
                ),
                to > from, let device = try await recorded.device(next.externalID),
                // A handover makes a revision, so other devices cost no request.
                device.json.text("effective") != device.json.text("commissioned"),
                let match = try await recorded.find([next])[next.place], match.isSame,
                match.read?.row.end != next.end
            else { continue }
            signer.client.note(
                "line \(next.line), \(next.externalID): the meter was changed, so this counter "
                    + "only starts a new count. The \((to.rawValue - from.rawValue).thousandth) "
                    + "kWh since \(last.end) are not recorded. If both counters are of one meter, "
                    + "submit that energy as a row with a start and an end.")
        }
    }
}
