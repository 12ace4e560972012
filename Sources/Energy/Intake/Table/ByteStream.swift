import CMinizip
import Foundation
import Localization
import Primitives

/// The bytes of a table from its beginning to its end.
protocol ByteStream: AnyObject {
    /// The next bytes; none at the end.
    func read() throws(IntakeError) -> [UInt8]
    /// How far the file itself is read.
    var position: UInt64 { get }
}

/// A file that errors refer to by its name.
protocol NamedFile {
    /// As people named it.
    var name: String { get }
}

extension NamedFile {
    var damaged: IntakeError { unsuitable(Phrase("This file is damaged: save it again.")) }

    func unsuitable(_ reason: Phrase) -> IntakeError { .unsuitable(path: name, reason: reason) }

    func check(rows: Int, limit: Int) throws(IntakeError) {
        guard rows > limit else { return }
        throw unsuitable(Phrase("This file has over {limit} rows.", ["limit": limit]))
    }
}

/// Bytes asked for at a time.
let chunkByteCount = 65_536

/// A file that stays open while it is read, some times from its beginning.
final class OpenFile: NamedFile, Sendable {
    let name: String
    let descriptor: Int32
    let byteCount: UInt64

    /// Opens a file. What cannot be read twice, such as a pipe, is copied first.
    ///
    /// - Throws: ``IntakeError/unreadable(path:reason:)`` in the system's words.
    init(path: String) throws(IntakeError) {
        name = path
        let opened = open(path, O_RDONLY | O_CLOEXEC)
        guard opened >= 0 else { throw OpenFile.unreadable(path) }
        var facts = stat()
        if fstat(opened, &facts) == 0, facts.st_mode & S_IFMT == S_IFREG {
            descriptor = opened
        } else {
            defer { close(opened) }
            // A folder fails here, since it cannot be read.
            descriptor = try OpenFile.copy(opened, path)
            fstat(descriptor, &facts)
        }
        byteCount = UInt64(facts.st_size)
    }

    deinit { close(descriptor) }

    /// A name under which libraries open the same file again, also where it has none any more.
    var path: String { "/proc/self/fd/\(descriptor)" }

    /// - Throws: ``IntakeError/unreadable(path:reason:)``.
    func read(at offset: UInt64) throws(IntakeError) -> [UInt8] {
        var chunk: [UInt8] = .zeros(chunkByteCount)
        var count = 0
        repeat {
            count = pread(descriptor, &chunk, chunk.count, off_t(offset))
        } while count < 0 && errno == EINTR
        guard count >= 0 else { throw OpenFile.unreadable(name) }
        chunk.removeLast(chunk.count - count)
        return chunk
    }

    /// A copy without a name: it is gone when it is closed, whatever happens.
    private static func copy(_ source: Int32, _ path: String) throws(IntakeError) -> Int32 {
        let folder = FileManager.default.temporaryDirectory.path
        var template = Array("\(folder)/drec-XXXXXX".utf8CString)
        let copy = mkstemp(&template)
        guard copy >= 0, fcntl(copy, F_SETFD, FD_CLOEXEC) == 0 else { throw unreadable(path) }
        unlink(template)
        var chunk: [UInt8] = .zeros(chunkByteCount)
        while true {
            let count = Foundation.read(source, &chunk, chunk.count)
            if count == 0 { return copy }
            if count < 0, errno == EINTR { continue }
            guard count > 0, write(copy, chunk, count) == count else {
                defer { close(copy) }
                throw unreadable(path)
            }
        }
    }

    /// In the system's words, which `errno` has.
    static func unreadable(_ path: String) -> IntakeError {
        .unreadable(path: path, reason: String(cString: strerror(errno)))
    }
}

/// A file as it is.
final class PlainBytes: ByteStream {
    private let file: OpenFile
    private(set) var position: UInt64 = 0

    init(_ file: OpenFile) { self.file = file }

    func read() throws(IntakeError) -> [UInt8] {
        let chunk = try file.read(at: position)
        position += UInt64(chunk.count)
        return chunk
    }
}

/// Bytes that are in memory already.
final class MemoryBytes: ByteStream {
    private let bytes: [UInt8]
    private(set) var position: UInt64 = 0

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    func read() -> [UInt8] {
        let chunk = Array(bytes.dropFirst(Int(position)).prefix(chunkByteCount))
        position += UInt64(chunk.count)
        return chunk
    }
}

/// How much a compressed file may grow: one that is made to fill a disk is noticed early.
struct ExpansionLimit: NamedFile {
    /// More than text of meters ever is compressed by.
    static let ratio: UInt64 = 300
    /// Up to here any ratio passes.
    static let free: UInt64 = 64 * 1_024 * 1_024
    static let total: UInt64 = 4 * 1_024 * 1_024 * 1_024

    let name: String
    let compressed: UInt64

    /// - Throws: ``IntakeError/unsuitable(path:reason:)``.
    func check(_ expanded: UInt64) throws(IntakeError) {
        let isUsual: Bool = expanded <= Self.total && expanded / max(1, compressed) <= Self.ratio
        guard expanded > Self.free, !isUsual else { return }
        throw unsuitable(Phrase("This file unpacks to far more data than a table would."))
    }
}

/// A file that gzip compressed.
final class GzipBytes: ByteStream {
    private let stream: gzFile
    private let limit: ExpansionLimit
    private var expanded: UInt64 = 0

    init(_ file: OpenFile) throws(IntakeError) {
        guard let stream = gzopen(file.path, "rb") else { throw OpenFile.unreadable(file.name) }
        self.stream = stream
        limit = ExpansionLimit(name: file.name, compressed: file.byteCount)
    }

    deinit { gzclose(stream) }

    var position: UInt64 { UInt64(max(0, gzoffset(stream))) }

    func read() throws(IntakeError) -> [UInt8] {
        var chunk: [UInt8] = .zeros(chunkByteCount)
        let count = gzread(stream, &chunk, UInt32(chunk.count))
        var code: Int32 = 0
        _ = gzerror(stream, &code)
        // A file that was cut off gives its beginning, and then this.
        guard count >= 0, code == Z_OK || code == Z_STREAM_END else {
            throw limit.unsuitable(Phrase("This file is damaged: download it again."))
        }
        expanded += UInt64(count)
        try limit.check(expanded)
        chunk.removeLast(chunk.count - Int(count))
        return chunk
    }
}

/// A file inside of a ZIP archive.
final class ZipMemberBytes: ByteStream {
    private let archive: ZipArchive
    private let limit: ExpansionLimit
    private(set) var position: UInt64 = 0

    init(_ file: OpenFile, _ member: ZipArchive.Member) throws(IntakeError) {
        archive = try ZipArchive(file)
        limit = ExpansionLimit(name: file.name, compressed: member.compressedByteCount)
        try limit.check(member.byteCount)
        try archive.open(member)
    }

    func read() throws(IntakeError) -> [UInt8] {
        let chunk = try archive.read()
        position += UInt64(chunk.count)
        try limit.check(position)
        return chunk
    }
}
