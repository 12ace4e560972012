import Client
import Foundation
import Primitives

/// `last-backup.json` in a node's directory, by which the node learns how its backups went.
struct LastBackup: Codable {
    /// The time of the last backup without a problem, in seconds since 1970.
    var success: UInt64?
    /// The problems of the latest attempt.
    var problems: [String] = []

    private static func path(_ data: String) -> String { data + "/last-backup.json" }

    private init() {}

    init?(in data: String) {
        guard let bytes = FileManager.default.contents(atPath: Self.path(data)),
            let stored = try? JSONDecoder().decode(Self.self, from: bytes)
        else { return nil }
        self = stored
    }

    /// A backup of a directory that cannot be written to is good all the same.
    static func note(problems: [String], in data: String) {
        var last: LastBackup = LastBackup(in: data) ?? LastBackup()
        last.problems = problems
        if problems.isEmpty { last.success = SystemClock.now.rawValue }
        try? DurableFile.replace(path(data), with: Array(JSONEncoder().encode(last)))
    }
}
