package import Client
import Foundation
import GRDB
import Primitives

/// The private part of an application, which becomes a case on admission.
package struct CompanyPapers: Sendable {
    /// Anybody can apply, so less is taken than from a user.
    package static let byteLimit: Int = 32_000_000
    /// The most characters in each field.
    package static let lengths: [String: Int] = [
        "registration": 200, "address": 1_000, "contact": 200,
    ]

    package var fields: [String: String] = [:]
    package var files: [DocumentFile]
    var allowsRecovery: Bool

    package init(files: [DocumentFile] = [], allowsRecovery: Bool = false) {
        self.files = files
        self.allowsRecovery = allowsRecovery
    }
}

/// Papers are files beside the database, which would otherwise be rewritten with them at each
/// erasure. A row is stored before its file, so a file without a row can always be deleted.
extension PortalStore {
    private static let paperPrefix: String = "papers-"

    private var folder: String { URL(filePath: path).deletingLastPathComponent().path }

    static func newPaperFile() -> String { paperPrefix + Seal.random(16).hex }

    func save(_ paper: DocumentFile, as file: String) throws {
        try DurableFile.replace("\(folder)/\(file)", with: paper.bytes, isSecret: true)
    }

    /// Leaves out a paper whose file a kill has kept from being written.
    package func papers(of person: Int64) async throws -> [DocumentFile] {
        let rows: [(name: String, file: String?, bytes: [UInt8])] = try await read(
            "SELECT * FROM application_file WHERE person = \(person) ORDER BY rowid"
        ) { ($0["name"], $0["file"], $0.bytes("bytes")) }
        return rows.compactMap { row in
            guard let file = row.file else { return DocumentFile(name: row.name, bytes: row.bytes) }
            return FileManager.default.contents(atPath: "\(folder)/\(file)").map {
                DocumentFile(name: row.name, bytes: Array($0))
            }
        }
    }

    func removeUnusedPapers() async throws {
        let names: [String] = try FileManager.default.contentsOfDirectory(atPath: folder)
            .filter { $0.hasPrefix(Self.paperPrefix) }
        let used: [String] = try await read("SELECT file FROM application_file") { $0["file"] }
        for name in names where !used.contains(where: name.hasPrefix) {
            unlink("\(folder)/\(name)")
        }
    }

    /// By applicant, in the order of ``papers(of:)``.
    package func paperNames() async throws -> [Int64: [String]] {
        let rows: [(Int64, [String])] = try await read(
            "SELECT person, name FROM application_file ORDER BY rowid"
        ) { ($0["person"], [$0["name"]]) }
        return Dictionary(rows, uniquingKeysWith: +)
    }
}
