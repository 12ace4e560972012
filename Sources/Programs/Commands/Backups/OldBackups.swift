import Foundation

/// Deletes a node's oldest backups.
enum OldBackups {
    /// Only directories beside the new backup count, with the same network and node key, and no
    /// file but their own. So another node's backups and anything stored by hand stay.
    ///
    /// - Returns: the deleted directories.
    static func delete(beside target: String, _ new: BackupManifest, keeping count: Int) throws
        -> [String]
    {
        let parent: URL = URL(filePath: target).deletingLastPathComponent()
        // The height comes first, since a wrong clock may have dated a backup years ahead.
        var older: [(height: UInt64, time: String, path: String)] = []
        for name in try FileManager.default.contentsOfDirectory(atPath: parent.path) {
            let path: String = parent.appending(path: name).path
            // A longer chain has blocks that the node has lost.
            guard path != target, isDirectory(path), let old = try? BackupManifest.load(from: path),
                old.network == new.network,
                identity(of: old) == identity(of: new), old.height <= new.height,
                old.problems == nil, try hasOnlyOwnFiles(path, old)
            else { continue }
            older.append((old.height, old.time, path))
        }
        let surplus: [String] = older.sorted(by: >).dropFirst(count - 1).map(\.path)
        for path in surplus {
            // A half-deleted directory must not pass for a backup.
            try FileManager.default.removeItem(atPath: "\(path)/\(BackupManifest.name)")
            try FileManager.default.removeItem(atPath: path)
        }
        return surplus
    }

    private static func identity(of backup: BackupManifest) -> String? {
        (backup.keys + backup.files.filter { $0.path == "node.json" }).first?.sha256
    }

    /// A symbolic link is not one.
    private static func isDirectory(_ path: String) -> Bool {
        (try? FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType)
            == .typeDirectory
    }

    private static func hasOnlyOwnFiles(_ path: String, _ backup: BackupManifest) throws -> Bool {
        let own: Set<String> = .init(backup.files.map(\.path) + [BackupManifest.name])
        return try FileManager.default.subpathsOfDirectory(atPath: path).allSatisfy {
            own.contains($0) || isDirectory("\(path)/\($0)")
        }
    }
}
