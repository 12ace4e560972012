import Catalogue
import Foundation
import GRDB
import Ledger
import Primitives
import Wire

/// The places where rules before 7 may have allowed a double claim.
///
/// A suspect is noted when its leaf is written, and examined again as the chain goes on. Most
/// networks have none, and then finding double claims costs nothing.
extension ChainAccess {
    /// A leaf that may be part of a double claim, and the other leaf if there is one.
    struct Suspect {
        let key: StateKey
        let other: StateKey?
    }

    /// Call it after the block's state is written.
    func indexDoubles(of block: FinalBlock) throws {
        var mayChange = false
        for (key, value) in block.changes {
            switch key.kind {
            case .retirement, .certificate, .device:
                try noteSuspects(in: key, value)
                mayChange = true
            case .deviceMonth, .verification, .evidence: mayChange = true
            default: continue
            }
        }
        if mayChange { try examineSuspects() }
    }

    func indexAllDoubles() throws {
        for kind in [StateKind.certificate, .device] {
            try forEachLeaf(of: kind) { try noteSuspects(in: $0, $1) }
        }
        try examineSuspects()
    }

    func suspects() throws -> [Suspect] {
        let statement = try db.cachedStatement(sql: "SELECT key, other FROM suspect")
        return try Row.fetchAll(statement).compactMap { row in
            StateKey(bytes: row[0] as Data).map {
                Suspect(key: $0, other: StateKey(bytes: row[1] as Data))
            }
        }
    }

    /// Suspects depend on the present state alone, so that a replay and a migration agree.
    private func noteSuspects(in key: StateKey, _ value: Data?) throws {
        switch key.kind {
        case .retirement:
            guard
                let retirement = try value.map({ try decode(ProtoRetirementValue.self, $0, key) }),
                retirement.reason == .correction
            else { return }
            for range in retirement.ranges.compactMap({ DRECRange($0) }) {
                for run in try certificateValues(of: range, limit: .max) {
                    try note(.certificate(range.series, first: run.first), nil)
                }
            }
        case .certificate:
            try forget(key)
            try run("DELETE FROM serial WHERE key = ?", [Data(key.bytes)])
            guard let run = try value.map({ try decode(ProtoCertificateValue.self, $0, key) }),
                let range = DRECRange(series: key.series, eacs: key.word2...run.last)
            else { return }
            try noteNumbers(of: key, run)
            if try !parts(of: range, withdrawn: true).isEmpty { try note(key, nil) }
        default: try noteMeters(of: key.word0)
        }
    }

    private func forget(_ key: StateKey) throws {
        try run("DELETE FROM suspect WHERE key = ?1 OR other = ?1", [Data(key.bytes)])
    }

    private func note(_ key: StateKey, _ other: StateKey?) throws {
        try run(
            "INSERT OR IGNORE INTO suspect VALUES (?, ?)",
            [Data(key.bytes), Data(other?.bytes ?? [])])
    }

    /// The registry and block of a run, as rules 7 compare them; nil while it is only requested.
    func numberedBlock(of run: ProtoCertificateValue) throws -> String? {
        guard run.issued > 0, let programme = try programme(run.programme, at: .maximum) else {
            return nil
        }
        return RegistryName.normalized(programme.registry) + "/"
            + RegistryName.normalized(run.block)
    }

    private func noteNumbers(of key: StateKey, _ run: ProtoCertificateValue) throws {
        guard let block = try numberedBlock(of: run) else { return }
        // SQLite's integers are signed; flipping the top bit keeps the order of any number.
        let (first, last) = (
            Int64(bitPattern: run.number ^ 1 << 63),
            Int64(bitPattern: (run.number + (run.last - key.word2)) ^ 1 << 63)
        )
        let others = try Data.fetchAll(
            db.cachedStatement(
                sql: "SELECT key FROM serial WHERE block = ? AND last >= ? AND first <= ?"),
            arguments: [block, first, last])
        for other in others.compactMap({ StateKey(bytes: $0) }) where other != key {
            try note(max(key, other), min(key, other))
        }
        try self.run(
            "INSERT INTO serial (block, last, key, first) VALUES (?, ?, ?, ?)",
            [block, last, Data(key.bytes), first])
    }

    private func noteMeters(of device: UInt64) throws {
        try forget(StateKey(.device, device, 0))
        let statement = try db.cachedStatement(
            sql: "SELECT item FROM posting WHERE facet = ? AND value = ? AND item <> ?")
        for meter in Set(try meterTimes(of: device).compactMap { Digest(bytes: $0.meter) }) {
            let others = try Int64.fetchAll(
                statement,
                arguments: [
                    Facet.deviceMeter.rawValue, Int64(bitPattern: meter.word0),
                    Int64(bitPattern: device),
                ]
            ).map { unsigned($0) }
            for other in others where try !sharedMeterTimes(device, other).isEmpty {
                try note(
                    StateKey(.device, max(device, other), 0),
                    StateKey(.device, min(device, other), 0))
            }
        }
    }

    /// The times in which two devices both count with the same meter.
    func sharedMeterTimes(_ first: UInt64, _ second: UInt64) throws -> [Range<UInt64>] {
        let others = try meterTimes(of: second)
        return try meterTimes(of: first).flatMap { own in
            others.filter { $0.meter == own.meter }.map { $0.time.clamped(to: own.time) }
        }.filter { !$0.isEmpty }
    }

    private func meterTimes(of device: UInt64) throws -> [(meter: Data, time: Range<UInt64>)] {
        let all = try revisions(of: device).sorted { $0.key < $1.key }
        return zip(all, all.dropFirst().map(\.key) + [Timestamp.maximum.rawValue]).compactMap {
            let (start, value) = (max($0.key, $0.value.countsFrom), $0.value)
            guard value.status == .active, !value.details.meterHash.isEmpty, start < $1 else {
                return nil
            }
            return (value.details.meterHash, start..<$1)
        }
    }
}
