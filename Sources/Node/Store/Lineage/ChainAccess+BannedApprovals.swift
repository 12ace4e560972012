import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// D-RECs that were issued under a banned reviewer's approval are in doubt, until another reviewer
/// approves their days. The state has only the latest approval, so this reads the log.
extension ChainAccess {
    /// Their subject among the suspended runs.
    static let bannedReviewers: Int64 = 0

    /// A device's energy that was issued after an entry, from readings before a time.
    private struct Doubt: Hashable {
        let entry: UInt64
        var before: UInt64 = Timestamp.maximum.rawValue
    }

    func changesBannedApprovals(_ block: FinalBlock) throws -> Bool {
        for case (let key, let bytes?) in block.changes where key.kind == .attestor {
            if try decode(ProtoAttestorValue.self, bytes, key).bannedAt > 0 { return true }
        }
        var owners: Set<UInt64> = []
        for transaction in block.transactions {
            for case .documentReviewed(let review)? in transaction.receipt.events.lazy.map(\.event)
            { owners.insert(review.account) }
        }
        guard !owners.isEmpty else { return false }
        let pools: [UInt64] = try UInt64.fetchAll(
            db, sql: "SELECT DISTINCT project FROM suspended_run WHERE subject = ?",
            arguments: [Self.bannedReviewers])
        return try pools.compactMap {
            try message(ProtoProjectValue.self, for: .project(PoolID($0)))
        }
        .contains { $0.kind == .reservation || owners.contains($0.owner) }
    }

    func indexBannedApprovals() throws {
        var runs: [DRECRange] = []
        for (doubt, devices) in try doubtsOfBans() {
            for place in try places(of: devices) {
                let pool: ProtoProjectValue? = try message(
                    ProtoProjectValue.self, for: .project(place.series.project))
                guard [.reviewed, .signed].contains(pool?.grade) else { continue }
                runs += try drecs(
                    in: place,
                    where:
                        "device IN (SELECT value FROM json_each(?5)) AND entry > ?6 AND start < ?7",
                    ["\(devices.map(\.rawValue))", doubt.entry, doubt.before])
            }
        }
        try setRuns(runs.merged, of: Self.bannedReviewers)
    }

    private func doubtsOfBans() throws -> [Doubt: [DeviceID]] {
        let banned: Set<UInt64> = try StandingReader(self, at: .maximum).bannedAttestors()
        guard !banned.isEmpty else { return [:] }
        let query: ListQuery<TransactionRecord> = .init([
            .action: .number(ActionName.reviewDocument.rawValue)
        ])
        var doubts: [DeviceID: [Doubt]] = [:]
        for entry in try list(query, limit: .max - 1, at: .maximum, steps: ListSteps(.max)).items
            .reversed()
        {
            let review: ProtoReviewDocument = entry.body.reviewDocument
            for device in DeviceRanges(kept: review.devices).devices where !review.revoke {
                if banned.contains(entry.body.account) {
                    doubts[device, default: []].append(Doubt(entry: entry.index.rawValue))
                } else if let earlier = doubts[device] {
                    let start: UInt64 = try start(of: review, for: device)
                    doubts[device] = earlier.map {
                        Doubt(entry: $0.entry, before: min($0.before, start))
                    }
                }
            }
        }
        var devices: [Doubt: [DeviceID]] = [:]
        for (device, all) in doubts {
            for doubt in all { devices[doubt, default: []].append(device) }
        }
        return devices
    }

    /// The earliest time at which the first day of an approval can begin anywhere.
    private func start(of review: ProtoReviewDocument, for device: DeviceID) throws -> UInt64 {
        var day: UInt64 = review.firstDay
        if day == 0, let value = try lastRevision(of: device)?.value {
            day = CivilDay(Timestamp(value.registered)).start.rawValue
        }
        return day - min(day, 14 * 3_600)
    }
}
