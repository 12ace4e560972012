import Client
import Foundation
import Gateway
import Metrics
import NIOPosix
import NodeRuntime
import Primitives

/// Finds missing and damaged files beside the chain, and notices when backups are overdue.
actor FileWatch {
    /// `files.json`. A node makes a missing file anew, so only this record shows that it was lost.
    private struct Record: Codable, Equatable {
        /// The node's first start with this record.
        var since: UInt64
        var present: Set<String> = []
        /// The time at which each file was found missing.
        var missing: [String: UInt64] = [:]
    }

    private static let databases: [String] = [
        "registry.sqlite", "documents.sqlite", "portal/portal.sqlite",
    ]
    private static let losses: [String: String] = [
        "registry.sqlite": "profiles come back only from other members",
        "documents.sqlite": "documents come back only from other members",
        "portal/portal.sqlite": "nobody can log in",
        "portal/portal.key": "orders, sources and webhooks cannot work",
    ]
    private static let missingSeconds: UInt64 = 7 * Timestamp.secondsPerDay
    private static let backupSeconds: UInt64 = 2 * Timestamp.secondsPerDay
    /// A check keeps writers waiting. Larger files are checked after a failure, and by backups.
    private static let smallBytes: Int = 100_000_000
    /// Checks rest so many times their duration.
    private static let restFactor: Int = 100

    private let data: String
    private let needsBackups: Bool
    private var record: Record
    private var damage: [String: String] = [:]
    private var checked: (failures: Int, restsUntil: ContinuousClock.Instant)?

    /// Call it before the node opens its files.
    ///
    /// - Parameter needsBackups: false for a node with nothing that it could not fetch again.
    init(data: String, needsBackups: Bool) {
        self.data = data
        self.needsBackups = needsBackups
        record = Self.updated(
            Self.stored(in: data) ?? Record(since: SystemClock.now.rawValue), in: data)
    }

    private static func stored(in data: String) -> Record? {
        FileManager.default.contents(atPath: data + "/files.json").flatMap {
            try? JSONDecoder().decode(Record.self, from: $0)
        }
    }

    /// Whether a file was found missing lately, and the operator has not dealt with that.
    static func wasLost(_ name: String, in data: String) -> Bool {
        stored(in: data)?.missing[name] != nil
    }

    /// Whether a node has a file, or had it and has not replaced it.
    static func expects(_ name: String, in data: String) -> Bool {
        guard !FileManager.default.fileExists(atPath: "\(data)/\(name)") else { return true }
        return stored(in: data).map { $0.present.contains(name) || $0.missing[name] != nil }
            ?? false
    }

    private static func updated(_ old: Record, in data: String) -> Record {
        let now: UInt64 = SystemClock.now.rawValue
        let path: String = data + "/files.json"
        var record: Record = old
        // The operator deletes the record to say that a loss is dealt with.
        let exists: Bool = FileManager.default.fileExists(atPath: path)
        record.missing = exists ? old.missing.filter { $0.value + missingSeconds > now } : [:]
        record.present = Set(
            losses.keys.filter { FileManager.default.fileExists(atPath: "\(data)/\($0)") })
        for name in old.present.subtracting(record.present) { record.missing[name] = now }
        if record != old || !exists {
            // A full disk is reported by itself.
            try? DurableFile.replace(path, with: Array(JSONEncoder().encode(record)))
        }
        return record
    }

    /// - Parameter failures: a number that changes when something has failed, which may be damage.
    func troubles(afterFailures failures: Int) async throws -> [NodeTrouble] {
        record = Self.updated(record, in: data)
        try await checkDatabases(failures)
        let missing: [NodeTrouble] = record.missing.sorted { $0.key < $1.key }.map { name, time in
            NodeTrouble(
                .file,
                "\(name) was missing at \(Timestamp(time)), so "
                    + (Self.losses[name] ?? "data is lost"),
                advice: Self.advice(forMissing: name))
        }
        let damaged: [NodeTrouble] = damage.sorted { $0.key < $1.key }.map { name, fault in
            NodeTrouble(
                .file, "\(name) is damaged: \(fault)",
                advice: "Read 'drec help troubleshooting'.")
        }
        return missing + damaged + backupTroubles()
    }

    private static func advice(forMissing name: String) -> String {
        name == "portal/portal.sqlite"
            ? "Stop the node and run drec node restore. "
                + "Copying the file back would revive replaced passwords."
            : "Stop the node and put the file back from a backup. "
                + "Then delete files.json, or this is shown for a week."
    }

    private func checkDatabases(_ failures: Int) async throws {
        if let checked, checked.failures == failures || .now < checked.restsUntil { return }
        let started: ContinuousClock.Instant = .now
        for name in Self.databases where record.present.contains(name) {
            let path: String = "\(data)/\(name)"
            let size: Int? = try FileManager.default.attributesOfItem(atPath: path)[.size] as? Int
            guard failures > 0 || size ?? 0 <= Self.smallBytes else { continue }
            damage[name] = try await NIOThreadPool.singleton.runIfActive {
                DatabaseCopy.damage(of: path)
            }
        }
        checked = (failures, .now + (.now - started) * Self.restFactor)
    }

    private func backupTroubles() -> [NodeTrouble] {
        let last: LastBackup? = LastBackup(in: data)
        if let time = last?.success {
            Gauge(label: "drec_backup_success_timestamp_seconds").record(time)
        }
        if let problem = last?.problems.first {
            return [
                NodeTrouble(
                    .backup, "the last backup had a problem: \(problem)",
                    advice: "Mend that, and run drec node backup again with --keys.")
            ]
        }
        let since: UInt64 = last?.success ?? record.since
        let now: UInt64 = SystemClock.now.rawValue
        // A time far ahead comes from a wrong clock, and says nothing about the backup's age.
        let distance: UInt64 = max(since, now) - min(since, now)
        guard needsBackups || last != nil, distance > Self.backupSeconds else { return [] }
        let reason: String =
            last?.success.map { "the last backup is of \(Timestamp($0))" } ?? "no backup was made"
        return [NodeTrouble(.backup, reason, advice: "Run drec node backup with --keys every day.")]
    }
}
