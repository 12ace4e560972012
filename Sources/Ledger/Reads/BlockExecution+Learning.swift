import Primitives
import Wire

/// Readings that a reviewer has released raise what is expected of their device (L37).
extension BlockExecution {
    /// Adds the windows to the past that each device's latest month records. Their own months go on
    /// leaving them out, so they count once.
    mutating func learn(from windows: [ReadWindow], owner: AccountID) throws {
        try changePast(by: windows, owner: owner) { $0.adding(energy: $1, expected: $2, days: $3) }
    }

    /// Takes the released ones among withdrawn windows out of that past again, so that a wrong
    /// reading is no credit for others. Call it before their time is freed.
    mutating func unlearn(_ windows: [ReadWindow], owner: AccountID) throws {
        var intake = ReadIntake(owner: owner, network: context.network)
        let released = try windows.filter { window in
            guard window.start < window.end else { return false }
            return try parts(of: window, device: intakeDevice(window.device, intake: &intake))
                .allSatisfy { $0.month.reviewedDays & $0.days == $0.days }
        }
        try changePast(by: released, owner: owner) {
            $0.removing(energy: $1, expected: $2, days: $3)
        }
    }

    /// - Parameter change: gets the past, and the energy, expectation and days of one month's
    /// windows.
    private mutating func changePast(
        by windows: [ReadWindow], owner: AccountID,
        _ change: (Expectation.OwnPast, UInt64, UInt64, UInt64) -> Expectation.OwnPast
    ) throws {
        var intake = ReadIntake(owner: owner, network: context.network)
        let devices = Dictionary(grouping: windows.filter { $0.start < $0.end }, by: \.device)
        for (id, windows) in devices.sorted(by: { $0.key < $1.key }) {
            guard
                let leaf = try state.last(
                    atOrBefore: StateKey(.deviceMonth, id.rawValue, .max),
                    downTo: StateKey(.deviceMonth, id.rawValue, 0))
            else { continue }
            let device = try intakeDevice(id, intake: &intake)
            var months: [CivilMonth: (start: Timestamp, energy: UInt64, days: UInt32)] = [:]
            for window in windows {
                for part in try parts(of: window, device: device) {
                    let sum = months[part.month.month] ?? (window.start, 0, 0)
                    months[part.month.month] = (
                        sum.start, part.shares.reduce(sum.energy, +), sum.days | part.days
                    )
                }
            }
            var latest = try state.decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key)
            var past = Expectation.OwnPast(ppm: latest.ownPpm, days: UInt64(latest.ownDays))
            for (month, sum) in months.sorted(by: { $0.key < $1.key }) {
                guard let details = try state.device(id, at: sum.start)?.value.details else {
                    continue
                }
                let days = UInt64(sum.days.nonzeroBitCount)
                let expected = Expectation.energy(
                    details, month, seconds: days * Timestamp.secondsPerDay,
                    try countryYield(details.country, intake: &intake), context.parameters)
                past = change(past, sum.energy, expected, days)
            }
            latest.ownPpm = past.ppm
            latest.ownDays = UInt32(truncatingIfNeeded: past.days)
            set(latest, for: leaf.key)
        }
    }
}

extension Expectation.OwnPast {
    /// The reverse of ``adding(energy:expected:days:)``, but for its rounding.
    fileprivate func removing(energy: UInt64, expected: UInt64, days fewer: UInt64) -> Self {
        let part = Self().adding(energy: energy, expected: expected, days: fewer)
        guard days > part.days else { return Self() }
        let (sum, rest) = (ppm * days, days - part.days)
        return Self(ppm: min(ppm, (sum - min(sum, part.ppm * part.days)) / rest), days: rest)
    }
}
