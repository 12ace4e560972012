import Client
import Foundation
import Primitives

/// `backup.json`: the files of a backup and the keys that belong to it. It is written last, so a
/// directory without it is not a backup.
struct BackupManifest: Codable {
    /// A file, by its path in a restored data directory.
    struct File: Codable {
        let path: String
        let sha256: String
        /// The node's setting that names it, if one does.
        var setting: String?

        /// A key's name among the keys of a backup. A replaced key gets another one.
        var keyName: String { "\(sha256.prefix(16))-\(path.split(separator: "/").last ?? "")" }

        func matches(_ copy: String) -> Bool { (try? BackupFile.read(copy)) == sha256 }
    }

    /// A file that was damaged or missing at the node, and is not in the backup.
    struct Gap: Codable {
        let path: String
        var setting: String?
    }

    static let name = "backup.json"
    private static let currentFormat = "drec-backup-1"

    var format = BackupManifest.currentFormat
    let version: String
    let time: String
    let network: String
    let height: UInt64
    var authorities: Int
    let files: [File]
    /// These are kept apart.
    let keys: [File]
    /// The damage that the backup has found; nil if there was none.
    let problems: [String]?
    let missing: [Gap]?
    /// The directories in which the node continues its list of erasures.
    let folders: [String]?

    static func load(from backup: String) throws -> BackupManifest {
        let path = "\(backup)/\(name)"
        guard FileManager.default.fileExists(atPath: path) else {
            throw ClientFailure.failed(
                "\(backup) is not a complete backup by drec node backup: it has no \(name)")
        }
        let bytes = Data(try KeyFile.readFile(path, limit: 64 * 1_024 * 1_024))
        guard let manifest = try? JSONDecoder().decode(BackupManifest.self, from: bytes),
            manifest.format == currentFormat,
            (manifest.missing ?? []).allSatisfy({ !$0.path.split(separator: "/").contains("..") }),
            (manifest.files + manifest.keys).allSatisfy({
                !$0.path.split(separator: "/").contains("..") && !$0.sha256.contains("/")
            })
        else { throw ClientFailure.failed("\(path) is damaged, or of a newer version of drec") }
        return manifest
    }

    func write(to backup: String) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try DurableFile.create("\(backup)/\(Self.name)", with: Array(try encoder.encode(self)))
    }

    var hasPortal: Bool { files.contains { $0.path == "portal/portal.sqlite" } }

    func json(problems: [String]) -> CanonicalJSON {
        [
            "time": .string(time), "network": .string(network), "height": .unsigned(height),
            "files": .array(files.map { .string($0.path) }),
            "keys": .array(keys.map { .string($0.path) }),
            "problems": .array(problems.map { .string($0) }),
        ]
    }
}

/// Reading and copying files of any size.
enum BackupFile {
    /// Reads a file, and writes it to a new private file if `target` names one.
    ///
    /// - Returns: its SHA-256.
    @discardableResult
    static func read(_ source: String, copyingTo target: String? = nil) throws -> String {
        try digest(of: source, copyingTo: target).hex
    }

    static func digest(of source: String, copyingTo target: String? = nil) throws -> Digest {
        do {
            let input = try FileHandle(forReadingFrom: URL(fileURLWithPath: source))
            let output = try target.map(create)
            var hash: SHA256Hasher = SHA256Hasher()
            while let chunk = try input.read(upToCount: 1 << 20), !chunk.isEmpty {
                hash.update(chunk)
                try output?.write(contentsOf: chunk)
            }
            try output?.synchronize()
            if let target { try DurableFile.keepName(of: target) }
            return hash.finalize()
        } catch {
            let work = target.map { "copy \(source) to \($0)" } ?? "read \(source)"
            throw ClientFailure.failed("cannot \(work): \(SystemReason.of(error))")
        }
    }

    /// Creates an empty private file, and the directories above it.
    static func create(_ path: String) throws -> FileHandle {
        try NewFile.makePrivateDirectory(
            URL(fileURLWithPath: path).deletingLastPathComponent().path)
        let descriptor = open(path, O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }
}
