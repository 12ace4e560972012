import Localization
package import Primitives

/// Energy in units of 10⁻⁹ Wh: fine enough for every decimal that a meter's file has been seen to
/// hold, and exact.
package struct NanoWattHours: Hashable, Comparable, Sendable {
    package let rawValue: UInt128

    package static let perWattHour: UInt128 = 1_000_000_000
    /// As much as whole watt-hours in 64 bits can say; one more remainder never overflows it.
    package static let maximum = NanoWattHours(WattHours(.max))

    /// Nil beyond ``maximum``.
    package init?(_ value: UInt128) {
        guard value <= NanoWattHours.maximum.rawValue else { return nil }
        rawValue = value
    }

    package init(_ value: WattHours) {
        rawValue = UInt128(value.rawValue) * NanoWattHours.perWattHour
    }

    /// Rounded down.
    package var wattHours: WattHours {
        WattHours(UInt64(truncatingIfNeeded: rawValue / NanoWattHours.perWattHour))
    }

    package static func < (left: NanoWattHours, right: NanoWattHours) -> Bool {
        left.rawValue < right.rawValue
    }
}

/// The units of energy that files may use (L2), named without regard to case.
package enum EnergyUnit: String, CaseIterable, Sendable {
    case wattHour = "wh"
    case kilowattHour = "kwh"
    case megawattHour = "mwh"
    case gigawattHour = "gwh"

    /// - Throws: ``ValueProblem`` for any other unit.
    init(name: String) throws(ValueProblem) {
        guard !name.isEmpty else { throw ValueProblem.noUnit }
        guard let unit = EnergyUnit(name) else {
            throw ValueProblem(name, isNotAmong: EnergyUnit.allCases.map(\.symbol))
        }
        self = unit
    }

    /// Nil for what is no unit of energy.
    package init?(_ name: some StringProtocol) {
        let letters: String = String(name).withoutUnitExplanation.lowercased().filter {
            $0.isLetter || $0.isNumber
        }
        self.init(rawValue: letters.utf8.count > 3 ? Self.spelled[letters, default: ""] : letters)
    }

    /// The symbols of `kilowatt-hours`, `Wattstunden` and the like.
    private static let spelled: [String: String] = {
        var symbols: [String: String] = [:]
        for prefix in ["", "kilo", "mega", "giga"] {
            for hour in ["hour", "hours", "stunde", "stunden", "heure", "heures", "uur", "ora"] {
                symbols[prefix + "watt" + hour] = prefix.prefix(1) + "wh"
            }
        }
        return symbols
    }()

    /// As people write it.
    package var symbol: String {
        switch self {
        case .wattHour: "Wh"
        case .kilowattHour: "kWh"
        case .megawattHour: "MWh"
        case .gigawattHour: "GWh"
        }
    }

    /// Decimal places that 10⁻⁹ Wh are in this unit.
    private var places: Int {
        switch self {
        case .wattHour: 9
        case .kilowattHour: 12
        case .megawattHour: 15
        case .gigawattHour: 18
        }
    }

    /// A file's value in this unit, to the nearest 10⁻⁹ Wh: finer digits are what a binary number
    /// leaves behind when a program prints it.
    ///
    /// - Throws: ``ValueProblem`` when it is no number, negative or too large.
    func energy(_ text: String, _ rule: DecimalRule) throws(ValueProblem) -> NanoWattHours {
        try measurement(text, rule).energy
    }

    /// The same, with the value of its last digit as a power of ten of 10⁻⁹ Wh.
    func measurement(
        _ text: String, _ rule: DecimalRule
    ) throws(ValueProblem) -> (energy: NanoWattHours, lastDigit: Int) {
        // Most values are short whole numbers, which need no search for marks and cannot overflow.
        if text.utf8.count <= 9, text.utf8.allSatisfy(DecimalText.isDigit), let whole = UInt64(text)
        {
            let wattHours: UInt64 = (9..<places).reduce(whole) { value, _ in value * 10 }
            return (NanoWattHours(WattHours(wattHours)), places)
        }
        let decimal = try DecimalText(text, rule)
        guard let energy = decimal.rounded(places: places).flatMap(NanoWattHours.init) else {
            throw ValueProblem(Phrase("“{text}” is beyond 2⁶⁴ Wh", ["text": text.cell]))
        }
        guard !decimal.isNegative || energy.rawValue == 0 else {
            throw ValueProblem(Phrase("negative energy"))
        }
        return (energy, places - decimal.writtenPlaces)
    }
}
