import Foundation
package import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// The readings that are recorded and not issued.
extension ChainAccess {
    typealias OpenEvidence = (entry: LogIndex, value: ProtoEvidenceValue)

    /// Runs rules on top of the state, which stays as it is. It cannot check signatures.
    package func trial(at time: Timestamp) throws -> BlockExecution {
        let context: BlockContext = try .init(
            network: .zero, height: Height(0), time: time,
            parameters: parameters(at: time) ?? ProtoParameters(), logSize: maximumRow)
        return BlockExecution(context: context, over: self)
    }

    /// An owner's entries that are deferred, held or released, or have waiting rows.
    func openEvidence(of owner: AccountID) throws -> [OpenEvidence] {
        var found: [OpenEvidence] = []
        try forEachLeaf(of: .evidence) { key, data in
            let value: ProtoEvidenceValue = try decode(ProtoEvidenceValue.self, data, key)
            guard value.account == owner.rawValue, value.review != .freed,
                value.mintedAt == 0 || !value.waiting.isEmpty
            else { return }
            found.append((LogIndex(key.word0), value))
        }
        return found
    }

    func unissuedWindows(of evidence: OpenEvidence) throws -> [ReadWindow] {
        let waiting: RowMarks = .init(evidence.value.waiting)
        let isWhole: Bool = evidence.value.mintedAt == 0
        return try windows(of: evidence.entry) { isWhole || waiting.contains($0) }
    }

    /// Empty for an entry from before the node's snapshot.
    func windows(of entry: LogIndex, inRows isWanted: (Int) -> Bool) throws -> [ReadWindow] {
        guard let all = try reads(by: entry, from: 0, limit: .max) else { return [] }
        return all.filter { isWanted(Int($0.row)) && $0.window.energy > .zero }.map(\.window)
    }

    package func firstWaitingDays(
        of owner: AccountID, among devices: DeviceRanges, at time: Timestamp
    ) throws -> [DeviceID: Timestamp] {
        var earliest: [DeviceID: ReadWindow] = [:]
        for evidence in try openEvidence(of: owner) {
            for window in try unissuedWindows(of: evidence)
            where devices.contains(window.device)
                && window.start <= earliest[window.device, default: window].start
            {
                earliest[window.device] = window
            }
        }
        let hasLocalDays: Bool = try trial(at: time).rules.usesLocalFirstDays
        return try earliest.compactMapValues { window in
            guard let device = try device(window.device, at: window.start)?.value else {
                return nil
            }
            let day: UInt64 = Timestamp.secondsPerDay
            let midnight: UInt64 = max(day, window.start.rawValue / day * day)
            return [midnight + day, midnight, midnight - day].map { Timestamp($0) }.first {
                device.details.isOnOrAfter(
                    $0, window.start..<window.end, registered: Timestamp(device.registered))
                    && ($0 <= window.start || hasLocalDays)
            }
        }
    }

    /// The Wh that a reviewer would issue after these approvals.
    ///
    /// - Throws: the refusal that one of them would get.
    package func wattHours(
        issuedBy approvals: [ProtoReviewDocument], of owner: AccountID, reviewer: AccountID,
        at time: Timestamp
    ) throws -> UInt64 {
        var trial: BlockExecution = try trial(at: time)
        for approval in approvals { try trial.dryRun(approval: approval, by: reviewer) }
        guard try account(owner)?.status == .active else { return 0 }
        let devices: DeviceRanges = .init(
            approvals.flatMap { DeviceRanges(kept: $0.devices).devices })
        var issued: UInt64 = 0
        for evidence in try openEvidence(of: owner) where evidence.value.isOpenToOthers {
            let windows: [ReadWindow] = try unissuedWindows(of: evidence)
            guard windows.contains(where: { devices.contains($0.device) }) else { continue }
            for window in try trial.dryRun(issuing: windows, of: owner) {
                issued += window.energy.rawValue
            }
        }
        return issued
    }
}
