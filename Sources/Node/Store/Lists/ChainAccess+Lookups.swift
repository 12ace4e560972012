import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

extension Posting {
    static func lookups(of revision: ProtoDeviceValue, _ device: UInt64) -> [Posting] {
        [
            Digest(bytes: revision.details.meterHash).map {
                Posting(.deviceMeter, $0.word0, device)
            },
            PlantLikeness(revision.details).map { Posting(.deviceLikeness, $0.hash.word0, device) },
        ].compactMap(\.self)
    }

    static func lookups(of value: ProtoProjectValue, _ project: UInt64) -> [Posting] {
        guard !value.facility.isEmpty else { return [] }
        let hash = PoolRecord.hash(ofFacility: value.facility)
        return [Posting(.projectFacility, hash.word0, project)]
    }
}

/// Indexes by which clients find a second claim to a meter, a plant or a facility.
extension ChainAccess {
    func indexAllLookups() throws {
        try forEachLeaf(of: .device) { key, value in
            let revision = try decode(ProtoDeviceValue.self, value, key)
            for posting in Posting.lookups(of: revision, key.word0) {
                try run(.addPosting, posting)
            }
        }
        try forEachLeaf(of: .project) { key, value in
            let project = try decode(ProtoProjectValue.self, value, key)
            for posting in Posting.lookups(of: project, key.word0) { try run(.addPosting, posting) }
        }
    }

    /// When another device released the meter that this one was registered with, in seconds. It is
    /// 0 if there was none, or if the ledger itself refuses earlier readings.
    func meterClaimedUntil(
        _ id: DeviceID, _ revision: ProtoDeviceValue, effective: UInt64
    ) throws -> UInt64 {
        let begin = revision.details.commissioned
        let first = effective == begin ? revision : try device(id, at: Timestamp(begin))?.value
        guard let first, let meter = Digest(bytes: first.details.meterHash) else { return 0 }
        let others = try db.cachedStatement(
            sql: "SELECT item FROM posting WHERE facet = ? AND value = ? AND item < ?")
        others.setUncheckedArguments([
            Facet.deviceMeter.rawValue, Int64(bitPattern: meter.word0), id.sql,
        ])
        var latest: UInt64 = 0
        for other in try Int64.fetchAll(others) {
            let uses = try revisions(of: unsigned(other)).filter { $0.value.entry < first.entry }
                .map { effective, value in
                    MeterUse(
                        effective: effective,
                        isInUse: value.status == .active
                            && value.details.meterHash == first.details.meterHash)
                }
            latest = max(latest, MeterUse.release(in: uses))
        }
        return latest > first.countsFrom ? latest : 0
    }
}
