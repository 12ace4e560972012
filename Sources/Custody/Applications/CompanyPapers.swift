import Client
import Foundation
import GRDB
import Primitives
package import Workflows

/// The private part of an application, which becomes a case on admission.
package struct CompanyPapers: Sendable {
    /// Anybody can apply, so less is taken than from a user.
    package static let byteLimit: Int = 32_000_000

    package var fields: [String: String] = [:]
    package var files: [DocumentFile]
    var allowsRecovery: Bool

    package init(files: [DocumentFile] = [], allowsRecovery: Bool = false) {
        self.files = files
        self.allowsRecovery = allowsRecovery
    }
}

extension PortalStore {
    /// The papers of all applications together.
    static let paperBytes: Int = 1_000_000_000

    package func papers(of person: Int64) async throws -> [DocumentFile] {
        try await read("SELECT * FROM application_file WHERE person = \(person) ORDER BY rowid") {
            DocumentFile(name: $0["name"], bytes: $0.bytes("bytes"))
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
