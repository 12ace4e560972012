import Client
import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Wire

/// Notices about approvals, whose recipients follow from the state and not from an event.
struct ApprovalNews {
    private static let megawatt: UInt64 = 1_000_000

    let client: NodeClient
    let node: HostNode

    func notices(of entries: [TransactionRecord]) async throws -> [Notice] {
        let changed: [DeviceID: V1.Device] = try await client.devices(
            entries.compactMap(Self.changedDevice))
        var notices: [Notice] = []
        for entry in entries {
            var stopped: [AccountID: UInt64] = try await stoppedApprovals(by: entry)
            if let id = Self.changedDevice(entry), let device = changed[id],
                let reviewer = device.formerReviewer, device.approvalEndedByEntry == entry.index
            {
                stopped = [device.owner: 1, reviewer: 1]
            }
            // A confirmation is news only if the opening has paused nothing, or no longer does.
            let cause: UInt64 = try await continuedPause(by: entry) ?? entry.index.rawValue
            notices += stopped.map { account, count in
                Notice(
                    kind: .approvalStopped, account: account,
                    source: "E\(cause).approvals",
                    time: Timestamp(entry.receipt.time), amount: count, entry: entry.index)
            }
            notices += try await megawatts(after: entry)
        }
        return try await notices + declaredEnergy(in: entries)
    }

    /// The recall that an entry confirms within its first seven days.
    private func continuedPause(by entry: TransactionRecord) async throws -> UInt64? {
        guard entry.body.recall.step == .confirm,
            let recall = try await client.find(.recall(LogIndex(entry.body.recall.recall))),
            entry.receipt.time < recall.opened.rawValue + 7 * Timestamp.secondsPerDay
        else { return nil }
        return recall.entry.rawValue
    }

    /// Sources and inboxes have no answer that a person reads, so every way in gets this notice.
    private func declaredEnergy(in entries: [TransactionRecord]) async throws -> [Notice] {
        let issues: [(entry: TransactionRecord, issue: ProtoSeriesIssue)] = entries.flatMap {
            entry in entry.receipt.events.flatMap(\.energyPlaced.issues).map { (entry, $0) }
        }
        guard !issues.isEmpty, try await client.requiresApprovals() else { return [] }
        let pools: [PoolID: V1.Project] = try await client.projects(
            issues.map { PoolID($1.project) })
        return issues.filter { pools[PoolID($1.project)]?.grade == .declared }.map { entry, issue in
            Notice(
                kind: .issuedAsDeclared, account: AccountID(entry.body.account),
                source: "E\(entry.index.rawValue).\(issue.project)-\(issue.vintage)",
                time: Timestamp(entry.receipt.time), amount: issue.length, entry: entry.index)
        }
    }

    private static func changedDevice(_ entry: TransactionRecord) -> DeviceID? {
        switch entry.body.action {
        case .updateDevice(let action): DeviceID(action.device)
        case .handOverMeter(let action): DeviceID(action.device)
        default: nil
        }
    }

    /// The numbers of devices: by reviewer for a recall, and by owner for a reviewer's sanction.
    private func stoppedApprovals(by entry: TransactionRecord) async throws -> [AccountID: UInt64] {
        var accounts: [AccountID] = []
        for event in entry.receipt.events {
            switch event.event {
            case .recallChanged(let change) where [.open, .confirm].contains(change.step):
                let recall: V1.Recall = try await client.get(.recall(LogIndex(change.recall)))
                let devices: DeviceRanges = .init(kept: recall.devices)
                accounts += try await client.devices(devices.devices).values.filter {
                    $0.pausedByRecall == recall.entry
                }.compactMap(\.review?.reviewer)
            case .accountStatusChanged(let change) where change.status == .suspended:
                accounts += try await owners(approvedBy: AccountID(change.account))
            case .routeChanged:
                for attestor in try await client.all(.attestors)
                where attestor.bannedByEntry == entry.index {
                    accounts += try await owners(approvedBy: attestor.account)
                }
            default: break
            }
        }
        return accounts.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }

    /// One for each device that no other reviewer has approved since.
    private func owners(approvedBy reviewer: AccountID) async throws -> [AccountID] {
        var devices: Set<DeviceID> = []
        for entry in try await client.all(.transactions(account: reviewer, action: .reviewDocument))
        {
            guard entry.account == reviewer, case .reviewDocument(let review) = entry.action else {
                continue
            }
            devices.formUnion(DeviceRanges(kept: review.devices).devices)
        }
        return try await client.devices(devices.sorted()).values.filter { $0.coverage == nil }.map(
            \.owner)
    }

    /// A notice with a known source is not stored again, so each megawatt is news once.
    private func megawatts(after entry: TransactionRecord) async throws -> [Notice] {
        let reviewer: AccountID = .init(entry.body.account)
        guard !entry.body.reviewDocument.devices.isEmpty,
            let watts = try await client.find(.account(reviewer))?.approvedWatts,
            watts >= Self.megawatt
        else { return [] }
        let time: Timestamp = .init(entry.receipt.time)
        let count: UInt64 = watts / Self.megawatt
        return try await node.ledger.members().subtracting([reviewer]).map {
            Notice(
                kind: .megawattApproved, account: $0,
                source: "\(reviewer).\(CivilDay(time).year).\(count)MW", time: time, amount: count,
                party: reviewer, entry: entry.index)
        }
    }
}
