import Foundation
package import Primitives

/// A file of erasures, one a line. Each line has a checksum, so damage costs only that line.
package struct ErasureFile: Sendable {
    /// Its folder beside the backups. It is hidden, so that scripts do not take it for a backup.
    package static let folderName: String = ".erasures"

    package private(set) var entries: [String] = []
    /// Whether the file is there, and a part of it cannot be read.
    package private(set) var isDamaged: Bool = false
    /// Nil if the file is not there.
    package private(set) var size: Int?
    /// Whether the last line is incomplete, as it is while another process writes it.
    private(set) var isCutOff: Bool = false
    private let path: String

    /// Its name in a node's directory, in a backup, and in the folder beside the backups.
    package static func name(network: Digest) -> String { "erasures-\(network.hex.prefix(16))" }

    package init(reading path: String) {
        self.path = path
        guard let bytes = FileManager.default.contents(atPath: path) else {
            isDamaged = FileManager.default.fileExists(atPath: path)
            return
        }
        size = bytes.count
        var lines: [Data] = bytes.split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        isCutOff = lines.popLast()?.isEmpty == false
        entries = lines.compactMap(Self.entry)
        isDamaged = entries.count < lines.count || (isCutOff && lines.isEmpty)
    }

    /// Adds the entries that the file lacks, and drops its damaged lines.
    ///
    /// - Returns: its new size.
    @discardableResult
    package func complete(with wanted: [String]) throws -> Int {
        var known: Set<String> = Set(entries)
        let new: [String] = wanted.filter { known.insert($0).inserted }
        if let size, !isDamaged, !isCutOff { return size + (try Self.append(new, to: path)) }
        let folder: String = URL(filePath: path).deletingLastPathComponent().path
        // Only the last folder is made: a missing one above it may be a disk that is not mounted.
        mkdir(folder, 0o700)
        try DurableFile.keepName(of: folder)
        let bytes: [UInt8] = Self.lines(entries + new)
        try DurableFile.replace(path, with: bytes, isSecret: true)
        return bytes.count
    }

    /// - Returns: the number of bytes that were added.
    static func append(_ entries: some Collection<String>, to path: String) throws -> Int {
        guard !entries.isEmpty else { return 0 }
        let descriptor: Int32 = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        let file: FileHandle = .init(fileDescriptor: descriptor, closeOnDealloc: true)
        let bytes: [UInt8] = lines(entries)
        try file.write(contentsOf: bytes)
        try file.synchronize()
        return bytes.count
    }

    private static func lines(_ entries: some Collection<String>) -> [UInt8] {
        entries.flatMap { "\(checksum($0)) \($0)\n".utf8 }
    }

    private static func entry(_ line: Data) -> String? {
        let parts: [Substring] = String(decoding: line, as: UTF8.self)
            .split(separator: " ", maxSplits: 1)
        guard parts.count == 2, checksum(String(parts[1])) == parts[0] else { return nil }
        return String(parts[1])
    }

    private static func checksum(_ entry: String) -> Substring {
        Digest.sha256(Array(entry.utf8)).hex.prefix(8)
    }
}
