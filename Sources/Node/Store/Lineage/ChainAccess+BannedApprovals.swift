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
        let before: UInt64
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
        let banned: Set<UInt64> = try StandingReader(self, at: .maximum).bannedAttestors()
        var doubts: [Doubt: [DeviceID]] = try doubtsOfBans(banned)
        let unknown: [DeviceID: UInt64] = try devicesPossiblyApproved(by: banned)
        for (device, end) in unknown {
            doubts[Doubt(entry: 0, before: end), default: []].append(device)
        }
        var runs: [DRECRange] = try earlierApprovedDRECs(possiblyOf: unknown.keys)
        for (doubt, devices) in doubts {
            for place in try places(of: devices.sorted()) {
                let pool: ProtoProjectValue? = try message(
                    ProtoProjectValue.self, for: .project(place.series.project))
                guard [.reviewed, .signed].contains(pool?.grade) else { continue }
                runs += try drecs(
                    in: place, from: devices.map(\.rawValue)
                ) {
                    $0.entry.rawValue > doubt.entry && $0.start.rawValue < doubt.before
                }
            }
        }
        try setRuns(runs.merged, of: Self.bannedReviewers)
    }

    private func doubtsOfBans(_ banned: Set<UInt64>) throws -> [Doubt: [DeviceID]] {
        guard !banned.isEmpty else { return [:] }
        let query: ListQuery<TransactionRecord> = .init([
            .action: .number(ActionName.reviewDocument.rawValue)
        ])
        // The newest come first, so each approval meets what has happened to its devices since.
        var revoked: Set<SIMD2<UInt64>> = []
        var later: [DeviceID: [(entry: UInt64, firstDay: UInt64)]] = [:]
        var devices: [Doubt: [DeviceID]] = [:]
        for entry in try list(query, limit: .max - 1, at: .maximum, steps: ListSteps(.max)).items {
            let review: ProtoReviewDocument = entry.body.reviewDocument
            for device in DeviceRanges(kept: review.devices).devices {
                if review.revoke {
                    // A member's proposal revokes nothing by itself.
                    if entry.receipt.proposal == nil {
                        revoked.insert([device.rawValue, review.document])
                    }
                } else if banned.contains(entry.body.account) {
                    let starts: [UInt64] = try later[device, default: []].map {
                        try start(of: $0, for: device)
                    }
                    devices[
                        Doubt(
                            entry: entry.index.rawValue,
                            before: starts.reduce(Timestamp.maximum.rawValue, min)), default: []
                    ].append(device)
                } else if !revoked.contains([device.rawValue, review.document]) {
                    later[device, default: []].append((entry.index.rawValue, review.firstDay))
                }
            }
        }
        return devices
    }

    /// The time from which an approval covers a device: its first day, or the end of a larger
    /// capacity.
    func start(of approval: (entry: UInt64, firstDay: UInt64), for device: DeviceID) throws
        -> UInt64
    {
        let revisions: [(effective: UInt64, value: ProtoDeviceValue)] = try leaves(
            from: .device(device, effective: 0), upTo: .device(device, effective: .max), limit: .max
        )
        .map { ($0.key.word1, try decode(ProtoDeviceValue.self, $0.value, $0.key)) }
        guard
            let seen = revisions.last(where: { $0.value.entry < approval.entry }) ?? revisions.first
        else { return approval.firstDay }
        let day: UInt64 =
            approval.firstDay > 0
            ? approval.firstDay : CivilDay(Timestamp(seen.value.registered)).start.rawValue
        // The day begins by UTC, or by local clocks, which are up to three hours ahead of the sun.
        let midnight: UInt64 = seen.value.details.solarStart(of: day)
        var start: UInt64 = min(day, midnight - min(midnight, 3 * 3_600))
        for (earlier, next) in zip(revisions, revisions.dropFirst())
        where next.effective <= seen.effective
            && earlier.value.details.capacityWatts > seen.value.details.capacityWatts
        {
            start = max(start, next.effective)
        }
        return start
    }
}
