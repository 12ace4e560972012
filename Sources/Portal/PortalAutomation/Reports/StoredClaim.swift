import Claims
package import Client
import Foundation
package import Intake
package import LedgerSchema
package import PortalCore
package import Primitives
package import Workflows

/// An account's claim for one beneficiary and period, in files of the portal's folder.
package struct StoredClaim: Codable, Sendable {
    /// The user's choices, and the latest step.
    package struct Record: Codable, Sendable {
        package var request: ClaimRequest
        package var choices: ReadChoices = ReadChoices()
        package var country: String?
        package var contribute: UInt64 = 0
        /// Whether an upload that names no site is for another one.
        package var addsSites: Bool?
        package var removedSites: [String]?
        /// Whether the user has confirmed it beside another claim for the same time.
        package var redeemsAgain: Bool?
        package var step: ClaimOperation = .plan
        package var isDone: Bool = false
        package var problem: ImportProblem?
    }

    package static let limit: Int = 100
    private static let recordName: String = "record.json"
    /// In the list of erasures, a claim's id is the prefix of its files.
    static let erasureKind: String = "claim"

    let account: AccountID
    package let id: String
    private let directory: String
    package var record: Record

    var name: String { "claim-\(account)-\(id)." }
    package var folder: ClaimFolder { ClaimFolder(prefix: "\(directory)/\(name)") }
    package var path: PortalURL { .report(id) }
    /// The latest consumption file. The claim has the sites of all earlier ones.
    package var uploadPath: String { folder.prefix + "consumption-0" }
    package var hasUpload: Bool { FileManager.default.fileExists(atPath: uploadPath) }
    package var hasReport: Bool {
        FileManager.default.fileExists(atPath: folder.prefix + ReportFiles.report)
    }

    /// A second upload for the same beneficiary and period gets this id too, and restates it.
    package init(_ request: ClaimRequest, of account: AccountID, in directory: String) {
        id = request.subjectID
        self.account = account
        self.directory = directory
        record = Record(request: request)
    }

    /// The latest period first.
    static func all(of account: AccountID, in directory: String) throws -> [StoredClaim] {
        try FileManager.default.contentsOfDirectory(atPath: directory).filter {
            $0.hasPrefix("claim-\(account)-") && $0.hasSuffix(recordName)
        }.compactMap { name in
            guard let record: Record = try ClaimFolder(prefix: directory + "/").load(name) else {
                return nil
            }
            var claim: StoredClaim = StoredClaim(record.request, of: account, in: directory)
            claim.record = record
            return claim
        }.sorted {
            ($1.record.request.period.lowerBound, $0.id) < (
                $0.record.request.period.lowerBound, $1.id
            )
        }
    }

    package func save() throws { try folder.save(record, as: Self.recordName) }

    /// The paths of its files whose own names have a prefix.
    package func files(_ prefix: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory).filter {
            $0.hasPrefix(name + prefix)
        }.sorted().map { "\(directory)/\($0)" }
    }

    /// The bytes of all files of an account's claims.
    package static func bytes(of account: AccountID, in directory: String) throws -> Int {
        try FileManager.default.contentsOfDirectory(atPath: directory)
            .filter { $0.hasPrefix("claim-\(account)-") }
            .compactMap {
                try? FileManager.default.attributesOfItem(atPath: "\(directory)/\($0)")[.size]
                    as? Int
            }
            .reduce(0, +)
    }

    /// The record goes last, so that an interrupted deletion can be repeated.
    func delete() throws {
        for path in try files("") where !path.hasSuffix(Self.recordName) { unlink(path) }
        unlink(folder.prefix + Self.recordName)
    }

    /// Nil while the latest upload has none.
    package func plan() throws -> ClaimPlan? { try folder.load(ClaimPlan.fileName) }
}
