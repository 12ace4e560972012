package import Localization
import Primitives

/// The energy of a reservation's committed devices that is recorded and not issued, by reason.
package struct ReservationWaiting: Described, Decodable, Equatable {
    package var unapprovedDevices: UInt64 = 0
    package var unapprovedWattHours: UInt64 = 0
    package var pausedWattHours: UInt64 = 0
    package var uncoveredWattHours: UInt64 = 0

    package init() {}

    package mutating func add(_ device: Oversight, needsApproval: Bool) {
        if device.pausedBy > 0 || device.suspension != nil {
            pausedWattHours += device.waitingWattHours
        } else if device.coverage != nil {
            uncoveredWattHours += device.waitingWattHours
        } else if needsApproval || !device.ties.isEmpty {
            unapprovedDevices += 1
            unapprovedWattHours += device.waitingWattHours
        }
    }

    /// Nil if nothing waits, and all devices are approved.
    package var explanation: Phrase? {
        func energy(_ wattHours: UInt64) -> PhraseValue { .number(wattHours.thousandth) }
        var all: [Phrase] = []
        if unapprovedDevices > 0 {
            all.append(
                Phrase(
                    "{count} committed device has no approval yet.",
                    plural: "{count} committed devices have no approval yet.",
                    count: unapprovedDevices))
        }
        if unapprovedWattHours > 0 {
            all.append(
                Phrase(
                    "{energy} kWh wait for a reviewer’s approval.",
                    ["energy": energy(unapprovedWattHours)]))
        }
        if pausedWattHours > 0 {
            all.append(
                Phrase(
                    "{energy} kWh wait because of a recall or a suspension.",
                    ["energy": energy(pausedWattHours)]))
        }
        if uncoveredWattHours > 0 {
            all.append(
                Phrase(
                    "{energy} kWh wait, because no approval covers their days.",
                    ["energy": energy(uncoveredWattHours)]))
        }
        guard !all.isEmpty else { return nil }
        return Phrase(
            sentences: all + [
                Phrase("Energy of the reserved period is delivered once it is issued.")
            ])
    }

    package static let fields: Fields<ReservationWaiting> = .init("ReservationWaiting") {
        Field("unapprovedDevices", "Devices", .number, about: "Without an approval.") {
            $0.unapprovedDevices
        }
        Field("unapprovedWattHours", "Needs an approval", .wattHours) { $0.unapprovedWattHours }
        Field("pausedWattHours", "Paused by a recall", .wattHours, about: "Or suspended.") {
            $0.pausedWattHours
        }
        Field("uncoveredWattHours", "Waiting", .wattHours, about: "Outside the approved days.") {
            $0.uncoveredWattHours
        }
    }
}
