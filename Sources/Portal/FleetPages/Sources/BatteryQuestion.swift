import Localization
import Markup

/// Asks about batteries before a value is recorded that may include their discharge. The grid or a
/// generator may have charged them, and drec cannot see that.
enum BatteryQuestion {
    static let name: String = "noBattery"

    static var problem: Phrase {
        Phrase("A battery earns no certificates. Confirm this, or record only the panels’ energy.")
    }

    static func field(isInbox: Bool) -> HTML.FormField {
        guard isInbox else {
            return .init(
                name, tr("None of these plants has a battery."), .check,
                hint: tr("This vendor’s energy value may include a battery’s discharge."))
        }
        return .init(
            name, tr("No plant with a marked counter has a battery."), .check,
            hint: tr(
                """
                The marked counters include a battery’s discharge. The panels’ own counter is \
                epvtotal in Grott, and total_pv_generation in SunGather.
                """))
    }
}
