import Client
import Foundation
import Primitives

/// `last-backup.json` in a node's directory, by which the node learns how its backups went.
struct LastBackup: Codable {
    /// The keys that were last seen in a directory of `--keys`.
    struct SavedKeys: Codable {
        let directory: String
        let files: [BackupManifest.File]

        init(_ manifest: BackupManifest, in directory: String) {
            self.directory = URL(fileURLWithPath: directory).standardizedFileURL.path
            files = manifest.keys.filter { $0.matches("\(directory)/\($0.keyName)") }
        }
    }

    private static let folderLimit: Int = 8

    /// The time of the last backup without a problem, in seconds since 1970.
    var success: UInt64?
    /// The problems of the latest attempt.
    var problems: [String] = []
    var keys: SavedKeys?
    /// The directories that hold the node's backups, the latest last.
    private(set) var folders: [String]?
    /// The number of erasures that the latest backup lists.
    var erasures: Int?

    private static func path(_ data: String) -> String { data + "/last-backup.json" }

    private init() {}

    init?(in data: String) {
        guard let bytes = FileManager.default.contents(atPath: Self.path(data)),
            let stored = try? JSONDecoder().decode(Self.self, from: bytes)
        else { return nil }
        self = stored
    }

    mutating func add(folder: String) {
        folders = ((folders ?? []).filter { $0 != folder } + [folder]).suffix(Self.folderLimit)
    }

    /// A backup of a directory that cannot be written to is good all the same.
    static func update(in data: String, _ change: (inout LastBackup) -> Void) {
        var last: LastBackup = LastBackup(in: data) ?? LastBackup()
        change(&last)
        try? DurableFile.replace(path(data), with: Array(JSONEncoder().encode(last)))
    }

    static func note(problems: [String], in data: String) {
        update(in: data) { last in
            last.problems = problems
            if problems.isEmpty { last.success = SystemClock.now.rawValue }
        }
    }
}
