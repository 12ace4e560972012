import Client
import Intake
import Ledger
import Primitives

/// An attestor's file compared with recorded readings. Energy is in watt-hours.
package struct ComparisonFindings: Codable, Sendable {
    /// The totals of one device.
    package struct Device: Codable, Sendable {
        package let id: String
        package let recorded: UInt64
        package let own: UInt64
        package let rows: UInt64
        package let agreeing: UInt64
    }

    /// A reading on which the two disagree.
    package struct Difference: Codable, Sendable {
        package let device: String
        package let start: UInt64
        package let end: UInt64
        package let recorded: UInt64
        /// Nil if the file does not cover that time.
        package let own: UInt64?
    }

    package let rowCount: Int
    /// Whether the file has a value for any of the readings.
    package let overlaps: Bool
    /// Whether the file has another value for any of them.
    package let corrects: Bool
    package let devices: [Device]
    package let differences: [Difference]
    /// The file's names of its first devices.
    package let names: [String]

    /// The differences. No cell needs quoting.
    package var csv: String {
        differences.reduce(into: "device,start,end,submittedWh,ownWh\r\n") { text, row in
            text += "\(row.device),\(Timestamp(row.start)),\(Timestamp(row.end)),"
            text += "\(row.recorded),\(row.own?.description ?? "")\r\n"
        }
    }
}

extension ComparisonFindings.Difference {
    init(_ row: ReadComparison.Row) {
        self.init(
            device: row.recorded.device.description, start: row.recorded.start.rawValue,
            end: row.recorded.end.rawValue, recorded: row.recorded.energy.rawValue,
            own: row.own?.rawValue)
    }
}

extension ComparisonFindings {
    init(_ path: String, with evidence: LogIndex, _ choices: ReadChoices, _ client: NodeClient)
        async throws
    {
        let reads = try await VerifiedReads(evidence, client)
        var seen = RecordedReads(client: client, owner: reads.owner)
        seen.unnamed = reads.onlyDevice.flatMap { ExternalID("\($0)") }
        let file = try await seen.open(TableFile(path: path), try choices.options())
        let compared = try await reads.compared(with: file, client)
        let differing = compared.differing
        rowCount = compared.rows.count
        overlaps = compared.rows.contains { $0.own != nil }
        corrects = differing.contains { $0.own != nil }
        names = file.series.keys.sorted().prefix(5).map(\.text)
        differences = differing.map(Difference.init)
        devices = Dictionary(grouping: compared.rows, by: \.recorded.device)
            .sorted { $0.key < $1.key }.map { device, rows in
                let own: UInt128 = rows.reduce(0) { $0 + UInt128($1.own?.rawValue ?? 0) }
                return Device(
                    id: device.description,
                    recorded: rows.reduce(0) { $0 + $1.recorded.energy.rawValue },
                    own: UInt64(clamping: own), rows: UInt64(rows.count),
                    agreeing: UInt64(rows.count(where: \.agrees)))
            }
    }
}
