import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives

/// An attestor's own readings. The file is read once, however many entries are compared with it.
struct AttestorFile {
    /// The device that a name in the file stands for.
    private struct Device {
        let id: DeviceID
        /// Nil if the file calls it by its number.
        var times: (registered: Timestamp, commissioned: Timestamp)?
    }

    private let table: ReadingTable
    private let step: UInt64

    /// Devices are called as their owners do, or by numbers such as D5.
    ///
    /// - Parameter unknown: the device of any other name.
    /// - Throws: a refusal if several of the owners use one of the names.
    init(
        _ file: ReadFile, owners: [AccountID], _ client: NodeClient,
        unknown: (ExternalID) -> DeviceID? = { _ in nil }
    ) async throws {
        var devices = try await AttestorFile.named(in: file.series, by: owners, client)
        for name in file.series.keys {
            guard let position = file.series.position(of: name), devices[position] == nil else {
                continue
            }
            let number = DeviceNaming.number(in: name.text)
            devices[position] = (unknown(name) ?? number).map { Device(id: $0) }
        }
        table = try ReadingTable()
        var rows = try ReadRows(file, batchSize: LedgerLimits.readsPerTransaction)
        var unreadable: (count: Int, first: RowProblem?) = (0, nil)
        while let batch = try rows.nextBatch() {
            for case .failure(let problem) in batch {
                unreadable = (unreadable.count + 1, unreadable.first ?? problem)
            }
            try table.add(
                batch.compactMap { item in
                    guard case .success(let record) = item,
                        let device = file.series.position(of: record.externalID).flatMap({
                            devices[$0]
                        })
                    else { return nil }
                    let placed = device.times.map(record.placed) ?? record
                    return (Int64(clamping: device.id.rawValue), placed)
                })
        }
        try table.sort()
        step = rows.stepWattHours
        if let first = unreadable.first {
            client.note("Rows that cannot be read: \(unreadable.count). The first is \(first)")
        }
        let unknownNames = file.series.keys.lazy.filter { [devices] name in
            file.series.position(of: name).flatMap { devices[$0] } == nil
        }
        if let first = unknownNames.first {
            client.note(
                "Names that match no device of these owners: \(unknownNames.count). "
                    + "The first is \(first).")
        }
    }

    /// By the names' positions in the file.
    private static func named(in series: FileSeries, by owners: [AccountID], _ client: NodeClient)
        async throws -> [Device?]
    {
        var devices = [Device?](repeating: nil, count: series.count)
        let batches = series.keys.batched(upTo: DevicePeriod.requestLimit)
        try await forEachAhead(owners.flatMap { owner in batches.map { (owner, $0) } }) {
            owner, names in
            var recorded = RecordedReads(client: client, owner: owner)
            try await recorded.resolve(names)
            var found: [(ExternalID, ResolvedDevice)] = []
            for name in names {
                if let device = try await recorded.device(name) { found.append((name, device)) }
            }
            return found
        } take: { _, found in
            for (name, device) in found {
                guard let position = series.position(of: name) else { continue }
                guard devices[position] == nil else {
                    throw ClientFailure.refused(
                        Phrase(
                            """
                            Several owners have a device {device}. Choose whose readings these are.
                            """,
                            ["device": name]), advice: "--owner takes an account.")
                }
                devices[position] = Device(
                    id: device.id, times: (device.registered, device.commissioned))
            }
        }
        return devices
    }

    func compare(_ recorded: [ReadRow]) throws -> ReadComparison {
        var times: [DeviceID: ClosedRange<Timestamp>] = [:]
        for row in recorded {
            let known = times[row.device] ?? row.end...row.end
            times[row.device] = min(known.lowerBound, row.start)...max(known.upperBound, row.end)
        }
        return ReadComparison(recorded, try table.readings(ending: times), step: step)
    }
}
