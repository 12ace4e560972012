import Client
import FormData
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalKit
import Primitives
import Wire

/// The fields that describe a device. Names and values are those of the table of devices, so that
/// forms and files pass the same checks.
enum DeviceFields {
    private static let kinds: KeyValuePairs<String, ProtoDeviceKind> = [
        "Solar Home System": .solarHomeSystem, "Rooftop Solar": .rooftop, "Mini-Grid": .miniGrid,
        "Micro-Grid": .microGrid, "Irrigation Pump": .irrigationPump,
        "Behind-the-Meter": .behindTheMeter, "Grid-Connected with Export": .gridWithExport,
        "Stand-Alone Battery": .standAloneBattery, "Solar Lantern": .lantern, "Other": .other,
    ]
    private static let offTakers: KeyValuePairs<String, ProtoOffTaker> = [
        "Residential": .residential, "Community": .community, "School": .school,
        "Education": .education,
        "Health Facility": .healthFacility, "Commercial": .commercial, "Industrial": .industrial,
        "Agriculture": .agriculture, "Public Sector": .publicSector, "Utility": .utility,
    ]

    /// Nothing is preselected, because a registration is public.
    static var required: [HTML.FormField] {
        let choose = Phrase("Please choose")
        let grid = [("", choose), ("false", Phrase("No")), ("true", Phrase("Yes"))]
        let name = HTML.FormField(
            "externalId", tr("Device name"),
            hint: tr("As in your files of readings: ROOF-1."))
        return [
            name, .init("countryCode", tr("Country"), hint: tr("Its code or name: KEN or Kenya.")),
        ]
            + revisable(blank: choose) + [
                commissioning,
                .init(
                    "gridInterconnection", tr("Connected to the grid"),
                    .choice(grid.map { ($0, $1.localized) })),
            ]
    }

    static var commissioning: HTML.FormField {
        .init(
            "commissioningDate", tr("Commissioning date"), .input("date"),
            hint: tr("Its first day of operation. It is fixed once the device has readings."))
    }

    /// - Parameter blank: the first option of each choice.
    static func revisable(blank: Phrase) -> [HTML.FormField] {
        func choice(_ options: KeyValuePairs<String, some Labelled>) -> HTML.FormField.Control {
            .choice([("", blank.localized)] + options.map { ($0.key, $0.value.label) })
        }
        return [
            .init(
                "latitude", tr("Latitude"),
                hint: tr(
                    "Degrees, north positive: {example}. Homes are shown to half a degree.",
                    ["example": PhraseValue.number("-1.28")])),
            .init(
                "longitude", tr("Longitude"),
                hint: tr(
                    "Degrees, east positive: {example}.",
                    ["example": PhraseValue.number("36.82")])),
            .init(
                "capacity", tr("Capacity, kW"),
                hint: tr(
                    "Of the inverter. A 200 W home system has {example}.",
                    ["example": PhraseValue.number("0.2")])),
            .init("deviceDescription", tr("Device type"), choice(kinds)),
            .init(
                "offTaker",
                tr(
                    "Off-taker"), choice(offTakers), hint: tr("The user of its energy.")),
        ]
    }

    private static var panels: HTML.FormField {
        .init("panelCapacity", tr("Panels’ peak power, kWp"), isRequired: false)
    }

    private static func source(blank: Phrase) -> HTML.FormField {
        .init(
            "dataSource", tr("Its readings come from"),
            .choice(ProtoDataSource.options(or: blank.localized)), isRequired: false)
    }

    /// The changeable details that registration does not require.
    static var further: [HTML.FormField] {
        let unchanged: Phrase = Phrase("Unchanged")
        let types: [(String, String)] = [
            ("", unchanged), ("TC110", Phrase("Ground-mounted")), ("TC120", Phrase("Roof-mounted")),
            ("TC130", Phrase("Floating")), ("TC140", Phrase("A group of devices")),
            ("TC150", Phrase("Concentrating")),
        ].map { ($0, $1.localized) }
        return [
            panels,
            .init(
                "grid", tr("Grid"), .choice(of: ProtoGridConnection.self, or: unchanged.localized)),
            source(blank: unchanged), .init("deviceTypeCode", tr("Technology"), .choice(types)),
        ]
    }

    static var optional: [HTML.FormField] {
        [
            panels, source(blank: Phrase("Please choose")),
            .init(
                "meterSerial", tr("Meter’s serial number"),
                hint: tr("Only a hash of it is published. A meter can be registered once."),
                isRequired: false),
            .init(
                "countsFrom", tr("Counts from"), .input("date"),
                hint: tr(
                    "Only if its earlier energy was certified elsewhere. This cannot be changed."),
                isRequired: false),
            .init(
                "deemedThrough", tr("Deemed through the year"), .input("number"),
                hint: tr("Only if it got certificates at installation, such as Australian STCs."),
                isRequired: false),
            .init("deemedCertificates", tr("Numbers of those certificates"), isRequired: false),
        ]
    }

    /// Asks about a likely mistake.
    static var confirmation: HTML.FormField {
        let answers = [
            ("no", Phrase("No, let me correct it").localized),
            ("yes", Phrase("Yes, record it as it is").localized),
        ]
        return .init("accept", tr("Is that right?"), .choice(answers))
    }

    // MARK: Reading forms

    /// - Throws: `RowProblem` that names the field.
    static func row(_ values: FormValues) throws -> DeviceRow {
        let cells = try (required + optional).map { ($0.name, try cell($0.name, values) ?? "") }
        let row = try DeviceCells.row(cells + [("fuelCode", "ES100"), ("deviceTypeCode", "TC120")])
        guard LedgerLimits.capacityWatts.contains(row.details.capacityWatts) else {
            let most = PhraseValue.number(LedgerLimits.capacityWatts.upperBound.thousandth)
            throw problem(
                "capacity", Phrase("Enter more than 0 and at most {most} kW.", ["most": most]))
        }
        return row
    }

    /// Empty fields change nothing.
    static func revised(_ old: ProtoDeviceDetails, by values: FormValues, now: Timestamp) throws
        -> ProtoDeviceDetails
    {
        var details = old
        if let day = try start("commissioningDate", values, now: now) {
            details.commissioned = day.rawValue
        }
        if let grid = ProtoGridConnection(typed: values["grid"]) { details.grid = grid }
        if let source = ProtoDataSource(typed: values["dataSource"]) { details.source = source }
        var revision = DeviceRevision()
        revision.panelCapacity = try cell("panelCapacity", values)
        revision.type = values.filled("deviceTypeCode")
        revision.capacity = try cell("capacity", values)
        revision.latitude = try cell("latitude", values)
        revision.longitude = try cell("longitude", values)
        revision.kind = values.filled("deviceDescription")
        revision.offTaker = values.filled("offTaker")
        details = try revision.applied(to: details)
        guard details != old else {
            throw problem("latitude", Phrase("Nothing would change. Enter a new value."))
        }
        return details
    }

    /// The time from which a change applies; nil for now.
    static func start(_ name: String, _ values: FormValues, now: Timestamp) throws -> Timestamp? {
        guard let text = values.filled(name) else { return nil }
        guard let start = Moment(argument: text)?.timestamp else {
            throw problem(name, Phrase("Enter a day, such as 2026-07-01."))
        }
        // No earlier change can follow it, and it cannot be undone.
        guard start.rawValue < now.rawValue + 366 * Timestamp.secondsPerDay else {
            throw problem(name, Phrase("That is more than a year ahead: is the year right?"))
        }
        return start
    }

    static func problem(_ field: String, _ message: Phrase) -> RowProblem {
        RowProblem(line: 1, column: field, message: message)
    }

    /// A field's value as a file would have it, whatever the page's language.
    private static func cell(_ name: String, _ values: FormValues) throws -> String? {
        guard let text = values.filled(name) else { return nil }
        if name == "countryCode" { return Country.named(text)?.code.description ?? text }
        guard ["capacity", "panelCapacity", "latitude", "longitude"].contains(name) else {
            return text
        }
        let digits: String
        do {
            digits = try LocalNumber.canonical(text)
        } catch {
            // The importer also knows units and compass points, and explains all else.
            guard case .ambiguous(_, let fraction) = error else { return text }
            guard name.hasSuffix("itude") else { throw problem(name, error.phrase) }
            digits = fraction
        }
        return LocalNumber.text(decimal: digits, in: .plain)
    }
}
