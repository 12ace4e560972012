import Client
import Intake
import Primitives

/// The contents of a file of readings, for its preview.
struct ReadingsFindings: Codable, Sendable {
    /// One device of the file.
    struct Device: Codable, Sendable {
        let name: String
        /// The ledger's id; nil if the account has no device of this name.
        let id: String?
        let rows: Int
        let firstDay: String
        let lastDay: String
        let kilowattHours: UInt64
        let doubt: String?
    }

    private static let shownDevices = 20

    let summary: String
    let columnUses: String?
    let deviceCount: Int
    /// The first ones by name.
    private(set) var devices: [Device] = []

    init(_ path: String, of owner: AccountID, _ choices: ReadChoices, _ client: NodeClient)
        async throws
    {
        var recorded = RecordedReads(client: client, owner: owner)
        let reads = try await recorded.open(TableFile(path: path), try choices.options())
        summary = ReadSummary(reads).sentence
        columnUses = ReadSummary(reads).columnUses
        deviceCount = reads.series.count
        let series = reads.series.sorted { $0.key < $1.key }
        for (id, survey) in series.prefix(ReadingsFindings.shownDevices) {
            let preview = DevicePreview(
                id: id, series: survey, kind: reads.kind, device: try await recorded.device(id),
                isUTC: reads.isUTC, double: reads.doubles[id])
            devices.append(
                Device(
                    name: id.text, id: preview.device?.id.description, rows: survey.rows,
                    firstDay: survey.covered.map { String("\($0.lowerBound)".prefix(10)) } ?? "",
                    lastDay: survey.covered.map { String("\($0.upperBound)".prefix(10)) } ?? "",
                    kilowattHours: survey.energy(reads.kind).rawValue / 1_000,
                    doubt: preview.doubt))
        }
    }
}
