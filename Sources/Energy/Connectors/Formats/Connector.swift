package import Intake
import Primitives

/// A validated description of a vendor's monitoring service.
package struct Connector: Sendable {
    /// One of a vendor's servers.
    package struct Region: Hashable, Sendable {
        package let name: String
        let isSecure: Bool
        let hostName: String
        let port: Int

        /// `https://example.org:443`.
        package var host: String { "\(isSecure ? "https" : "http")://\(hostName):\(port)" }
    }

    /// A value that the user enters.
    package struct Field: Hashable, Sendable {
        package let name: String
        package let label: String
        package let isSecret: Bool
        package let isOptional: Bool
        /// Empty for free text. The first is the default.
        package let choices: [String]
    }

    package let name: String
    package let title: String
    package let isTried: Bool
    /// Tells a user where to find the credentials.
    package let help: String?
    package let regions: [Region]
    package let fields: [Field]
    let headers: [(name: String, value: Template)]
    let hasSolisSignature: Bool
    let outcome: OutcomeFormat
    let login: LoginFormat?
    let sites: SitesFormat
    let energy: EnergyFormat
    let limits: Limits
    let network: Network

    package var sitesPerRequest: Int { energy.batch }
    package var secondsBetween: Double { limits.secondsBetween }

    /// Whether the energy that these answers select may include a battery's discharge.
    package func mayIncludeDischarge(answers: [String: String]) -> Bool {
        energy.mayIncludeDischarge(answers: withDefaults(answers))
    }

    func withDefaults(_ answers: [String: String]) -> [String: String] {
        fields.reduce(into: [:]) { result, field in
            result[field.name] =
                answers[field.name].flatMap { $0.isEmpty ? nil : $0 } ?? field.choices.first
        }
    }

    /// The daily quota of an account with this many sites, if the vendor has one.
    package func callsPerDay(sites: Int) -> Int? {
        let extra: Int = limits.sitesPerExtraCall.map { (sites + $0 - 1) / $0 } ?? 0
        return limits.callsPerDay.map { $0 + extra }
    }

    /// The most that one request covers, starting at a day.
    package func window(from first: LocalDay) -> ClosedRange<LocalDay> {
        let rest: Int = CivilMonth(first.date.start).dayCount - first.date.day + 1
        return first...first.advanced(by: (energy.windowDays ?? rest) - 1)
    }

    /// The most that one request covers, ending at a day.
    package func window(through last: LocalDay) -> ClosedRange<LocalDay> {
        last.advanced(by: 1 - (energy.windowDays ?? last.date.day))...last
    }
}
