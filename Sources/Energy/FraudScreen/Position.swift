import Foundation

/// A place on earth, with the course of its sun.
package struct Position: Hashable, Sendable {
    static let earthRadiusKilometres: Double = 6_371
    private static let radiansPerDegree: Double = .pi / 180
    private static let daysPerYear: Double = 365.25

    /// Degrees north and east.
    package let latitude: Double
    package let longitude: Double
    /// Kilometres from the earth's centre, so that distances need no trigonometry.
    let point: SIMD3<Double>

    package init(latitude: Double, longitude: Double) {
        self.latitude = latitude
        self.longitude = longitude
        let north: Double = latitude * Self.radiansPerDegree
        let east: Double = longitude * Self.radiansPerDegree
        point =
            SIMD3(cos(north) * cos(east), cos(north) * sin(east), sin(north))
            * Self.earthRadiusKilometres
    }

    /// In a straight line, which up to 300 km is within 30 m of the way along the surface.
    func kilometres(to other: Position) -> Double {
        let difference: SIMD3<Double> = point - other.point
        return (difference * difference).sum().squareRoot()
    }

    /// Days since 1970 by the mean solar time of this place; the fraction is the time of day.
    package func solarTime(atSecond second: Double) -> Double { second / 86_400 + longitude / 360 }

    /// The kWh/m² of a day above the air, on a level plane or one tilted by the latitude, whichever
    /// gets more.
    func sunAboveAir(onDay day: Int) -> Double {
        let north: Double = latitude * Self.radiansPerDegree
        let declination: Double = Self.declination(onDay: day)
        let sunset: Double = acos(min(max(-tan(north) * tan(declination), -1), 1))
        let level: Double =
            cos(north) * cos(declination) * sin(sunset) + sunset * sin(north) * sin(declination)
        let tilted: Double = cos(declination) * sin(min(sunset, .pi / 2))
        let nearness: Double = 1 + 0.033 * cos(2 * .pi * Self.dayOfYear(day) / Self.daysPerYear)
        return 10.4 * nearness * max(level, tilted)
    }

    /// The sine of the sun's elevation.
    func sunHeight(atSolarTime time: Double) -> Double {
        let north: Double = latitude * Self.radiansPerDegree
        let declination: Double = Self.declination(onDay: Int(time))
        return sin(north) * sin(declination) - cos(north) * cos(declination) * cos(2 * .pi * time)
    }

    private static func declination(onDay day: Int) -> Double {
        23.45 * radiansPerDegree * sin(2 * .pi * (285 + dayOfYear(day)) / daysPerYear)
    }

    /// From 0, in a year of mean length, which the sun follows more closely than the calendar.
    private static func dayOfYear(_ day: Int) -> Double {
        Double(day).truncatingRemainder(dividingBy: daysPerYear)
    }
}
