import Foundation

/// The list of an archive's files, and its only record of progress.
package struct Manifest: Codable, Sendable {
    /// One table of one batch.
    package struct File: Codable, Equatable, Sendable {
        package let table: String
        package let first: UInt64
        /// The entry after its last one.
        let end: UInt64
        package let rows: Int
        let sha256: String

        var path: String { Self.path(table, first: first) }

        static func path(_ table: String, first: UInt64) -> String {
            "\(table)/\(String(format: "%012llu", first)).parquet"
        }
    }

    static let name: String = "manifest.json"
    static let currentSchema: Int = 1
    /// Enough for a century of ten million daily devices.
    static let byteLimit: Int = 256 * 1_024 * 1_024

    var schema: Int = currentSchema
    let network: String
    /// The entries in the tables. During an export the checkpoint has more.
    package internal(set) var logSize: UInt64 = 0
    var logRoot: String = ""
    let checkpoint: String
    let proof: String
    package internal(set) var files: [File] = []

    package var rowsByTable: [String: Int] {
        files.reduce(into: [:]) { $0[$1.table, default: 0] &+= $1.rows }
    }

    func encoded() throws -> [UInt8] {
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return Array(try encoder.encode(self))
    }
}
