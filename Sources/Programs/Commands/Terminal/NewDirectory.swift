import Client
import Foundation
import Primitives

/// A directory that a command fills. A marker stays in it until it is complete, so that the same
/// command can start over after a kill.
struct NewDirectory {
    enum Purpose: String { case node, backup }

    private let path: String
    private let markerName: String

    init(_ path: String, for purpose: Purpose) {
        self.path = path
        markerName = ".unfinished-\(purpose.rawValue)"
    }

    private var marker: String { "\(path)/\(markerName)" }

    var isUnfinished: Bool { FileManager.default.fileExists(atPath: marker) }

    /// Whether it is missing, empty or unfinished.
    var isAvailable: Bool {
        !FileManager.default.fileExists(atPath: path) || isUnfinished
            || (try? FileManager.default.contentsOfDirectory(atPath: path))?.isEmpty == true
    }

    /// Empties the directory again if `body` fails.
    func fill<Value>(_ body: () async throws -> Value) async throws -> Value {
        guard isAvailable else {
            throw ClientFailure.failed("\(path) already exists: name a new or empty directory")
        }
        let existed: Bool = FileManager.default.fileExists(atPath: path)
        try NewFile.makePrivateDirectory(path)
        let lock: FileHandle = try BackupFile.create(marker)
        defer { try? lock.close() }
        guard flock(lock.fileDescriptor, LOCK_EX | LOCK_NB) == 0, isUnfinished else {
            throw ClientFailure.failed("another command is writing to \(path)")
        }
        try DurableFile.keepName(of: marker)
        try empty()
        let value: Value
        do { value = try await body() } catch {
            try? empty()
            unlink(marker)
            if !existed { rmdir(path) }
            throw error
        }
        try FileManager.default.removeItem(atPath: marker)
        try DurableFile.keepName(of: marker)
        return value
    }

    /// Lets the same command start over in a directory that it has filled.
    func reopen() throws { try BackupFile.create(marker).close() }

    private func empty() throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: path)
        where name != markerName {
            try FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
    }
}
