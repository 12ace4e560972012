import Primitives
import SwiftProtobuf
import Wire

/// S22 and S23: grades rest on approvals, and recalled D-RECs are owed or replaced.
extension Auditor {
    /// The simulated reviewer revokes its approval before further readings arrive.
    mutating func examineGrades(_ leaves: [Entry], _ node: Int) throws {
        let pools: [Decoded<ProtoProjectValue>] = try decoded(10, leaves)
        let series: [Decoded<ProtoSeriesValue>] = try decoded(13, leaves)
        var reviewed: UInt64 = 0
        var declared: [UInt64: UInt64] = [:]
        for (id, pool) in pools where pool.kind == .default {
            let issued: UInt64 = series.filter { $0.id[0] == id[0] }
                .reduce(0) { $0 + $1.value.issuedWattHours }
            if pool.grade == .unspecified {
                declared[pool.owner, default: 0] += issued
            } else {
                reviewed += issued
            }
        }
        if reviewed > business.approvedEnergy.values.reduce(0, +) {
            report("S22", "node \(node) has \(reviewed) Wh as reviewed, more than were approved")
        }
        if declared.values.contains(where: { $0 > Fraudster.allowanceWattHours }) {
            report("S22", "node \(node) issued more than an allowance without an approval")
        }
    }

    mutating func examineRecalls(_ leaves: [Entry], _ node: Int) throws {
        let lots: [Decoded<ProtoLotValue>] = try decoded(15, leaves)
        let recalls: [Decoded<ProtoRecallValue>] = try decoded(52, leaves)
        for (id, recall) in recalls {
            var owed: UInt64 = 0
            var replaced: UInt64 = 0
            for (key, lot) in lots where lot.recall == id[0] && lot.owner != recall.terms.producer {
                let count: UInt64 = lot.last + 1 - key[2]
                if lot.replacedBy > 0 { replaced += count } else { owed += count }
            }
            if owed != recall.owed || replaced != recall.replaced {
                report("S23", "node \(node) has other marks than recall \(id[0]) owes or replaced")
            }
            if owed > 0, [0, recall.opener].contains(recall.confirmer) {
                report("S23", "one reviewer marked D-RECs for recall \(id[0])")
            }
        }
    }
}
