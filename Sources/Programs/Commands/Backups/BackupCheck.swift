import Client
import Foundation

/// Compares a backup and its keys with the backup's list. It decides both whether a backup has
/// succeeded and what a restore can use, so the two cannot disagree.
struct BackupCheck {
    /// The place of the keys.
    enum Keys {
        case directory(String)
        /// The directory is stored elsewhere. These keys were in it when it was last seen.
        case away([BackupManifest.File])

        /// The keys that an earlier backup saved. They are read again if their directory is here;
        /// an empty one is taken for a disk that is not mounted.
        init(_ saved: LastBackup.SavedKeys?) {
            if let directory = saved?.directory,
                (try? FileManager.default.contentsOfDirectory(atPath: directory))?.isEmpty == false
            {
                self = .directory(directory)
            } else {
                self = .away(saved?.files ?? [])
            }
        }
    }

    /// The intact files and keys, each with the path of its copy.
    private(set) var intact: [(file: BackupManifest.File, source: String)] = []
    /// The keys that are missing or damaged.
    private(set) var absentKeys: [BackupManifest.File] = []
    /// The damage that the backup found in the node's files.
    let damage: [String]

    /// - Throws: if a file of the backup itself is missing or damaged.
    init(_ manifest: BackupManifest, in backup: String, keys: Keys) throws {
        damage = manifest.problems ?? []
        for key in manifest.keys {
            switch keys {
            case .directory(let directory):
                let source: String = "\(directory)/\(key.keyName)"
                if key.matches(source) {
                    intact.append((key, source))
                } else {
                    absentKeys.append(key)
                }
            case .away(let saved):
                if !saved.contains(where: { $0.keyName == key.keyName }) { absentKeys.append(key) }
            }
        }
        for file in manifest.files {
            let source: String = "\(backup)/\(file.path)"
            guard try BackupFile.read(source) == file.sha256 else {
                throw ClientFailure.failed("\(source) is damaged: use another backup")
            }
            intact.append((file, source))
        }
    }

    /// Empty if a restore brings the whole node back.
    var problems: [String] {
        guard !absentKeys.isEmpty else { return damage }
        let names: String = absentKeys.map(\.path).joined(separator: ", ")
        return damage + ["these keys are not saved: \(names)"]
    }
}
