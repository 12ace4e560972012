package import Primitives
package import Wire

/// The fate of an accepted reading's energy.
package enum RowOutcome: Hashable, Sendable {
    case issued(ProtoGrade, facility: PoolID?)
    case waiting
    /// It waits because a recall pauses its device.
    case paused
}

/// Previews of grades, by the code that grades a submission.
extension BlockExecution {
    /// The outcome of each row if the rules accept it, and its owner asks to spend allowance. The
    /// rows state their windows and energy.
    ///
    /// - Parameter spent: the Wh of allowance that earlier rows of the same preview would take.
    package mutating func dryRun(grading rows: [ReadRow], of owner: AccountID, spent: UInt64) throws
        -> [RowOutcome]
    {
        _ = try requireActiveAccount(owner, "account")
        let windows: [ReadWindow] = try rows.map { row in
            guard row.start <= row.end else { throw Refusal(.windowEmpty, "reads") }
            guard row.end <= context.time else { throw Refusal(.windowInFuture, "reads") }
            return ReadWindow(row)
        }
        if var allowance = try state.allowance(of: owner, context.parameters, at: context.time),
            allowance.take(min(spent, allowance.left))
        {
            try spend(allowance)
        }
        var intake: ReadIntake = .init(owner: owner, network: context.network)
        let grades: RowGrades = try grade(
            windows, waited: nil, .onArrival, spendsAllowance: true, intake: &intake)
        let restrictions: Restrictions? = try restrictions(of: owner)
        return try windows.enumerated().map { row, window in
            guard grades.waiting.contains(row) else {
                return .issued(grades[row], facility: grades.facility(of: row))
            }
            let device: ReadIntake.Device = try intakeDevice(window.device, intake: &intake)
            return restrictions?.pause(of: device.id, device.baseline) == nil ? .waiting : .paused
        }
    }

    /// The readings that a mint would issue now without allowance, among some that are not issued.
    package mutating func dryRun(issuing windows: [ReadWindow], of owner: AccountID)
        throws -> [ReadWindow]
    {
        var intake: ReadIntake = .init(owner: owner, network: context.network)
        let grades: RowGrades = try grade(
            windows, waited: nil, .byMint, spendsAllowance: false, intake: &intake)
        return windows.indices.filter { !grades.waiting.contains($0) }.map { windows[$0] }
    }
}
