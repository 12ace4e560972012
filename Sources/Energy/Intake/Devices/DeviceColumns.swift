import Foundation
import Localization
import Primitives
import Wire

/// How each column of a device becomes what the ledger takes. The tables are published in the
/// manual's page Import formats.
enum DeviceColumns {
    /// Below this a position is told to half a degree only (ledger §4).
    static let finePosition = Watts(10_000)

    static func externalID(_ text: String) throws(ValueProblem) -> ExternalID {
        guard let id = ExternalID(written: text) else {
            throw ValueProblem(
                text.isEmpty ? Phrase("no external id") : ExternalID.problem(with: text))
        }
        return id
    }

    static func countryCode(_ text: String) throws(ValueProblem) -> CountryCode {
        guard let country = Country.named(text) else {
            let near = Country.suggestions(for: text).prefix(3).map {
                Phrase("{country} is {code}", ["country": $0.code, "code": $0.code.description])
            }
            throw ValueProblem(
                near.isEmpty
                    ? Phrase("“{text}” is not a country, such as KEN or Kenya", ["text": text.cell])
                    : Phrase(
                        "“{text}” is not a country: {suggestions}",
                        ["text": text.cell, "suggestions": PhraseValue.abridged(near)]))
        }
        return country.code
    }

    /// `ES100` → 100.
    static func code(_ text: String, prefix: String) throws(ValueProblem) -> UInt32 {
        guard text.uppercased().hasPrefix(prefix), text.utf8.count == 5,
            let number = UInt64(decimal: text.dropFirst(2)), let code = UInt32(exactly: number)
        else {
            throw ValueProblem(
                Phrase(
                    "“{text}” is not {prefix} with three digits",
                    ["text": text.cell, "prefix": prefix]))
        }
        return code
    }

    /// Kilowatts to watts, exactly. Any number of watts passes: the range is the ledger's (L1).
    static func watts(_ text: String) throws(ValueProblem) -> Watts {
        let decimal = try DecimalText(text)
        guard !decimal.isNegative else { throw ValueProblem(Phrase("negative capacity")) }
        guard decimal.isExact(places: 3) else {
            throw ValueProblem(Phrase("“{text}” kW is finer than a watt", ["text": text.cell]))
        }
        guard let watts = decimal.truncated(places: 3).flatMap({ UInt64(exactly: $0) }) else {
            throw ValueProblem(Phrase("“{text}” kW is beyond 2⁶⁴ W", ["text": text.cell]))
        }
        return Watts(watts)
    }

    /// The moment of a date or time, in the zone if no offset is written.
    ///
    /// - Parameter order: which number is the day where a date alone cannot tell.
    static func day(_ text: String, _ order: DateOrder?, in zone: Zone = .utc) throws(ValueProblem)
        -> Timestamp
    {
        do {
            return try WrittenTime(text).moment(in: zone)
        } catch {
            guard case .open(let first, let second) = LooseTime(text, order: nil)?.date else {
                throw error
            }
            if let order { return try WrittenTime(text, order: order).moment(in: zone) }
            let days = [first, second].map { LocalDay($0).description }
            throw ValueProblem(
                Phrase(
                    "“{text}” can be {first} or {second}: write it in that way",
                    ["text": text.cell, "first": days[0], "second": days[1]]))
        }
    }

    static func grid(_ text: String) throws(ValueProblem) -> ProtoGridConnection {
        guard isStated(text) else { return .notStated }
        if let flag = try? TypedValue.flag(text) { return flag ? .captive : .offGrid }
        guard let isOnGrid = UnreadColumn.connection(ColumnName([text])) else {
            throw ValueProblem(TypedValue.Problem.notTrueOrFalse.phrase(text))
        }
        return isOnGrid ? .captive : .offGrid
    }

    /// The code of solar energy, unless a code or a word names another fuel.
    static func fuel(_ text: String) throws(ValueProblem) -> UInt32 {
        if text.uppercased().hasPrefix("ES") { return try code(text, prefix: "ES") }
        let name = ColumnName([text])
        let isOther = Vocabulary.otherSource.matches(name) || Vocabulary.heat.matches(name)
        guard text.isEmpty || name.isSolar && !isOther else { throw ValueProblem(notSolar(text)) }
        return 100
    }

    static func notSolar(_ text: String) -> Phrase {
        Phrase(
            "“{text}” is not solar: D-RECs are issued for solar energy only", ["text": text.cell])
    }

    static let offTakers: [String: ProtoOffTaker] = [
        "School": .school, "Education": .education, "Health Facility": .healthFacility,
        "Residential": .residential, "Commercial": .commercial, "Industrial": .industrial,
        "Public Sector": .publicSector, "Agriculture": .agriculture, "Utility": .utility,
        "Off-Grid Community": .community, "Community": .community,
    ]
    private static let offTakerKeys = keyed(offTakers)

    static func offTaker(_ text: String) throws(ValueProblem) -> ProtoOffTaker {
        guard isStated(text) else { return .notStated }
        if let offTaker = offTakerKeys[text.nameKey] { return offTaker }
        throw ValueProblem(text, isNotAmong: offTakers.keys.sorted())
    }

    private static let sources: KeyValuePairs<String, ProtoDataSource> = [
        "platform": .platform, "smart meter": .smartMeter, "inverter": .inverter,
        "charge controller": .chargeController, "manual": .manual, "payment events": .paymentEvent,
    ]
    private static let sourceKeys: [String: ProtoDataSource] = keyed(sources)

    /// Where energy is told from: devices that measure nothing tell payments.
    static func source(_ text: String) throws(ValueProblem) -> ProtoDataSource {
        guard isStated(text) else { return .notStated }
        if let source = sourceKeys[text.nameKey] { return source }
        if ["paymentevent", "payments"].contains(text.nameKey) { return .paymentEvent }
        throw ValueProblem(text, isNotAmong: sources.map(\.key))
    }

    static let kinds: [String: ProtoDeviceKind] = [
        "Solar Home System": .solarHomeSystem, "SHS": .solarHomeSystem,
        "Mini-Grid": .miniGrid, "Micro-Grid": .microGrid,
        "Irrigation Pump": .irrigationPump, "Solar Pump": .irrigationPump,
        "Stand-Alone Battery": .standAloneBattery,
        "Rooftop Solar": .rooftop, "Rooftop": .rooftop, "C&I Rooftop": .rooftop,
        "Behind-the-Meter": .behindTheMeter,
        "Grid-Connected with Export": .gridWithExport,
        "Solar Lantern": .lantern, "Lantern": .lantern, "Other": .other,
    ]
    static let kindKeys = keyed(kinds)
    private static let groundMount = "Ground Mount Solar"

    static func kind(_ text: String, grid: ProtoGridConnection) throws(ValueProblem)
        -> ProtoDeviceKind
    {
        guard isStated(text) else { return .notStated }
        let key = text.nameKey
        if key == groundMount.nameKey {
            return grid == .notStated ? .notStated : grid == .offGrid ? .miniGrid : .behindTheMeter
        }
        if let kind = kindKeys[key] { return kind }
        throw ValueProblem(text, isNotAmong: (kinds.keys + [groundMount]).sorted())
    }

    private static func isStated(_ text: String) -> Bool {
        !text.isEmpty && text.nameKey != "notstated"
    }

    /// Decimal degrees to hundredths, halves away from zero; to half degrees when `isCoarse`.
    static func hundredths(
        _ text: String, limit: UInt128, isCoarse: Bool
    ) throws(ValueProblem) -> Int32 {
        // Degrees have no thousands: a comma alone stands before their fraction.
        let isFraction = text.filter { $0 == "," }.count == 1 && !text.contains(".")
        let decimal = try DecimalText(isFraction ? text.replacing(",", with: ".") : text)
        // Cut to thousandths: the digit behind the hundredths decides the rounding.
        guard let thousandths = decimal.truncated(places: 3), thousandths <= limit * 1_000,
            thousandths < limit * 1_000 || decimal.isExact(places: 3)
        else {
            throw ValueProblem(
                Phrase(
                    "“{text}” is beyond {limit} degrees", ["text": text.cell, "limit": Int(limit)]))
        }
        let rounded = isCoarse ? (thousandths + 250) / 500 * 50 : (thousandths + 5) / 10
        let value = Int32(truncatingIfNeeded: rounded)
        return decimal.isNegative ? -value : value
    }

    private static func keyed<T>(_ table: some Sequence<(key: String, value: T)>) -> [String: T] {
        Dictionary(table.map { ($0.key.nameKey, $0.value) }) { first, _ in first }
    }
}
