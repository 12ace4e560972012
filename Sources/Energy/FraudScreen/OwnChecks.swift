/// The detectors that need only the device itself: Night, Bright, Rise and Flat.
struct OwnChecks {
    private let device: ScreenedDevice
    /// For each earlier quarter with enough days, the brightness of its clear days.
    private var earlierBrightness: [Double] = []

    init(_ device: ScreenedDevice) { self.device = device }

    /// Takes the quarters in ascending order.
    mutating func check(_ result: inout QuarterResult) {
        let values: DayValues = device.daily[result.quarter.days]
        guard values.isEnough else { return }
        let summary: QuarterSummary? = device.quarters.first { $0.quarter == result.quarter }
        if let excessShare = summary?.excessShare, excessShare >= 0.01 {
            if let error = summary?.clockErrorHours {
                // Such days are cut in the wrong places, so no other test can be trusted.
                result.question = .clock(hours: Int(error.rounded()))
                return
            }
            if device.facts.during(result.quarter.days).isOnGrid {
                result.findings.append(Finding(detector: .night, value: excessShare))
            }
        }
        let shares: [Double] = device.sunShares(over: result.quarter.days).sorted(by: >)
        // The fifth day, since a meter's gap moves one day's energy into the next.
        let brightness: Double = shares[4]
        if brightness >= 0.75 {
            result.findings.append(Finding(detector: .bright, value: brightness))
        }
        if device.facts.during(result.quarter.days).isOnGrid, earlierBrightness.count >= 4,
            brightness >= 0.5,
            let best = earlierBrightness.max(), brightness >= 1.12 * best
        {
            result.findings.append(Finding(detector: .rise, value: brightness / best))
        }
        earlierBrightness.append(brightness)
        let straight: Int = Self.longestStraightRun(in: values.all)
        if straight >= 10,
            device.facts.hasFineMeter(in: values, stepWattHours: device.stepWattHours)
        {
            result.findings.append(Finding(detector: .flat, value: Double(straight)))
        }
    }

    private static func longestStraightRun(in values: [Double]) -> Int {
        var longest: Int = 0
        var run: Int = 2
        for index in 1..<values.count - 1 {
            let bend: Double = values[index + 1] - 2 * values[index] + values[index - 1]
            run = abs(bend) <= 0.0002 * values[index] ? run + 1 : 2
            longest = max(longest, run)
        }
        return longest
    }
}

extension ScreenedDevice {
    /// For each day that counts, its yield over the sun above the air.
    /// The sun is at least 1 kWh/m², since polar twilight still yields something.
    func sunShares(over days: Range<Int>) -> [Double] {
        days.filter { !daily[$0].isNaN }.map {
            daily[$0] / max(facts.position.sunAboveAir(onDay: $0), 1)
        }
    }
}
