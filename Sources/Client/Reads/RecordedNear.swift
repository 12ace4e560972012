import Catalogue
import Intake
import Ledger
import Primitives
import Wire

/// The recorded reads of one device that start or end where some rows do.
struct RecordedNear {
    private(set) var starting: [Timestamp: RecordedReads.Read] = [:]
    private(set) var ending: [Timestamp: RecordedReads.Read] = [:]

    /// Asks the node, latest first: neighbours together, and nothing of what lies between rows that
    /// are far apart.
    init(_ records: [Intake.ReadRecord], of device: DeviceID, _ client: NodeClient) async throws {
        let starts = Set(records.compactMap(\.start))
        let ends = Set(records.filter { $0.start == nil }.map(\.end))
        // A window that ends at a moment starts before it: where one is wanted, look further.
        var wanted = (starts.map { ($0, false) } + ends.map { ($0, true) })
            .sorted { $0.0 > $1.0 }[...]
        var reach = Timestamp.maximum.rawValue
        while let (moment, _) = wanted.first {
            let before = min(reach, moment.rawValue + 1)
            let limit = min(V1.pageLimit, max(10, wanted.count + 1))
            let answer = try await client.page(
                .readings(of: device, before: Timestamp(before)), limit: limit)
            var oldest: Timestamp?
            for read in answer.items.map(RecordedReads.Read.init) {
                let (start, end) = (read.row.start, read.row.end)
                if starts.contains(start) || ends.contains(start) { starting[start] = read }
                if ends.contains(end) { ending[end] = read }
                oldest = start
            }
            guard answer.next != nil, let oldest, oldest.rawValue < before else {
                return
            }
            reach = oldest.rawValue
            wanted = wanted.drop { moment, isEnd in isEnd ? oldest < moment : oldest <= moment }
        }
    }

    /// What is recorded of the very window of a row, or of its end where it states no start.
    func window(of record: Intake.ReadRecord) -> RecordedReads.Read? {
        guard let start = record.start else {
            guard let read = ending[record.end], read.row.kind == record.kind else { return nil }
            return read
        }
        guard let read = starting[start], read.row.end == record.end else { return nil }
        return read
    }

    static func latest(
        of device: DeviceID, _ client: NodeClient
    ) async throws -> RecordedReads.Read? {
        try await client.first(.readings(of: device)).map(RecordedReads.Read.init)
    }

    /// The reads that have a part between two moments, latest first.
    static func reads(
        of device: DeviceID, between start: Timestamp, and end: Timestamp, _ client: NodeClient
    ) async throws -> [RecordedReads.Read] {
        var found: [RecordedReads.Read] = []
        try await client.forEach(.readings(of: device, before: end)) { reading in
            // Windows never overlap, so all that follow end earlier still.
            guard reading.end > start else { return false }
            found.append(RecordedReads.Read(reading))
            return true
        }
        return found
    }
}

extension RecordedReads.Read {
    fileprivate init(_ reading: V1.Reading) {
        self.init(row: ReadRow(reading), entry: reading.entry, place: UInt64(clamping: reading.row))
    }
}
