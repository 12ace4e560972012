import Intake
import Ledger
import LedgerSchema
import Primitives
import Wire

/// The recorded reads of one device that start or end where some rows do.
struct RecordedNear {
    private(set) var starting: [Timestamp: RecordedReads.Read] = [:]
    private(set) var ending: [Timestamp: RecordedReads.Read] = [:]
    private let starts: Set<Timestamp>
    /// Of the rows that state no start.
    private let ends: Set<Timestamp>

    private init(_ records: [Intake.ReadRecord]) {
        starts = Set(records.compactMap(\.start))
        ends = Set(records.filter { $0.start == nil }.map(\.end))
    }

    static func find(
        _ records: [DeviceID: [Intake.ReadRecord]], _ client: NodeClient
    ) async throws -> [DeviceID: RecordedNear] {
        var result = records.mapValues(RecordedNear.init)
        let times = result.sorted { $0.key < $1.key }.flatMap { device, near in
            near.starts.union(near.ends).sorted().map { DevicePeriod(device, from: $0, to: $0) }
        }
        if let reads = try await client.resolve(times) {
            for read in reads.joined() { result[read.row.device]?.add(read) }
        } else {
            for device in records.keys { try await result[device]?.readPages(of: device, client) }
        }
        return result
    }

    private mutating func add(_ read: RecordedReads.Read) {
        let (start, end) = (read.row.start, read.row.end)
        if starts.contains(start) || ends.contains(start) { starting[start] = read }
        if ends.contains(end) { ending[end] = read }
    }

    /// For a node of 0.6.0: reads the device's list, and skips the time between distant rows.
    private mutating func readPages(of device: DeviceID, _ client: NodeClient) async throws {
        // A window that ends at a moment starts before it: where one is wanted, look further.
        var wanted = (starts.map { ($0, false) } + ends.map { ($0, true) })
            .sorted { $0.0 > $1.0 }[...]
        var reach = Timestamp.maximum.rawValue
        while let (moment, _) = wanted.first {
            let before = min(reach, moment.rawValue + 1)
            let limit = min(V1.pageLimit, max(10, wanted.count + 1))
            let answer = try await client.page(
                .readings(of: device, before: Timestamp(before)), limit: limit)
            for reading in answer.items { add(RecordedReads.Read(reading)) }
            guard answer.next != nil, let oldest = answer.items.last?.start,
                oldest.rawValue < before
            else { return }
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
}

extension RecordedReads.Read {
    init(_ reading: V1.Reading) {
        self.init(row: ReadRow(reading), entry: reading.entry, place: UInt64(clamping: reading.row))
    }
}
