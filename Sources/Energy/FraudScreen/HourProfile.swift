import Foundation

/// When in the day a quarter's energy came, from readings of at most an hour.
struct HourProfile: Sendable {
    /// By the solar hour of the readings' midpoints.
    private var wattHours: [Float] = [Float](repeating: 0, count: 24)
    private var excessWattHours: Double = 0

    /// - Parameter time: solar time, in days.
    mutating func add(_ energy: Double, in time: Range<Double>, _ facts: ScreenedDevice.Facts) {
        let middle: Double = (time.lowerBound + time.upperBound) / 2
        wattHours[Int(middle * 24) % 24] += Float(energy)
        // An hour to each side forgives summer time, and timestamps at a period's end.
        let height: Double = max(
            facts.position.sunHeight(atSolarTime: time.lowerBound - 1 / 24),
            facts.position.sunHeight(atSolarTime: time.upperBound + 1 / 24))
        let hours: Double = (time.upperBound - time.lowerBound) * 24
        let limit: Double = 1_100 * facts.kilowatts * hours * min(max(3 * height, 0), 1)
        excessWattHours += max(energy - limit, 0)
    }

    private var total: Double { wattHours.reduce(0) { $0 + Double($1) } }

    /// The part of the energy that the sun was too low for.
    var excessShare: Double { excessWattHours / total }

    /// The hours by which the energy's middle misses noon, if the device has a night of its own.
    /// Energy that is added at night fills that night, whereas a wrong clock only moves it.
    var clockErrorHours: Double? {
        let darkest: Double? = (0..<24).map { first in
            (first..<first + 5).reduce(0) { $0 + Double(wattHours[$1 % 24]) }
        }.min()
        guard let darkest, darkest < 0.001 * total else { return nil }
        var direction: SIMD2<Double> = .zero
        for (hour, energy) in wattHours.enumerated() {
            let angle: Double = (Double(hour) + 0.5 - 12) * .pi / 12
            direction += SIMD2(cos(angle), sin(angle)) * Double(energy)
        }
        let error: Double = atan2(direction.y, direction.x) * 12 / .pi
        return abs(error) >= 1.5 ? error : nil
    }
}
