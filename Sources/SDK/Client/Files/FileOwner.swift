import Foundation

/// Whose files a process may not use. What somebody does as root is root's from then on, and a
/// service with a user of its own cannot go on with it.
package enum FileOwner {
    /// `it belongs to root, and this runs as drec`; nil where that is not what is wrong.
    static func reason(of path: String) -> String? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        guard let owner = attributes?[.ownerAccountName] as? String, owner != NSUserName() else {
            return nil
        }
        return "it belongs to \(owner), and this runs as \(NSUserName())"
    }

    /// - Throws: ``ClientFailure/failed(_:)`` that names the first file of a directory that this
    ///   process may not change, and how to get it back.
    package static func check(_ directory: String) throws {
        let files = (try? FileManager.default.subpathsOfDirectory(atPath: directory)) ?? []
        for path in [directory] + files.map({ "\(directory)/\($0)" })
        where access(path, R_OK | W_OK) != 0 {
            guard let reason = reason(of: path) else { continue }
            throw ClientFailure.failed(
                "cannot use \(path): \(reason). Restore the files' owner: "
                    + "sudo chown -R \(NSUserName()): \(directory)")
        }
    }
}
