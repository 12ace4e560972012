import Foundation
import Intake

/// Files of the repository and of its test inputs, found from this file.
enum TestFiles {
    /// The repository's folder.
    static let repository = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    static let sample = repository.appending(path: "Network/Sample")
    /// Files as portals, loggers and people save them; all that is in them is invented.
    static let exports = repository.appending(path: "Tests/IntakeTests/Exports")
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
