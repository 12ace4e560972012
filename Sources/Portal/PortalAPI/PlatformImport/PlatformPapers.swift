import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import PortalCore
import PortalImports
package import Primitives
import Wire
import Workflows

/// The documents of an export: a folder under `documents` for each device, named by its id.
package struct PlatformPapers {
    /// The paths of the files, by the device's position in the export.
    private var paths: [Int: [String]] = [:]
    private let export: PlatformExport

    package var deviceCount: Int { paths.count }

    /// Checks all files before anything is changed.
    package init(in folder: String, of export: PlatformExport) throws {
        self.export = export
        let root: String = folder + "/documents"
        guard FileStatus(path: root) != nil else { return }
        let positions: [String: Int] = .init(export.devices.enumerated().map { ("\($1.id)", $0) }) {
            $1
        }
        for name in try Self.names(in: root) {
            guard let position = positions[name] else {
                throw ClientFailure.refused("documents/\(name): devices.csv has no such id")
            }
            let found: [String] = try Self.names(in: "\(root)/\(name)").map {
                "\(root)/\(name)/\($0)"
            }
            do { try DocumentFile.check(Self.files(at: found)) } catch ClientFailure.refused(
                let reason)
            {
                throw ClientFailure.refused("documents/\(name): \(reason.phrase)")
            }
            if !found.isEmpty { paths[position] = found }
        }
    }

    /// Sends the papers that no earlier run has sent, and returns their number.
    package func send(
        to reviewer: AccountID, after move: PlatformImport, _ reports: [PlatformImport.Report]
    ) async throws -> Int {
        var count: Int = 0
        for case (let owner?, let positions) in Dictionary(
            grouping: paths.keys.sorted(), by: { reports[$0].named?.owner })
        {
            let business: Business = .init(
                move.signer(for: owner), channel: .csv, preparePhoto: PhotoEncoder.prepare)
            let earlier: [V1.DocumentHeader] = try await move.client.all(
                .documents(party: reviewer, author: owner, kind: .evidence))
            let sent: Set<String?> = .init(
                try await business.documents.open(earlier).map { $0.fields["subject"] })
            for position in positions {
                let subject: String = "D-REC platform, device \(export.devices[position].id)"
                guard !sent.contains(subject), let device = reports[position].device else {
                    continue
                }
                let fields: [RequestField: String] = [
                    .to: "\(reviewer)", .subject: subject, .devices: "\(device)",
                ]
                do {
                    _ = try await business.perform(
                        .send, { fields[$0] }, files: Self.files(at: paths[position, default: []]))
                } catch let invalid as InvalidRequest {
                    throw ClientFailure.refused(invalid.phrase)
                }
                count += 1
            }
        }
        return count
    }

    private static func names(in folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder).filter {
            !$0.hasPrefix(".") && $0 != "Thumbs.db"
        }.sorted()
    }

    private static func files(at paths: [String]) throws -> [DocumentFile] {
        try paths.map { path in
            let name: String = URL(fileURLWithPath: path).lastPathComponent
            return DocumentFile(
                name: name,
                bytes: try KeyFile.readStart(of: path, count: Document.privateFiles.bytes + 1),
                slot: FileSlot.devicePapers.first { name.lowercased().contains($0.rawValue) })
        }
    }
}
