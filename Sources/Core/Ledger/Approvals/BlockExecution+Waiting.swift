import Foundation
import Primitives
import Wire

/// The decision on each row of a submission: its grade, or that this entry does not place it.
struct RowGrades {
    /// By row. Empty if every row is declared.
    fileprivate var grades: [ProtoGrade] = []
    fileprivate var facilities: [PoolID?] = []
    /// The rows that wait after this entry.
    fileprivate(set) var waiting: RowMarks = RowMarks()
    fileprivate(set) var waitingWattHours: UInt64 = 0
    /// The rows with energy that this entry places.
    fileprivate(set) var placed: RowMarks = RowMarks()
    /// The waiting rows, and those that an earlier entry has placed or withdrawn.
    fileprivate(set) var unplaced: RowMarks = RowMarks()
    /// The reason why a row of a suspended or paused device waits.
    fileprivate(set) var suspension: Refusal?

    subscript(row: Int) -> ProtoGrade { grades.isEmpty ? .declared : grades[row] }

    func facility(of row: Int) -> PoolID? { facilities.isEmpty ? nil : facilities[row] }
}

/// Energy waits until an approval covers it, or its owner spends allowance on it (L48).
extension BlockExecution {
    /// The occasion on which rows are graded.
    enum Issuance {
        /// The owner's submission. Only then is energy signed.
        case onArrival
        case byMint
    }

    /// Also keeps the allowances, and the waiting energy of the intake's devices.
    ///
    /// - Parameter waited: the rows that wait; nil if no entry has placed the submission yet.
    mutating func grade(
        _ windows: [ReadWindow], waited: RowMarks?, _ issuance: Issuance, spendsAllowance: Bool,
        intake: inout ReadIntake
    ) throws -> RowGrades {
        var result: RowGrades = RowGrades()
        guard rules.gradesEnergy else { return result }
        result.grades = Array(repeating: .declared, count: windows.count)
        result.facilities = Array(repeating: nil, count: windows.count)
        var allowance: Allowance? = try state.allowance(
            of: intake.owner, context.parameters, at: context.time)
        if !spendsAllowance { allowance?.left = 0 }
        let restrictions: Restrictions? = try restrictions(of: intake.owner)
        for (row, window) in windows.enumerated() {
            guard waited?.contains(row) ?? true else {
                result.unplaced.insert(row)
                continue
            }
            guard window.energy > .zero else { continue }
            let device: ReadIntake.Device = try intakeDevice(window.device, intake: &intake)
            let facility: PoolID? = try facility(of: window, device.baseline.ties)
            result.facilities[row] = facility
            var grade: ProtoGrade?
            if issuance != .onArrival, let refusal = try suspension(of: device.id, "reads") {
                result.suspension = refusal
            } else if let recall = restrictions?.pause(of: device.id, device.baseline) {
                result.suspension = Refusal(
                    .approvalMissing, "reads",
                    "Recall \(recall.entry.rawValue) pauses \(device.id).")
            } else if try covers(window, of: device, &intake) {
                let checked: UInt64 = device.baseline.approval.meterChecked
                let isSigned: Bool =
                    issuance == .onArrival && !intake.isCorrection && checked > 0
                    && window.start.rawValue > checked
                    && transaction?.reads[row].meterSignature != nil
                grade = isSigned && facility == nil ? .signed : .reviewed
            } else if facility == nil, allowance?.take(window.energy.rawValue) ?? true {
                grade = .declared
            }
            try note(grade, of: row, window, device, hasWaited: waited != nil, in: &result)
        }
        if let allowance { try spend(allowance) }
        return result
    }

    /// - Parameter grade: nil for a row that waits.
    private func note(
        _ grade: ProtoGrade?, of row: Int, _ window: ReadWindow, _ device: ReadIntake.Device,
        hasWaited: Bool, in result: inout RowGrades
    ) throws {
        let energy: UInt64 = window.energy.rawValue
        if let grade {
            result.grades[row] = grade
            result.placed.insert(row)
            guard hasWaited else { return }
            device.baseline.waitingWattHours -= min(energy, device.baseline.waitingWattHours)
        } else {
            result.waiting.insert(row)
            result.unplaced.insert(row)
            result.waitingWattHours = try checkedSum(result.waitingWattHours, energy, "reads")
            guard !hasWaited else { return }
            device.baseline.waitingWattHours = try checkedSum(
                device.baseline.waitingWattHours, energy, "reads")
        }
        device.isBaselineChanged = true
    }

    private func covers(
        _ window: ReadWindow, of device: ReadIntake.Device, _ intake: inout ReadIntake
    ) throws -> Bool {
        let approval: ProtoDeviceApproval = device.baseline.latestApproval
        guard device.baseline.hasApproval || window.end.rawValue <= approval.until,
            try isFromFirstDay(window, approval.firstDay),
            try standing(ofReviewerOf: device, &intake) == .active
        else { return false }
        let watts: UInt64? =
            try device.isRevised
            ? state.intakeRevision(of: device.id, at: window.start)?.value.capacityWatts
            : device.first.capacityWatts
        return watts ?? .max <= approval.watts
    }

    func isFromFirstDay(_ window: ReadWindow, _ day: UInt64) throws -> Bool {
        let start: UInt64 = window.start.rawValue
        guard rules.usesLocalFirstDays, start < day + Timestamp.secondsPerDay,
            let device = try state.device(window.device, at: window.start)?.value
        else { return start >= day }
        return device.details.isOnOrAfter(
            Timestamp(day), window.start..<window.end, registered: Timestamp(device.registered))
    }

    /// Takes withdrawn rows off the waiting ones of their submission. No allowance returns.
    mutating func stopWaiting(_ rows: [(row: Int, window: ReadWindow)], of entry: LogIndex) throws {
        guard var evidence = try state.message(ProtoEvidenceValue.self, for: .evidence(entry))
        else { throw CorruptStateError(key: .evidence(entry)) }
        var waiting: RowMarks = RowMarks(evidence.waiting)
        var energy: [DeviceID: UInt64] = [:]
        for (row, window) in rows {
            guard waiting.contains(row) else {
                throw Refusal(
                    .rowsInvalid, "rows", "Row \(row) was issued by another entry, or withdrawn.")
            }
            waiting.remove(row)
            evidence.waitingWattHours -= min(window.energy.rawValue, evidence.waitingWattHours)
            energy[window.device, default: 0] += window.energy.rawValue
        }
        evidence.waiting = waiting.data
        set(evidence, for: .evidence(entry))
        for (device, wattHours) in energy.sorted(by: { $0.key < $1.key }) {
            var baseline: ProtoBaselineValue = try state.baseline(of: device)
            baseline.waitingWattHours -= min(wattHours, baseline.waitingWattHours)
            setUnlessEmpty(baseline, for: .baseline(device))
        }
    }
}
