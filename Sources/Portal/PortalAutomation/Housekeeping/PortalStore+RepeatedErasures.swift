import Foundation
package import PortalCore
import PortalImports

extension PortalStore {
    /// Erases the rows and files that users erased after this database was saved.
    ///
    /// - Parameter entries: the node's list of erasures.
    package func repeatErasures(_ entries: [String], in folder: String) async throws {
        let claims: @Sendable (String) throws -> Void = { name in
            for file in try FileManager.default.contentsOfDirectory(atPath: folder)
            where file.hasPrefix("claim-") && file.hasPrefix(name) {
                try FileManager.default.removeItem(atPath: "\(folder)/\(file)")
            }
        }
        guard try await repeatErasures(entries, files: [StoredClaim.erasureKind: claims]) else {
            return
        }
        let uploads: UploadFiles = .init(folder: folder)
        for id in uploads.jobs() where try await job(id) == nil { uploads.remove(job: id) }
    }
}
