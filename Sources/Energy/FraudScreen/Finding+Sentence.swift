import Foundation
package import Localization

extension Finding {
    /// What a reviewer reads.
    ///
    /// - Parameter name: of the device with this index.
    package func sentence(kilowatts: Double, name: (Int) -> String) -> Phrase {
        switch detector {
        case .night:
            Phrase(
                """
                {percent} % of the energy came when the sun was down or too low. Check the clock, \
                batteries and generators.
                """, ["percent": Self.number(value * 100)])
        case .bright:
            Phrase(
                """
                Five days gave more than a clear sky allows for {capacity} kW. Check the panels’ \
                capacity.
                """,
                ["capacity": PhraseValue.number(String(format: "%g", kilowatts))])
        case .rise:
            Phrase(
                """
                Clear days give {percent} % more than ever before. Was the plant extended or \
                repaired?
                """,
                ["percent": Self.number(value * 100 - 100)])
        case .flat:
            Phrase(
                "{days} days lie on a straight line. They may be estimates.",
                ["days": Self.number(value)])
        case .twin, .echo: sentence(aboutCopyOf: .user(source.map(name) ?? ""))
        case .weather: Phrase("It reports full sun, but does not follow the local weather.")
        case .dark:
            Phrase(
                "On dull days it reports {factor} times what the local weather suggests.",
                ["factor": Self.number(value, places: 1)])
        case .level:
            Phrase(
                "It yields {percent} % more per kW than the best of {number} neighbours.",
                ["percent": Self.number(value * 100 - 100), "number": compared])
        case .apart:
            Phrase(
                "It shares no weather with {number} nearby devices of its owner.",
                ["number": compared])
        case .alike:
            Phrase(
                """
                Eight devices differ by the same amount in any weather, like copies with added \
                noise.
                """
            )
        }
    }

    private func sentence(aboutCopyOf source: PhraseValue) -> Phrase {
        switch detector {
        case .twin:
            Phrase(
                "These are the readings of {device} times {factor}.",
                ["device": source, "factor": Self.number(value, places: 2)])
        case _ where lagDays < 0:
            Phrase(
                "These readings repeat the weather that {device} recorded for later days.",
                ["device": source])
        case _ where lagDays < 2:
            Phrase(
                "It has the same weather as {device}, which is over 300 km away.",
                ["device": source])
        default:
            Phrase(
                "These readings repeat the weather that {device} had {days} days earlier.",
                ["device": source, "days": lagDays])
        }
    }

    private static func number(_ value: Double, places: Int = 0) -> PhraseValue {
        .number(String(format: "%.\(places)f", value))
    }
}

extension ScreenQuestion {
    /// - Parameter name: of the device with this index.
    package func sentence(name: (Int) -> String) -> Phrase {
        switch self {
        case .clock(let hours):
            Phrase(
                "Its energy peaks {hours} hours from noon. Are its time zone and position right?",
                ["hours": abs(hours)])
        case .date:
            Phrase("It follows the weather a day early or late. Are its dates and time zone right?")
        case .position(let device):
            Phrase(
                "It has the same weather as {device}, which is far away. Are both positions right?",
                ["device": PhraseValue.user(name(device))])
        }
    }
}
