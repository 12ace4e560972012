import Foundation
import Merkle
package import Primitives
package import Wire

/// One refused row of a dry run.
package struct RowRefusal: Equatable, Sendable {
    package let row: Int
    package let refusal: Refusal

    package init(row: Int, refusal: Refusal) {
        self.row = row
        self.refusal = refusal
    }
}

/// The result of a dry run of readings.
package struct ReadsDryRun: Sendable {
    package let refusals: [RowRefusal]
    /// The energy of other readings that would be withdrawn with the replaced ones (L30).
    package let lostWattHours: UInt64

    package init(refusals: [RowRefusal], lostWattHours: UInt64 = 0) {
        self.refusals = refusals
        self.lostWattHours = lostWattHours
    }
}

extension BlockExecution {
    /// The energy that the withdrawals so far have cost other readings.
    package var lostWattHours: UInt64 { events.reduce(0) { $0 + $1.readsWithdrawn.lostWattHours } }

    mutating func submitReads(_ action: ProtoSubmitReads, of id: AccountID) throws {
        let account = try authorise(.metering, for: id)
        guard account.kind.mayOwnDevices else { throw Refusal(.accountKindNotPermitted, "account") }
        guard let transaction else { return }
        let spends: Bool = try spendsAllowance(isRequested: action.usesAllowance)
        // From these rules on the mint has the windows, however the rows told them.
        let keepsWindows = rules.bindsDeferredWindows
        var intake = ReadIntake(
            owner: id, network: context.network,
            explicitWindowsOnly: action.deferMint && !keepsWindows, isDeferred: action.deferMint)
        intake.reserveCapacity(transaction.reads.count)
        if !action.replaces.isEmpty || !action.counters.isEmpty {
            intake.replace(try withdraw(replacedBy: action, of: id))
        }
        for (index, row) in transaction.reads.enumerated() {
            do {
                try accept(row, into: &intake)
            } catch let refusal as Refusal {
                throw refusal.within("reads[\(index)]")
            }
        }
        if intake.isHeld { intake.leaveToReview() }
        windows = intake.windows
        let grades: RowGrades? =
            action.deferMint
            ? nil
            : try grade(windows, waited: nil, .onArrival, spendsAllowance: spends, intake: &intake)
        write(intake)
        var accepted = ProtoReadsAccepted()
        accepted.readsRoot = transaction.body.readsRoot
        accepted.count = transaction.body.readsCount
        accepted.wattHours = try totalEnergy(of: windows)
        accepted.deferred = action.deferMint
        var evidence: ProtoEvidenceValue?
        if grades?.waiting.isEmpty != true {
            let kept = keepEvidence(of: transaction, intake, grades, keepsWindows: keepsWindows)
            if kept.shared, kept.readsRoot != accepted.readsRoot {
                accepted.windowsRoot = kept.readsRoot
            }
            evidence = kept
        }
        record(.readsAccepted(accepted))
        if let evidence, intake.isHeld { recordReview(nextIndex, evidence) }
        guard let grades else { return }
        try place(
            windows, grades, owner: id, evidence: nil, submitted: context.time, intake: intake)
    }

    /// Notes a submission that a later entry will place, whole or in part.
    ///
    /// - Parameter grades: nil if its mint is deferred.
    private mutating func keepEvidence(
        of transaction: Transaction, _ intake: ReadIntake, _ grades: RowGrades?, keepsWindows: Bool
    ) -> ProtoEvidenceValue {
        var evidence = ProtoEvidenceValue()
        evidence.readsRoot = transaction.body.readsRoot
        evidence.count = transaction.body.readsCount
        evidence.account = intake.owner.rawValue
        evidence.shared = rules.letsOthersMint
        if keepsWindows {
            evidence.readsRoot = root(of: windows, in: transaction)
            evidence.time = context.time.rawValue
        }
        if intake.isHeld { evidence.review = .held }
        if let grades {
            evidence.mintedAt = indexAfter
            evidence.waiting = grades.waiting.data
            evidence.waitingWattHours = grades.waitingWattHours
        }
        set(evidence, for: .evidence(nextIndex))
        return evidence
    }

    func totalEnergy(of windows: [ReadWindow]) throws -> UInt64 {
        try windows.reduce(0) { try checkedSum($0, $1.energy.rawValue, "reads") }
    }

    /// Which rows of a submission the rules would refuse if the refused ones were left out (L9).
    ///
    /// Nothing changes. Who asks is not known, so only the account is checked, no signer.
    ///
    /// - Parameters:
    ///   - replaced: rows that are withdrawn first, in this execution's own state (L33).
    ///   - takesEvidence: whether rows of attested devices are checked as evidence, not refused.
    /// - Throws: a refusal of the whole submission; whatever the state's reader throws.
    package mutating func dryRun(
        reads: [ReadRow], of id: AccountID, replacing replaced: [ProtoReplacedReads] = [],
        takesEvidence: Bool = false
    ) throws -> [RowRefusal] {
        let account = try requireActiveAccount(id, "account")
        guard account.kind.mayOwnDevices else { throw Refusal(.accountKindNotPermitted, "account") }
        var intake = ReadIntake(owner: id, network: context.network)
        if rules.replacesReadings, !replaced.isEmpty {
            var action = ProtoSubmitReads()
            action.replaces = replaced
            intake.replace(try withdraw(replacedBy: action, of: id))
        } else {
            try withdrawOneByOne(replaced, of: id)
        }
        var refusals: [RowRefusal] = []
        for (index, row) in reads.enumerated() {
            do {
                try tryOut(row, takesEvidence: takesEvidence, &intake)
            } catch let refusal as Refusal {
                refusals.append(RowRefusal(row: index, refusal: refusal))
            }
        }
        return refusals
    }

    private mutating func tryOut(_ row: ReadRow, takesEvidence: Bool, _ intake: inout ReadIntake)
        throws
    {
        intake.isEvidence = false
        do {
            try accept(row, into: &intake)
        } catch let refusal as Refusal where takesEvidence && refusal.code == .deviceAssigned {
            intake.isEvidence = true
            // Each project's rows go into an entry of their own.
            intake.project = nil
            try accept(row, into: &intake)
        }
    }

    // MARK: One row (L2, L3, L4)

    /// Checks a row and adds it to the intake; a refused row leaves the intake as it was.
    mutating func accept(_ row: ReadRow, into intake: inout ReadIntake) throws {
        if !voidsEvidence(row) { try requireNotSuspended(row.device, intake: &intake) }
        let device = try intakeDevice(row.device, intake: &intake)
        if intake.isCorrection, row.kind == .aggregate || row.start.rawValue == 0 {
            throw Refusal(.correctionInvalid, "start", "State the period and its energy.")
        }
        let window = try resolve(row, device: device, intake: intake)
        let revision = try revisionInForce(for: window, device: device)
        let countsFrom: Timestamp = device.first.countsFrom
        guard window.start >= countsFrom else {
            throw Refusal(
                .claimedElsewhere, "start", "\(device.id) counts from \(countsFrom).",
                limit: countsFrom.rawValue)
        }
        if intake.isEvidence { try requireMeasured(revision.source, "device") }
        try checkMeterSignature(of: row, device: revision, intake: intake)
        let isUnsigned = try requireSignature(of: row, device, revision, intake: &intake)
        guard window.start < window.end else {
            // Only a baseline has no window of its own.
            intake.accept(window, of: device, parts: [], counter: row.energy)
            return
        }
        if intake.isEvidence || device.baseline.assignedUntil > window.start.rawValue {
            try checkAssignment(of: window, device, &intake)
        }
        let parts = try shares(of: window, device: device, revision: revision, intake: &intake)
        if isUnsigned { intake.countUnsigned(window) }
        intake.accept(
            window, of: device, parts: parts,
            counter: row.kind == .aggregate ? row.energy : nil)
    }

    /// The window and energy that a row stands for (L2).
    private func resolve(
        _ row: ReadRow, device: ReadIntake.Device, intake: ReadIntake
    ) throws -> ReadWindow {
        let registered = device.first.registered
        let now = context.time
        guard row.end <= now else {
            throw Refusal(
                .windowInFuture, "end", "The block's time is \(now).", limit: now.rawValue)
        }
        var start = row.start
        var energy = row.energy
        switch row.kind {
        case .history:
            guard start < row.end else { throw Refusal(.windowEmpty, "end") }
            guard start < registered else {
                throw Refusal(.notHistory, "start", "Registered \(registered).")
            }
            try checkHistoryLimit(start, registered: registered, "start")
        case .delta:
            if start.rawValue == 0 {
                guard !intake.explicitWindowsOnly else {
                    throw Refusal(.deferredWindowOpen, "start")
                }
                guard device.baseline.deltaEnd != 0 else { throw Refusal(.startMissing, "start") }
                start = Timestamp(device.baseline.deltaEnd)
            }
            guard start < row.end else { throw Refusal(.windowEmpty, "end") }
            guard start >= registered else {
                throw Refusal(.notDelta, "start", "Registered \(registered).")
            }
        case .aggregate:
            guard !intake.explicitWindowsOnly else { throw Refusal(.deferredWindowOpen, "kind") }
            guard start.rawValue == 0 else {
                throw Refusal(.windowEmpty, "start", "An aggregate has only the counter's moment.")
            }
            (start, energy) = try resolveAggregate(row, device: device)
            try checkHistoryLimit(start, registered: registered, "end")
        default:
            throw Refusal(.readKindInvalid, "kind")
        }
        guard
            row.end.rawValue - min(start.rawValue, row.end.rawValue)
                <= LedgerLimits.windowSeconds
        else { throw Refusal(.windowTooLong, "end", limit: LedgerLimits.windowSeconds) }
        return ReadWindow(
            device: row.device, start: start, end: row.end, energy: energy, kind: row.kind)
    }

    /// No energy is older than the network permits, on whatever route it comes.
    private func checkHistoryLimit(
        _ start: Timestamp, registered: Timestamp, _ field: String
    ) throws {
        let limit = context.parameters.historyLimitSeconds
        let earliest = registered.rawValue - min(registered.rawValue, limit)
        guard start.rawValue >= earliest else {
            throw Refusal(
                .historyTooOld, field, "Not before \(Timestamp(earliest)).", limit: earliest)
        }
    }

    /// `counter − previous` over `[previous at, at)`; the first one is a baseline without energy.
    private func resolveAggregate(
        _ row: ReadRow, device: ReadIntake.Device
    ) throws -> (Timestamp, WattHours) {
        guard row.end.rawValue > 0 else { throw Refusal(.windowEmpty, "end") }
        let baseline = device.baseline
        guard baseline.counterAt != 0 else { return (row.end, .zero) }
        guard row.end.rawValue > baseline.counterAt else {
            throw Refusal(
                .counterNotLater, "end", "The last one is of \(Timestamp(baseline.counterAt)).",
                limit: baseline.counterAt)
        }
        guard row.energy.rawValue >= baseline.counter else {
            throw Refusal(
                .counterLower, "watt_hours", "The last one is \(baseline.counter) Wh.",
                limit: baseline.counter, excess: baseline.counter - row.energy.rawValue)
        }
        return (
            Timestamp(baseline.counterAt), WattHours(row.energy.rawValue - baseline.counter)
        )
    }

    /// The revision that holds for the whole window (L2).
    private func revisionInForce(
        for window: ReadWindow, device: ReadIntake.Device
    ) throws -> ReadIntake.Revision {
        let commissioned = Timestamp(device.first.commissioned)
        guard window.start >= commissioned else {
            throw Refusal(.beforeCommissioning, "start", "Commissioned \(commissioned).")
        }
        var revision = device.first
        // Nearly every device has one revision, which then holds for every window.
        if device.isRevised {
            guard let atStart = try state.intakeRevision(of: window.device, at: window.start) else {
                throw Refusal(.beforeCommissioning, "start")
            }
            revision = atStart.value
            try checkSameCapacity(throughout: window, as: revision)
        }
        guard revision.status == .active else { throw Refusal(.deviceClosed, "device") }
        return revision
    }

    /// No revision that begins within the window has another capacity or status.
    private func checkSameCapacity(
        throughout window: ReadWindow, as revision: ReadIntake.Revision
    ) throws {
        var from = window.start.rawValue + 1
        while from < window.end.rawValue,
            let leaf = try state.first(
                atOrAfter: .device(window.device, effective: from),
                upTo: .device(window.device, effective: window.end.rawValue - 1))
        {
            let next = try state.decode(ProtoDeviceValue.self, leaf.value, leaf.key)
            guard next.details.capacityWatts == revision.capacityWatts,
                next.status == revision.status
            else {
                throw Refusal(
                    .windowStraddlesChange, "start", "Changed \(Timestamp(leaf.key.word1)).")
            }
            from = leaf.key.word1 + 1
        }
    }

    private func checkMeterSignature(
        of row: ReadRow, device: ReadIntake.Revision, intake: ReadIntake
    ) throws {
        guard row.meterSignature != nil else { return }
        guard let key = PublicKey(bytes: device.meterKey),
            transaction?.verifiedMeterKeys[row.device] == key
                || row.isSigned(by: key, network: intake.network)
        else { throw Refusal(.meterSignatureInvalid, "meter_signature") }
    }

    func intakeDevice(
        _ id: DeviceID, intake: inout ReadIntake
    ) throws -> ReadIntake.Device {
        if let known = intake.device(id) { return known }
        guard let last = try state.intakeRevision(of: id, at: Timestamp(.max)) else {
            throw Refusal(.deviceUnknown, "device", "There is no device \(id).")
        }
        guard last.value.owner == intake.owner.rawValue else {
            throw Refusal(.deviceForeign, "device", "\(id) does not belong to \(intake.owner).")
        }
        // The first revision, and no other, begins when the device was commissioned.
        let begin = last.value.commissioned
        var first: ReadIntake.Revision?
        if last.effective != begin {
            first = try state.intakeRevision(of: id, at: Timestamp(begin))?.value
        }
        let device = ReadIntake.Device(
            id: id, first: first, last: last.value, baseline: try state.baseline(of: id))
        intake.add(device)
        return device
    }
}
