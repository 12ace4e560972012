import Foundation
import Intake
import Primitives

/// Files of the repository and of its test inputs, found from this file.
enum TestFiles {
    /// The repository's folder.
    static let repository = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    static let sample = repository.appending(path: "Network/Sample")
    /// Files as portals, loggers and people save them; all that is in them is invented.
    static let exports = repository.appending(path: "Tests/Unit/IntakeTests/Exports")
    /// The folder with real meter data, which others own and the repository does not contain.
    static let realData = ProcessInfo.processInfo.environment["DREC_DATA"] ?? ""

    /// Every read of a file.
    static func reads(_ file: URL, _ options: ReadOptions = ReadOptions()) throws -> [ReadRows.Item]
    {
        try reads(TableFile(path: file.path), options)
    }

    /// Every read of a text.
    static func reads(_ text: String, _ options: ReadOptions = ReadOptions()) throws
        -> [ReadRows.Item]
    {
        try reads(TableFile(bytes: Array(text.utf8)), options)
    }

    /// A result of another kind than the test expects.
    struct Unexpected: Error {
        let result: String

        init(_ result: Any) { self.result = "\(result)" }
    }

    /// The energy that a text gives for the device `roof`. No row may be refused or overlap
    /// another, and the summary must state the same.
    static func wattHours(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) throws
        -> Int
    {
        var options = ReadOptions(deviceExternalID: ExternalID("roof"))
        choose(&options)
        let file = try ReadFile(TableFile(bytes: Array(text.utf8)), options)
        let reads = try reads(text, options).map { try $0.get() }.sorted { $0.end < $1.end }
        let values = reads.map { Int($0.nanoWattHours.wattHours.rawValue) }
        let total =
            file.kind == .counter ? (values.last ?? 0) - (values.first ?? 0) : values.reduce(0, +)
        guard zip(reads, reads.dropFirst()).allSatisfy({ $0.end <= $1.start ?? $1.end }),
            file.series.values.map({ Int($0.energy(file.kind).rawValue) }) == [total]
        else { throw Unexpected("\(total) Wh in \(reads)") }
        return total
    }

    /// The question that a text raises for the device `roof`.
    static func question(_ text: String, _ choose: (inout ReadOptions) -> Void = { _ in }) throws
        -> ReadQuestion
    {
        do {
            throw Unexpected("\(try wattHours(text, choose)) Wh from \(text)")
        } catch IntakeError.question(let question) {
            return question
        }
    }

    /// In small batches, so that batching is tested along.
    private static func reads(_ table: TableFile, _ options: ReadOptions) throws -> [ReadRows.Item]
    {
        var rows = try ReadRows(ReadFile(table, options), batchSize: 7)
        var items: [ReadRows.Item] = []
        while let batch = try rows.nextBatch() { items += batch }
        return items
    }

    static func devices(_ file: URL) throws -> [RowFile<DeviceLayout>.Item] {
        try devices(TableFile(path: file.path))
    }

    static func devices(_ text: String) throws -> [RowFile<DeviceLayout>.Item] {
        try devices(TableFile(bytes: Array(text.utf8)))
    }

    private static func devices(_ table: TableFile) throws -> [RowFile<DeviceLayout>.Item] {
        var rows = try RowFile.devices(table, batchSize: 7)
        var items: [RowFile<DeviceLayout>.Item] = []
        while let batch = try rows.nextBatch() { items += batch }
        return items
    }
}

extension Result {
    var value: Success? { try? get() }
    var problem: Failure? {
        if case .failure(let failure) = self { failure } else { nil }
    }
}
