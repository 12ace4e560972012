package import Localization
package import Primitives

/// A device's recorded energy that is not issued, with the reason.
package struct WaitingEnergy: Sendable {
    private let wattHours: UInt64
    private let coverage: (firstDay: Timestamp, watts: UInt64)?

    private let isPaused: Bool

    /// Nil if nothing waits.
    package init?(
        _ wattHours: UInt64, coverage: (firstDay: Timestamp, watts: UInt64)?, isPaused: Bool
    ) {
        guard wattHours > 0 else { return nil }
        self.wattHours = wattHours
        self.coverage = coverage
        self.isPaused = isPaused
    }

    package var sentence: Phrase {
        let energy: PhraseValue = .number(wattHours.thousandth)
        if isPaused {
            return Phrase(
                "{energy} kWh wait, because a recall pauses this device.", ["energy": energy])
        }
        guard let coverage else {
            return Phrase(
                "{energy} kWh wait until a reviewer approves this device.", ["energy": energy])
        }
        return Phrase(
            "{energy} kWh wait to be issued. The approval covers {capacity} kW from {day} on.",
            [
                "energy": energy, "capacity": PhraseValue.number(coverage.watts.thousandth),
                "day": CivilDay(coverage.firstDay),
            ])
    }
}
