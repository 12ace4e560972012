/// A test of a device's quarter. The raw value is its name in files.
package enum Detector: String, CaseIterable, Sendable {
    case night = "Night"
    case bright = "Bright"
    case rise = "Rise"
    case flat = "Flat"
    case twin = "Twin"
    case echo = "Echo"
    case weather = "Weather"
    case dark = "Dark"
    case level = "Level"
    case apart = "Apart"
    case alike = "Alike"
}

/// A reason for a reviewer to look at a device. It proves nothing.
package struct Finding: Equatable, Sendable {
    package let detector: Detector
    /// The figure that passed the detector's threshold.
    package let value: Double
    /// The number of references or of the owner's devices that it was compared with.
    package var compared: Int = 0
    /// For a copy: the index of its source, and the days by which that is earlier.
    package var source: Int?
    package var lagDays: Int = 0
}

/// An innocent mistake that would look like fraud. It stands in place of such findings.
package enum ScreenQuestion: Equatable, Sendable {
    /// The days' energy is centred so many hours after noon.
    case clock(hours: Int)
    /// It follows the weather, but a day early or late.
    case date
    /// It has no devices nearby, but shares its weather with this distant one.
    case position(device: Int)
}

/// The result for one device and quarter.
package struct QuarterResult: Equatable, Sendable {
    /// There is no “verified”: a careful fraud follows the weather too.
    package enum Verdict: Sendable {
        case finding, followsWeather, untested
    }

    /// Its index among the screened devices.
    package let device: Int
    package let quarter: Quarter
    /// In the order of the detectors.
    package internal(set) var findings: [Finding] = []
    package internal(set) var question: ScreenQuestion?
    /// The other owners’ devices that it was compared with.
    package internal(set) var neighbours: [Int] = []
    package internal(set) var hasIrradiance: Bool = false
    /// Whether so many of its days count that it can be compared with the weather.
    package internal(set) var hasEnoughDays: Bool = false
    var followsWeather: Bool = false

    package var verdict: Verdict {
        findings.isEmpty ? (followsWeather ? .followsWeather : .untested) : .finding
    }
}
