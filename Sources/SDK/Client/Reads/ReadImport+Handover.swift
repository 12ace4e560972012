import Intake
import Ledger
import Localization
import Primitives
import Wire

extension ReadImport {
    /// After a handover the ledger takes any counter as the start of the new count. One from a time
    /// that has readings would block all later counters, since their first window would overlap.
    ///
    /// - Parameter records: those that the ledger would accept.
    mutating func withoutMisplacedStarts(
        _ records: [Intake.ReadRecord]
    ) async throws -> [Intake.ReadRecord] {
        var misplaced: Set<Intake.ReadRecord.Place> = []
        var starts: [(counter: Intake.ReadRecord, device: DeviceID)] = []
        for rows in ReadImport.byDevice(records.filter { $0.kind == .aggregate }) {
            guard let first = rows.min(by: { $0.end < $1.end }),
                let device = try await mayHaveNewMeter(first)
            else { continue }
            starts.append((first, device))
        }
        let around = try await recorded.around(starts.map(\.counter))
        for (first, device) in starts {
            let near = (around[device] ?? []).map(\.row)
            // A counter that only closes a gap before other readings starts nothing.
            guard let next = near.first(where: { $0.end > first.end }),
                next.kind == .aggregate || near.contains(where: { $0.start < first.end })
            else { continue }
            misplaced.insert(first.place)
            report.refuse(
                first,
                ImportProblem(
                    Phrase(
                        """
                        This counter would start a new count, as after a handover, but readings \
                        until {time} are already recorded. Start with a counter from after the \
                        recorded readings.
                        """,
                        ["time": next.end])))
        }
        return records.filter { !misplaced.contains($0.place) }
    }

    /// A handover makes a revision, so devices without one cost no request.
    private mutating func mayHaveNewMeter(_ record: Intake.ReadRecord) async throws -> DeviceID? {
        guard let device = try await recorded.device(record.externalID),
            device.effective != device.commissioned
        else { return nil }
        return device.id
    }

    /// After a handover the next counter only starts a new count. If the file rises to that
    /// counter, both values may be of the old meter, and the user must hear that the energy between
    /// them was left out. It is not recorded, since a new meter may also read higher.
    /// The same happens where a corrected counter's reading was withdrawn, and the counter stayed.
    /// Counters that are all new, of a device that kept its meter, count from each other.
    mutating func noteUncountedEnergy(
        in records: [Intake.ReadRecord], withKnownCounter: Set<ExternalID>
    ) async throws {
        var devices: [[Intake.ReadRecord]] = []
        for rows in ReadImport.byDevice(records.filter { $0.kind == .aggregate }) {
            guard rows.count > 1 else { continue }
            let mayBeNew = try await mayHaveNewMeter(rows[0]) != nil
            guard mayBeNew || withKnownCounter.contains(rows[0].externalID) else { continue }
            devices.append(rows.sorted { $0.end < $1.end })
        }
        let counters = devices.flatMap(\.self)
        let around = try await recorded.around(counters)
        let gaps = devices.flatMap { rows in
            let readings = recorded.known(rows[0].externalID).flatMap { around[$0] } ?? []
            return UncountedEnergy.between(rows, recorded: readings.map(\.row))
        }
        let matches = try await recorded.find(gaps.map(\.counter))
        for gap in gaps where matches[gap.counter.place]?.isSame == true {
            signer.client.note(gap.note)
        }
    }
}
