/// The detectors that compare a device with its owner's nearest ones: Apart and Alike.
struct FleetChecks {
    static let mateCount: Int = 7

    let device: ScreenedDevice
    let days: Range<Int>
    let mates: [DailySeries]

    func check(_ result: inout QuarterResult) {
        let correlations: [Double] = mates.compactMap {
            device.daily.correlation(with: $0, over: days)
        }
        guard device.daily[days].isEnough, correlations.count >= 3,
            let best = correlations.max(), let worst = correlations.min()
        else { return }
        if device.facts.during(days).isOnGrid, best <= 0.35,
            device.sunShares(over: days).mean >= 0.3
        {
            if device.daily.isDayOff(from: mates, over: days) {
                result.question = .date
            } else {
                result.findings.append(
                    Finding(detector: .apart, value: best, compared: correlations.count))
            }
        }
        if correlations.count == Self.mateCount, worst >= 0.8, let spread = spreadOfDifferences(),
            spread <= 4
        {
            result.findings.append(Finding(detector: .alike, value: spread, compared: mates.count))
        }
    }

    /// Real plants agree closely on clear days and differ under clouds; added noise is always the
    /// same.
    private func spreadOfDifferences() -> Double? {
        let changes: [[Double]] = ([device.daily] + mates).map { $0[days].logChanges }
        let deviations: [Double] = changes[0].indices.map { day in
            changes.map { $0[day] }.standardDeviation
        }.filter { !$0.isNaN }
        guard deviations.count >= DayValues.minimumChanges else { return nil }
        return deviations.quantile(0.9) / deviations.quantile(0.1)
    }
}
