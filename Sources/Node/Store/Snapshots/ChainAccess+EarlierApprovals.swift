import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// A snapshot has only each device's latest approval. But every approval needs papers that its
/// reviewer can read, and the state keeps their readers. So it shows whom a reviewer may have
/// approved.
extension ChainAccess {
    /// The devices that some reviewers may have approved before this node's snapshot, each with the
    /// time from which another reviewer's approval covers it.
    func devicesPossiblyApproved(by reviewers: Set<UInt64>) throws -> [DeviceID: UInt64] {
        guard !reviewers.isEmpty, let end = try base()?.header.logSize else { return [:] }
        var firstPapers: [UInt64: UInt64] = [:]
        for leaf in try leaves(
            from: StateKey(.document), upTo: StateKey(.document, end - 1), limit: .max)
        {
            let papers: ProtoDocumentValue = try decode(
                ProtoDocumentValue.self, leaf.value, leaf.key)
            guard papers.kind == .evidence, !reviewers.isDisjoint(with: papers.readers),
                firstPapers[papers.author] == nil
            else { continue }
            firstPapers[papers.author] = leaf.key.word0
        }
        var found: [DeviceID: UInt64] = [:]
        for (owner, papers) in firstPapers {
            for device in try UInt64.fetchAll(
                db, sql: "SELECT device FROM account_device WHERE account = ?",
                arguments: [AccountID(owner).sql]
            ).map({ DeviceID($0) }) {
                let cover: UInt64 = try startOfApproval(of: device, notBy: reviewers, since: papers)
                if try startOfReadings(of: device) < cover { found[device] = cover }
            }
        }
        return found
    }

    /// The D-RECs from before the snapshot that needed an approval, and may be from some devices.
    func earlierApprovedDRECs(possiblyOf devices: some Sequence<DeviceID>) throws -> [DRECRange] {
        var countries: [UInt64: Set<String>] = [:]
        var reserved: Set<String> = []
        for device in devices {
            guard let value = try lastRevision(of: device)?.value else { continue }
            countries[value.owner, default: []].insert(value.details.country)
            if try baseline(of: device).assignedUntil > 0 { reserved.insert(value.details.country) }
        }
        guard !countries.isEmpty else { return [] }
        var found: [DRECRange] = []
        try forEachLeaf(of: .series) { key, bytes in
            let issued: UInt64 = try decode(ProtoSeriesValue.self, bytes, key).issuedWattHours
            guard let range = DRECRange(series: key.series, touching: 0..<issued),
                let pool = try message(ProtoProjectValue.self, for: .project(key.series.project)),
                [.reviewed, .signed].contains(pool.grade)
            else { return }
            let sources: Set<String> =
                pool.kind == .reservation ? reserved : countries[pool.owner, default: []]
            if sources.contains(pool.country) { found += try earlierDRECs(in: range) }
        }
        return found
    }

    /// - Parameter papers: the first entry after which those reviewers could approve.
    /// - Returns: 0 if the device's approval is older than that, and the end of time without one.
    private func startOfApproval(
        of device: DeviceID, notBy reviewers: Set<UInt64>, since papers: UInt64
    ) throws -> UInt64 {
        guard let review = try message(ProtoReviewValue.self, for: .review(.device(device))),
            !reviewers.contains(review.reviewer)
        else { return Timestamp.maximum.rawValue }
        guard review.entry > papers else { return 0 }
        let baseline: ProtoBaselineValue = try baseline(of: device)
        guard baseline.hasApproval || baseline.hasEarlierApproval else {
            return Timestamp.maximum.rawValue
        }
        let approval: ProtoDeviceApproval =
            baseline.hasApproval ? baseline.approval : baseline.earlierApproval
        return try start(of: (review.entry, approval.firstDay), for: device)
    }

    /// The end of time if it has none.
    private func startOfReadings(of device: DeviceID) throws -> UInt64 {
        for leaf in try leaves(
            from: StateKey(.deviceMonth, device.rawValue),
            upTo: StateKey(.deviceMonth, device.rawValue, .max), limit: .max)
        {
            let month: ProtoDeviceMonthValue = try decode(
                ProtoDeviceMonthValue.self, leaf.value, leaf.key)
            guard let gap = month.covered.first else { continue }
            return CivilMonth(ordinal: UInt32(clamping: leaf.key.word1)).start.rawValue
                + UInt64(gap)
        }
        return Timestamp.maximum.rawValue
    }
}
