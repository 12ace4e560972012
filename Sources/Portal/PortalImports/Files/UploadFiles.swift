package import Client
package import Foundation
import Localization
import PortalCore
package import Primitives

/// The names of uploads and of their refused rows in the portal's folder.
package struct UploadFiles: Sendable {
    /// The prefixes of files that only a running request needs. Foundation writes the last.
    package static let temporaryPrefixes = ["upload-", "source-", "template-", ".dat.nosync"]
    private static let jobPrefix = "job-"
    /// The largest file that a user, a token or a partner's database can send.
    package static let byteLimit: Int = 100 * 1_024 * 1_024

    package let folder: String

    package init(folder: String) { self.folder = folder }

    package func file(_ id: Int64) -> String { "\(folder)/\(UploadFiles.jobPrefix)\(id)" }
    package func refusals(_ id: Int64) -> String { file(id) + ".refused.csv" }
    private func summary(_ id: Int64) -> String { file(id) + ".refused.json" }
    private func numbers(_ id: Int64) -> String { file(id) + ".devices.json" }
    package func temporary() -> String { "\(folder)/upload-\(Seal.random(16).hex)" }

    /// Opens a new private file for writing.
    package static func create(_ path: String) throws -> FileHandle {
        let descriptor = open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }

    package func remove(job id: Int64) {
        unlink(file(id))
        unlink(refusals(id))
        unlink(numbers(id))
        unlink(summary(id))
    }

    func save(_ devices: [NumberedDevice], ofJob id: Int64) throws {
        try JSONEncoder().encode(devices).write(
            to: URL(fileURLWithPath: numbers(id)), options: .atomic)
    }

    /// Nil for a job of readings, and once they have expired.
    package func devices(ofJob id: Int64) -> [NumberedDevice]? {
        FileManager.default.contents(atPath: numbers(id)).flatMap {
            try? JSONDecoder().decode([NumberedDevice].self, from: $0)
        }
    }

    package func save(_ refused: RefusalSummary, rows: String, ofJob id: Int64) throws {
        try JSONEncoder().encode(refused).write(
            to: URL(fileURLWithPath: summary(id)), options: .atomic)
        try Data(rows.utf8).write(to: URL(fileURLWithPath: refusals(id)), options: .atomic)
    }

    /// Nil if there are no refused rows, or they have expired. Jobs of 0.6.0 have only the CSV.
    package func refusalSummary(_ id: Int64) -> RefusalSummary? {
        guard FileManager.default.fileExists(atPath: refusals(id)) else { return nil }
        let bytes = FileManager.default.contents(atPath: summary(id)) ?? Data()
        return (try? JSONDecoder().decode(RefusalSummary.self, from: bytes)) ?? RefusalSummary()
    }

    /// The first 100 refused rows of a job.
    package func refusedRows(_ id: Int64) -> [RefusedRow] { refusalSummary(id)?.firstRows ?? [] }

    /// The jobs that have a file.
    package func jobs() -> Set<Int64> {
        Set(
            names.filter { $0.hasPrefix(UploadFiles.jobPrefix) }.compactMap {
                Int64($0.dropFirst(UploadFiles.jobPrefix.count).prefix { $0 != "." })
            })
    }

    /// The accounts that have profiles which the registry may still lack.
    package func accountsWithProfiles() -> Set<AccountID> {
        Set(
            names.filter { $0.contains(".profiles-") }.compactMap {
                AccountID(argument: String($0.prefix { $0 != "." }))
            })
    }

    /// Removes the files of requests that a kill has cut off. No request may be running.
    package func removeTemporary() {
        for name in names where UploadFiles.temporaryPrefixes.contains(where: name.hasPrefix) {
            unlink("\(folder)/\(name)")
        }
    }

    private var names: [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
    }
}
