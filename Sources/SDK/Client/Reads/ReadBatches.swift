import Intake

/// Divides the rows of a file into batches that share as few devices as possible, so that several
/// can be on their way at once.
///
/// Devices keep the order of their first rows, unless ``DeviceOrder`` finds them scattered.
struct ReadBatches {
    /// Rows for one transaction.
    struct Batch: Sendable {
        let items: [ReadRows.Item]
        /// Whether it may have rows of the device with which the batch before it ended.
        let continuesDevice: Bool
    }

    private let series: FileSeries
    private let size: Int
    private let numbers: [UInt64]?
    private var rows: ReadRows
    /// Nil if the file is one batch, or already has each device's rows together.
    private let table: ReadingTable?
    /// Nil until the whole file is in the table.
    private var position: ReadingTable.Position?
    private var waiting: [ReadRows.Item] = []
    private var lastDevice: ExternalID?

    /// - Parameter numbers: sorts the devices by these, which are in the order of their first rows.
    init(_ file: ReadFile, size: Int, sortedBy numbers: [UInt64]? = nil) throws {
        self.numbers = numbers
        (series, self.size) = (file.series, size)
        rows = try ReadRows(file, batchSize: size, keepsStaleValues: true)
        let isSorted: Bool = file.isByDevice && numbers == nil
        table = isSorted || file.rowCount <= size ? nil : try ReadingTable()
    }

    mutating func next() throws -> Batch? {
        while waiting.count <= size, let items = try nextItems() { waiting += items }
        guard !waiting.isEmpty else { return nil }
        let items = Array(waiting.prefix(end))
        waiting.removeFirst(items.count)
        let first = items.lazy.compactMap(\.device).first
        defer { lastDevice = items.reversed().lazy.compactMap(\.device).first ?? lastDevice }
        return Batch(items: items, continuesDevice: first == nil || first == lastDevice)
    }

    /// A batch leaves up to a tenth of its room unused if that keeps a device's rows together.
    private var end: Int {
        guard waiting.count > size, let next = waiting[size...].lazy.compactMap(\.device).first,
            let other = waiting[..<size].lastIndex(where: { $0.device ?? next != next }),
            other + 1 >= size - size / 10
        else { return size }
        return other + 1
    }

    private func rank(of device: ExternalID) -> Int64 {
        guard let position = series.position(of: device) else { return .max }
        guard let numbers else { return Int64(position) }
        // Unknown devices come first, each with its rows together.
        return numbers[position] > 0
            ? Int64(clamping: numbers[position]) : Int64(position - numbers.count)
    }

    /// In a file that is sorted here, the unreadable rows come first.
    private mutating func nextItems() throws -> [ReadRows.Item]? {
        guard let table else { return try rows.nextBatch() }
        guard var position else {
            guard let items = try rows.nextBatch() else {
                try table.sort()
                position = ReadingTable.Position()
                return []
            }
            try table.add(
                items.compactMap { try? $0.get() }.map {
                    (rank(of: $0.externalID), $0)
                })
            return items.filter { $0.device == nil }
        }
        let records = try table.readings(after: &position, limit: size)
        self.position = position
        return records.isEmpty ? nil : records.map { .success($0) }
    }
}

extension ReadRows.Item {
    fileprivate var device: ExternalID? {
        if case .success(let record) = self { record.externalID } else { nil }
    }
}
