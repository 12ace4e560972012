import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// A leaf that may be part of a double claim, and the other leaf if there is one.
struct Suspect: Hashable {
    let key: StateKey
    let other: StateKey?

    /// The bytes of both keys, which have the same length.
    var id: Data { Data(key.bytes + (other ?? key).bytes) }

    fileprivate var columns: StatementArguments { [Data(key.bytes), Data((other ?? key).bytes)] }
}

extension Suspect {
    init?(id: Data) {
        guard let key = StateKey(bytes: Data(id.prefix(id.count / 2))),
            let other = StateKey(bytes: Data(id.suffix(id.count / 2)))
        else { return nil }
        self.init(key: key, other: other == key ? nil : other)
    }
}

/// The places where rules before 7 may have allowed a double claim.
///
/// A suspect is noted when its leaf is written, and examined again only when a block changes
/// something in its ``Footprint``. Most networks have none.
extension ChainAccess {
    /// Call it after the block's state is written.
    func indexDoubles(of block: FinalBlock) throws {
        var due: Set<Suspect> = []
        var withdrawn: [DRECRange] = []
        let firstNew: UInt64 = block.firstNewDevice
        for (key, value) in block.changes {
            switch key.kind {
            case .certificate: try noteCertificate(key, value, &due)
            case .device:
                // A new device without a meter shares none, and was never a suspect.
                if key.word0 >= firstNew, let value,
                    try decode(ProtoDeviceValue.self, value, key).details.meterHash.isEmpty
                {
                    continue
                }
                try noteMeters(of: key.word0, &due)
            case .programme:
                for run in try runsOfAnotherRegistry(than: key.word0) {
                    try noteCertificate(run, try self.value(for: run), &due)
                }
            case .retirement:
                guard let value else { continue }
                let retirement = try decode(ProtoRetirementValue.self, value, key)
                guard retirement.reason == .correction else { continue }
                withdrawn += retirement.ranges.compactMap { DRECRange($0) }
            default: continue
            }
        }
        for range in withdrawn {
            for run in try certificateValues(of: range, limit: .max) {
                try note(.certificate(range.series, first: run.first), nil, &due)
            }
        }
        if try hasFootprints() {
            var changed = Footprint(of: block)
            for range in withdrawn { changed.add(range) }
            due.formUnion(try suspects(meeting: changed))
        }
        for suspect in due { try examine(suspect) }
    }

    /// Suspects depend on the present state alone, so that a replay and a migration agree.
    package func indexAllDoubles() throws {
        var due: Set<Suspect> = []
        try forEachLeaf(of: .certificate) { try noteCertificate($0, $1, &due) }
        try forEachLeaf(of: .device) { key, _ in try noteMeters(of: key.word0, &due) }
        for suspect in due { try examine(suspect) }
    }

    private func noteCertificate(_ key: StateKey, _ value: Data?, _ due: inout Set<Suspect>) throws
    {
        try forget(key, &due)
        let run = try value.map { try decode(ProtoCertificateValue.self, $0, key) }
        for other in try indexNumbers(of: key, run) {
            try note(max(key, other), min(key, other), &due)
        }
        guard let run, let range = DRECRange(series: key.series, eacs: key.word2...run.last)
        else { return }
        if try !parts(of: range, withdrawn: true).isEmpty { try note(key, nil, &due) }
    }

    private func forget(_ key: StateKey, _ due: inout Set<Suspect>) throws {
        let statement = try db.cachedStatement(
            sql: "SELECT key, other FROM suspect WHERE key = ?1 OR other = ?1")
        for row in try Row.fetchAll(statement, arguments: [Data(key.bytes)]) {
            let id = (row[0] as Data) + (row[1] as Data)
            guard let suspect = Suspect(id: id) else { throw StoreError.damaged("a suspect") }
            due.remove(suspect)
            try forgetFindings(of: suspect)
            try run("DELETE FROM suspect WHERE key = ? AND other = ?", suspect.columns)
        }
    }

    private func note(_ key: StateKey, _ other: StateKey?, _ due: inout Set<Suspect>) throws {
        let suspect = Suspect(key: key, other: other)
        try run("INSERT OR IGNORE INTO suspect VALUES (?, ?)", suspect.columns)
        due.insert(suspect)
    }

    private func noteMeters(of device: UInt64, _ due: inout Set<Suspect>) throws {
        try forget(StateKey(.device, device, 0), &due)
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
                    StateKey(.device, min(device, other), 0), &due)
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
