import Client
import Foundation

/// Files and directories that commands make.
enum NewFile {
    /// - Throws: ``ClientFailure/failed(_:)`` where something is there: nothing is written over.
    static func requireFree(_ path: String, advice: String? = nil) throws {
        guard !FileManager.default.fileExists(atPath: path) else {
            let problem: String = "\(path) already exists"
            guard let advice else { throw ClientFailure.failed(problem) }
            throw ClientFailure.failed("\(problem): \(advice)")
        }
    }

    /// Writes a file where there is none.
    static func write(_ bytes: [UInt8], to path: String) throws {
        try requireFree(path)
        try Data(bytes).write(to: URL(fileURLWithPath: path), options: .atomic)
    }

    /// Makes a directory that only its owner may enter, and those above it, unless it is there.
    static func makePrivateDirectory(_ path: String) throws {
        try FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }
}
