import Localization
import Primitives
import Synchronization
import Wire

/// A column of a device file that is not recorded, but can contradict what is.
final class UnreadColumn: Sendable {
    /// Names, places and stories may mention the wind or the diesel that a plant replaced.
    private static let freeText: Set<String> = ColumnName.name.union([
        "address", "city", "town", "village", "street", "owner", "customer", "client", "company",
        "installer", "manufacturer", "backup", "replaces", "replaced", "baseline", "previous",
    ])

    /// The words for the size of a whole device, and not of one panel or its battery.
    private static let sizes: Set<String> = [
        "capacity", "size", "power", "installed", "rated", "nominal", "peak", "system", "total",
        "in", "ac", "dc", "pv", "leistung", "puissance", "potencia", "capacidad", "capacite",
    ]
    private static let wattsByUnit: [String: Double] = [
        "w": 1, "wp": 1, "watt": 1, "watts": 1, "kw": 1e3, "kwp": 1e3, "mw": 1e6, "mwp": 1e6,
    ]

    /// The watts in the column's unit, if it is a second capacity.
    private let unitWatts: Double?
    private let place: Int
    private let isTechnology: Bool
    private let isCountry: Bool
    /// What a "yes" in this column says, such as `Off-grid` or `Wind`.
    private let affirmed: ColumnName
    /// By cell, since a fleet repeats a few texts a million times.
    private let known: Mutex<[String: Statement?]> = Mutex([:])

    /// Nil for a column of free text.
    init?(_ text: String, at place: Int) {
        let name: ColumnName = ColumnName([text])
        isTechnology = Vocabulary.technology.matches(name)
        // A panel's country of origin is another matter.
        isCountry = ["country", "countryname", "pays", "pais", "land"].contains(name.folded.nameKey)
        self.place = place
        affirmed = name
        unitWatts = Self.wattsByUnit[name.terms.filter { !Self.sizes.contains($0) }.joined()]
        let allowed: Set<String> = isTechnology || isCountry ? ColumnName.name : []
        guard !name.has(Self.freeText.subtracting(allowed)) else { return nil }
    }

    /// What a cell says about its device.
    private enum Statement {
        case otherSource
        case connection(isOnGrid: Bool)
        case otherUnit
        case country(String)
        case notOperating
        /// The watts with either decimal mark.
        case capacity([Double])
    }

    private func statement(in cell: String) -> Statement? {
        if let unitWatts {
            let watts: [Double] = DecimalMark.allCases
                .compactMap { (try? DecimalText(cell, .known($0)))?.rounded(places: 6) }
                .map { Double($0) / 1e6 * unitWatts }.filter { $0 > 0 }
            return watts.isEmpty ? nil : .capacity(watts)
        }
        // Serial numbers, dates and amounts say nothing.
        guard (1...200).contains(cell.utf8.count),
            isTechnology || cell.utf8.count(where: DecimalText.isDigit) < 3
        else { return nil }
        return known.withLock { known in
            if let statement = known[cell] { return statement }
            let statement: Statement? = read(cell)
            if known.count < 1_000 { known[cell] = .some(statement) }
            return statement
        }
    }

    private func read(_ cell: String) -> Statement? {
        if isCountry { return Country.named(cell).map { .country($0.code.description) } }
        let idle: Set<String> = ["planned", "underconstruction", "decommissioned", "cancelled"]
        if affirmed.has(["status", "state"]), idle.contains(cell.nameKey) { return .notOperating }
        if let flag = try? TypedValue.flag(cell) {
            if let isOnGrid = Self.connection(affirmed) {
                return .connection(isOnGrid: isOnGrid == flag)
            }
            return flag && Self.isOtherSource(affirmed) && Int(cell) == nil ? .otherSource : nil
        }
        let label: ColumnName = ColumnName([cell])
        guard isTechnology || label.terms.count <= 3 else { return nil }
        if Self.isOtherSource(label) { return .otherSource }
        let isUnit: Bool = affirmed.has(ColumnName.unit)
        if isUnit, ["w", "wp", "mw", "mwp"].contains(cell.nameKey) { return .otherUnit }
        return Self.connection(label).map { .connection(isOnGrid: $0) }
    }

    /// - Throws: if the device's technology is not solar. Other contradictions are doubts.
    func doubt(
        in record: TableRecord, about details: ProtoDeviceDetails
    ) throws(RowProblem) -> Phrase? {
        let cell: String = record.text(place)
        guard let statement = statement(in: cell) else { return nil }
        let arguments: KeyValuePairs<String, any PhraseArgument> = [
            "column": affirmed.text.cell, "text": cell.cell,
        ]
        switch statement {
        case .otherSource where isTechnology && !ColumnName([cell]).isSolar:
            throw record.problem(DeviceColumns.notSolar(cell), column: affirmed.text)
        case .otherSource:
            return Phrase(
                "The column “{column}” says “{text}”, but only solar electricity earns D-RECs.",
                arguments)
        case .country(details.country): return nil
        // The panels may have up to twice the power of their inverter.
        case .capacity(let watts)
        where watts.contains { (0.5...2).contains(Double(details.capacityWatts) / $0) }:
            return nil
        case .country, .notOperating, .capacity:
            return Phrase(
                "The column “{column}” says “{text}”, which contradicts the row.", arguments)
        case .otherUnit:
            return Phrase(
                "The column “{column}” says “{text}”, but the capacity is read in kW.", arguments)
        case .connection(let isOnGrid):
            guard isOnGrid != [.captive, .exportAllowed].contains(details.grid) else { return nil }
            return Phrase(
                """
                The column “{column}” says “{text}”, but the column “gridInterconnection” does not \
                say the same.
                """, arguments)
        }
    }

    private static func isOtherSource(_ label: ColumnName) -> Bool {
        Vocabulary.otherTechnology.matches(label) || Vocabulary.heat.matches(label)
    }

    /// Whether words such as "grid-tied" or "hors réseau" say that a device is on the grid.
    static func connection(_ label: ColumnName) -> Bool? {
        let key: String = label.folded.nameKey
        let isolated: [String] = [
            "offgrid", "nogrid", "standalone", "horsreseau", "aislad", "isolad", "inselanlage",
        ]
        if isolated.contains(where: key.contains) { return false }
        guard Vocabulary.grid.matches(label) || key.contains("grid"), !key.contains("minigrid"),
            !key.contains("microgrid"), Vocabulary.connection.matches(label) || key == "grid"
        else { return nil }
        return !label.has(["not", "no", "non", "nicht", "sin", "sans"])
    }
}
