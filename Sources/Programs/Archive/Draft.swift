import Client
import Foundation
import Primitives

/// A file under a name that no engine reads, until it is published. Otherwise it is removed.
final class Draft {
    /// Each folder has one at a time, so the next export reuses the one that a kill has left.
    static let name: String = ".draft"

    private let path: String
    private let hidden: String
    private let handle: FileHandle
    private var isPublished: Bool = false

    init(_ path: String) throws {
        let folder: URL = URL(fileURLWithPath: path).deletingLastPathComponent()
        let hidden: String = "\(folder.path)/\(Self.name)"
        (self.path, self.hidden) = (path, hidden)
        handle = try Self.writing(path) {
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            unlink(hidden)
            let descriptor: Int32 = open(hidden, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0o666)
            try Self.check(descriptor)
            return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        }
    }

    deinit { if !isPublished { unlink(hidden) } }

    func write(_ bytes: [UInt8]) throws {
        try Self.writing(path) { try handle.write(contentsOf: bytes) }
    }

    /// All are on the disk before the first is renamed, so a full disk changes nothing.
    static func publish(_ drafts: [Draft]) throws {
        for draft in drafts { try writing(draft.path) { try draft.handle.synchronize() } }
        for draft in drafts {
            try writing(draft.path) {
                try check(rename(draft.hidden, draft.path))
                draft.isPublished = true
                try DurableFile.keepName(of: draft.path)
            }
        }
    }

    private static func check(_ result: Int32) throws {
        guard result >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    }

    private static func writing<Value>(_ path: String, _ work: () throws -> Value) throws -> Value {
        do {
            return try work()
        } catch {
            throw ClientFailure.failed("cannot write \(path): \(SystemReason.of(error))")
        }
    }
}
