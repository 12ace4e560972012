import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Gives each Wh of one owner that is not issued its one reason.
///
/// The state has each device's waiting energy, so readings are loaded only if they are held or
/// deferred, or if they wait although their device is approved.
struct ProgressReader {
    private let access: ChainAccess
    private let owner: AccountID
    private let restrictions: Restrictions
    private let suspended: Set<UInt64>
    private var trial: BlockExecution
    private var activeReviewers: [UInt64: Bool] = [:]
    private var devices: [DeviceProgress] = []
    private var indices: [DeviceID: Int] = [:]
    /// The devices whose waiting energy an approval may cover.
    private var covered: Set<DeviceID> = []
    /// The devices that need no approval unless energy waits.
    private var exempt: [Int] = []

    init(of owner: AccountID, _ access: ChainAccess, at time: Timestamp) throws {
        self.access = access
        self.owner = owner
        restrictions = try Restrictions(of: owner, in: access, at: time)
        suspended = try Set(access.suspendedDevices())
        trial = try access.trial(at: time)
    }

    mutating func read(among wanted: DeviceRanges?) throws -> [DeviceProgress] {
        let rows: RowCursor = try Row.fetchCursor(
            access.db,
            sql: """
                SELECT device, watts, ifnull(wh, 0), closed, effective != commissioned
                FROM account_device CROSS JOIN device_summary USING (device)
                LEFT JOIN device_total USING (device)
                WHERE account = ? AND device BETWEEN ? AND ? ORDER BY device
                """,
            arguments: [
                owner.sql, Int64(clamping: wanted?.messages.first?.first ?? 0),
                Int64(clamping: wanted?.messages.last?.last ?? .max),
            ])
        while let row = try rows.next() {
            let id: DeviceID = .init(unsigned(row[0]))
            guard wanted?.contains(id) != false else { continue }
            try add(
                DeviceProgress(
                    id, owner: owner, watts: unsigned(row[1]), recorded: unsigned(row[2])),
                isClosed: row[3], isRevised: row[4])
        }
        guard !devices.isEmpty else { return [] }
        for evidence in try access.openEvidence(of: owner) { try add(evidence) }
        try addUnattested()
        for index in exempt
        where devices[index].blocked + devices[index].held == 0
            && devices[index].obstacle?.needsPapers == true
        {
            devices[index].obstacle = nil
        }
        for index in devices.indices
        where devices[index].blocked > 0 && devices[index].obstacle == nil {
            devices[index].obstacle = .notCovered
            let review: ProtoReviewValue? = try access.message(
                ProtoReviewValue.self, for: .review(.device(devices[index].id)))
            devices[index].papersFrom = max(devices[index].papersFrom, review?.entry ?? 0)
        }
        return devices
    }

    private mutating func add(_ new: DeviceProgress, isClosed: Bool, isRevised: Bool) throws {
        var device: DeviceProgress = new
        let baseline: ProtoBaselineValue = try access.baseline(of: device.id)
        device.blocked = baseline.waitingWattHours
        device.papersFrom = baseline.formerSince
        if !baseline.hasApproval {
            device.obstacle = baseline.formerReviewer > 0 ? .approvalEnded : .noPapers
        } else if try !isActive(baseline.approval.reviewer) {
            device.obstacle = .reviewerInactive
        } else if device.watts > baseline.approval.watts {
            device.obstacle = .approvalEnded
        }
        device.isApproved = device.obstacle == nil
        if isRevised, !device.isApproved, let revision = try access.lastRevision(of: device.id) {
            device.papersFrom = max(device.papersFrom, revision.value.entry)
        }
        if suspended.contains(device.id.rawValue) {
            device.obstacle = .suspended
        } else if let recall = restrictions.pause(of: device.id, baseline) {
            device.obstacle = .paused
            device.subject = recall.entry
            device.papersFrom =
                recall.isConfirmed ? max(device.papersFrom, recall.entry.rawValue) : .max
        } else if device.blocked > 0, baseline.hasApproval || baseline.hasEarlierApproval {
            covered.insert(device.id)
        }
        if try isClosed || isAttested(device, baseline) { exempt.append(devices.count) }
        indices[device.id] = devices.count
        devices.append(device)
    }

    private func isAttested(_ device: DeviceProgress, _ baseline: ProtoBaselineValue) throws -> Bool
    {
        try !device.isApproved && baseline.assignedUntil > 0 && trial.isAttested(device.id)
    }

    private mutating func isActive(_ reviewer: UInt64) throws -> Bool {
        if activeReviewers[reviewer] == nil {
            activeReviewers[reviewer] =
                try access.standing(ofReviewer: AccountID(reviewer)) == .active
        }
        return activeReviewers[reviewer] == true
    }

    private mutating func add(_ evidence: ChainAccess.OpenEvidence) throws {
        let isCounted: Bool = evidence.value.mintedAt > 0
        guard !isCounted || !covered.isEmpty else { return }
        var windows: [ReadWindow] = try access.unissuedWindows(of: evidence)
        guard evidence.value.review != .held else { return add(windows, to: \.held) }
        if isCounted {
            windows.removeAll { !covered.contains($0.device) }
        } else {
            add(windows, to: \.blocked)
        }
        for window in try trial.dryRun(issuing: windows, of: owner) {
            guard let index = indices[window.device] else { continue }
            let energy: UInt64 = min(window.energy.rawValue, devices[index].blocked)
            devices[index].blocked -= energy
            devices[index].ready += energy
        }
    }

    private mutating func addUnattested() throws {
        for number in try access.items(in: [
            access.run(.verificationOwner, owner.rawValue, descending: true)
        ]) {
            let entry: LogIndex = .init(number)
            guard
                let value = try access.message(
                    ProtoVerificationValue.self, for: .verification(entry)),
                AttestedSubmission(entry: entry, value: value).status == .open
            else { continue }
            let corrected: RowMarks = .init(value.correctedRows)
            let isAttested: Bool = try trial.missingQuorum(of: value, toIssue: true) == nil
            add(
                try access.windows(of: entry) { !corrected.contains($0) },
                to: isAttested ? \.ready : \.unattested)
        }
    }

    private mutating func add(
        _ windows: [ReadWindow], to sum: WritableKeyPath<DeviceProgress, UInt64>
    ) {
        for window in windows {
            if let index = indices[window.device] {
                devices[index][keyPath: sum] += window.energy.rawValue
            }
        }
    }
}
