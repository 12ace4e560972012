import FileFormats
import Primitives
import Wire

/// The files of consecutive entries, while they are written or compared.
final class Batch {
    enum Mode { case write, compare }

    private final class Output {
        var hash: SHA256Hasher = SHA256Hasher()
        var draft: Draft?
    }

    static let rowLimit: Int = 4_000_000

    let first: UInt64
    private(set) var end: UInt64
    private let folder: ArchiveFolder
    private let mode: Mode
    private var last: (block: UInt64, day: CivilDay)?
    private var files: [String: (writer: ParquetWriter, output: Output)] = [:]

    init(first: UInt64, in folder: ArchiveFolder, _ mode: Mode) throws {
        (self.first, end, self.folder, self.mode) = (first, first, folder, mode)
        guard first == 0 else { return }
        // An engine needs a file to learn a table's columns.
        for table in Table.all { try withWriter(of: table) { _ in } }
        try withWriter(of: .accounts) { try $0.append(Table.founders(in: folder.genesis)) }
    }

    /// Whether the next entry belongs to it.
    func takes(block: UInt64, time: Timestamp) -> Bool {
        guard let last, block != last.block else { return true }
        return CivilDay(time) == last.day
            && files.values.reduce(0) { $0 + $1.writer.rowCount } < Self.rowLimit
    }

    func append(_ rows: EntryRows) throws {
        for (table, values) in zip(Table.all, rows.tables) where !values.isEmpty {
            try withWriter(of: table) { try $0.append(values) }
        }
        (end, last) = (rows.index + 1, (rows.block, CivilDay(rows.time)))
    }

    func finish() throws -> [(file: Manifest.File, draft: Draft?)] {
        try Table.all.compactMap { table in
            guard let (writer, output) = files[table.name] else { return nil }
            try withWriter(of: table) { try $0.finish() }
            let file: Manifest.File = Manifest.File(
                table: table.name, first: first, end: end, rows: writer.rowCount,
                sha256: output.hash.finalize().hex)
            return (file, output.draft)
        }
    }

    private func withWriter(of table: Table, _ work: (ParquetWriter) throws -> Void) throws {
        var path: String { folder.path(Manifest.File.path(table.name, first: first)) }
        do {
            if let file = files[table.name] { return try work(file.writer) }
            let output: Output = Output()
            output.draft = mode == .write ? try Draft(path) : nil
            let writer: ParquetWriter = try ParquetWriter(
                table.columns, matching: mode == .compare ? folder.reader(table, first: first) : nil
            ) { bytes in
                output.hash.update(bytes)
                try output.draft?.write(bytes)
            }
            files[table.name] = (writer, output)
            try work(writer)
        } catch let error as ParquetError where mode == .compare {
            throw ArchiveFault("\(path) does not match the log: \(error)")
        }
    }
}
