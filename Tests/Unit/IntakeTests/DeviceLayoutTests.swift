import Intake
import Localization
import Primitives
import Testing
import Wire

@Suite("Devices from CSV")
struct DeviceLayoutTests {
    private static let header =
        "externalId,latitude,longitude,countryCode,fuelCode,"
        + "deviceTypeCode,capacity,commissioningDate,gridInterconnection,offTaker,"
        + "deviceDescription,organizationId,SDGBenefits"
    private static let good = [
        "externalId": "D 1", "latitude": "-1.2349", "longitude": "36.965", "countryCode": "ken",
        "fuelCode": "ES100", "deviceTypeCode": "TC120", "capacity": "187.5",
        "commissioningDate": "2022-11-03T00:00:00.000Z", "gridInterconnection": "TRUE",
        "offTaker": "Industrial", "deviceDescription": "Rooftop Solar", "SDGBenefits": "7;9",
    ]

    private func read(_ changes: [String: String] = [:]) throws -> RowFile<DeviceLayout>.Item {
        let row = DeviceLayoutTests.good.merging(changes) { $1 }
        let cells = DeviceLayoutTests.header.split(separator: ",").map { row[String($0)] ?? "" }
        let text = DeviceLayoutTests.header + "\n" + cells.joined(separator: ",")
        return try #require(try TestFiles.devices(text).first)
    }

    @Test("A device is mapped to what the ledger takes")
    func mapped() throws {
        let row = try #require(try read().value)
        #expect(row.line == 2)
        #expect(row.externalID.text == "D 1")
        let details = row.details
        #expect(details.country == "KEN")
        #expect((details.fuelCode, details.typeCode) == (100, 120))
        #expect(details.capacityWatts == 187_500)
        #expect(Timestamp(details.commissioned).description == "2022-11-03T00:00:00Z")
        #expect((details.grid, details.offTaker, details.kind) == (.captive, .industrial, .rooftop))
        #expect(details.source == .notStated)
        #expect((details.latitudeE2, details.longitudeE2) == (-123, 3_697))
        #expect(details.meterHash.isEmpty && details.meterKey.isEmpty)
        #expect(details.profileRoot.isEmpty)
        #expect(
            row.profile.map(\.name)
                == ["externalId", "latitude", "longitude", "deviceDescription", "SDGBenefits"])
        #expect(
            row.profile.map(\.value)
                == ["D 1", "-1.2349", "36.965", "Rooftop Solar", "7;9"])
    }

    @Test(
        "The kind follows the description; older rules get a guess from size and grid",
        arguments: [
            ("Ground Mount Solar", "true", "50", ProtoDeviceKind.behindTheMeter),
            ("ground-mount solar", "no", "50", .miniGrid),
            ("Mini Grid", "false", "50", .miniGrid), ("Micro-Grid", "", "50", .microGrid),
            ("Solar Home System", "", "0.2", .solarHomeSystem),
            ("Irrigation Pump", "", "5.5", .irrigationPump), ("Lantern", "", "0.005", .lantern),
            ("Stand-Alone Battery", "", "5", .standAloneBattery), ("Other", "", "5", .other),
            ("", "", "0.01", .lantern), ("", "", "0.011", .solarHomeSystem),
            ("", "", "1", .solarHomeSystem), ("", "", "1.001", .microGrid),
            ("", "", "10", .microGrid), ("", "", "10.001", .miniGrid), ("", "true", "1", .rooftop),
        ])
    func kinds(text: String, grid: String, capacity: String, kind: ProtoDeviceKind) throws {
        let row = try read([
            "deviceDescription": text, "gridInterconnection": grid, "capacity": capacity,
        ])
        #expect(row.value?.details.kind == (text.isEmpty ? .notStated : kind))
        #expect(row.value?.details.forOlderRules.kind == kind)
    }

    @Test("A device with export is one that may export")
    func export() throws {
        let row = try read(["deviceDescription": "Grid-connected with export"])
        #expect(row.value?.details.kind == .gridWithExport)
        #expect(row.value?.details.grid == .exportAllowed)
    }

    @Test(
        "Every off-taker is known, blank is not stated",
        arguments: [
            ("School", ProtoOffTaker.school), ("education", .education),
            ("HealthFacility", .healthFacility), ("Residential", .residential),
            ("COMMERCIAL", .commercial), ("Public Sector", .publicSector),
            ("Agriculture", .agriculture), ("Utility", .utility),
            ("Off-Grid Community", .community), ("", .notStated),
        ])
    func offTakers(text: String, offTaker: ProtoOffTaker) throws {
        #expect(try read(["offTaker": text]).value?.details.offTaker == offTaker)
    }

    @Test(
        "Positions are rounded, to half degrees for homes and below 10 kW",
        arguments: [
            ("90", "10", "", 9_000), ("-90.000", "10", "", -9_000), ("0.005", "10", "", 1),
            ("0.00499", "10", "", 0), ("-0.005", "10", "", -1), ("1.2", "9.999", "", 100),
            ("1.25", "9.999", "", 150), ("-1.2499", "9.999", "", -100),
            ("1.76", "50", "Residential", 200),
        ])
    func positions(text: String, capacity: String, offTaker: String, expected: Int32) throws {
        let row = try read(["latitude": text, "capacity": capacity, "offTaker": offTaker])
        #expect(row.value?.details.latitudeE2 == expected)
    }

    @Test("What the ledger has a rule for is passed on", arguments: ["319", "0", "99999"])
    func passedOn(capacity: String) throws {
        #expect(try read(["capacity": capacity]).value != nil)
    }

    @Test(
        "A value that cannot be read is refused with its column",
        arguments: [
            ("externalId", "", "no external id"), ("externalId", "a/b", "“a/b”"),
            ("externalId", String(repeating: "x", count: 65), "1 to 64"),
            ("latitude", "90.0001", "beyond 90"), ("longitude", "-180.01", "beyond 180"),
            ("latitude", "1°", "not a number"), ("latitude", "", "no value"),
            ("countryCode", "KX", "is not a country"), ("fuelCode", "Diesel", "is not solar"),
            ("fuelCode", "PV + wind", "is not solar"), ("fuelCode", "100", "is not solar"),
            ("fuelCode", "ES1", "ES with"), ("deviceTypeCode", "TC12", "TC with three digits"),
            ("deviceTypeCode", "TC+12", "TC with"), ("capacity", "12.3456", "finer than a watt"),
            ("capacity", "-1", "negative"), ("capacity", "250 kW", "not a number"),
            ("capacity", "18446744073709551.616", "beyond 2⁶⁴"),
            ("commissioningDate", "", "no time"),
            ("commissioningDate", "2022-13-01", "not a date in"),
            ("commissioningDate", "2022-11-03T25:00:00Z", "not a date or time"),
            ("commissioningDate", "1969-12-31", "not a date in"),
            ("gridInterconnection", "maybe", "neither true nor false"),
            ("offTaker", "Nobody", "must be one of"),
            ("deviceDescription", "Windmill", "must be one of"),
        ])
    func refused(column: String, text: String, message: String) throws {
        let problem = try #require(try read([column: text]).problem)
        #expect((problem.line, problem.column) == (2, column))
        #expect(problem.message.description.contains(message))
    }

    @Test("Missing mandatory columns are one error that names them all")
    func missingColumns() {
        #expect(
            throws: IntakeError.missingColumns(
                ["capacity", "commissioningDate"],
                layout: "externalId,latitude,longitude,countryCode,capacity,commissioningDate")
        ) { try TestFiles.devices("EXTERNALID,longitude,Latitude,countrycode\n") }
        #expect(throws: IntakeError.duplicateColumn("capacity")) {
            try TestFiles.devices(DeviceLayoutTests.header + ",Capacity\n")
        }
    }
}

extension DeviceLayoutTests {
    @Test("Columns are found however their words are spaced, and a typeset minus counts")
    func spacedNames() throws {
        let text =
            "External Id,Lat,Lon,Country Code,Capacity,Commissioning date,Fuel type\n"
            + "a,\u{2212}1.28,36.82,KEN,20,2024-01-01,Solar PV"
        let details = try #require(try TestFiles.devices(text).first).get().details
        #expect((details.latitudeE2, details.fuelCode) == (-128, 100))
    }

    @Test(
        "Names lose their accents, and are the same in each file",
        arguments: [
            ("Dorfschule Süd", "Dorfschule Sud"), ("Su\u{308}d", "Sud"), ("Straße 7", "Strasse 7"),
            ("Côte-d’Or", "Cote-dOr"), ("roof_1", "roof_1"), ("屋根", "屋根"), ("a/b", nil),
            ("छत पूर्व", "छत पूर्व"), ("Краи\u{306} 2", "Край 2"), ("a\u{202E}b", nil), ("☀", nil),
            ("Toit d'Abidjan", "Toit dAbidjan"), ("Toit d’Abidjan", "Toit dAbidjan"),
            ("Dach (Süd) #1", "Dach Sud 1"),
        ])
    func accents(written: String, name: String?) {
        #expect(ExternalID(written: written)?.text == name)
    }
}

extension DeviceLayoutTests {
    private func devices(_ text: String) throws -> [DeviceRow] {
        try TestFiles.devices(text).map { try $0.get() }
    }

    @Test("A table with a title, and with the words that people have for its columns")
    func ownWords() throws {
        let rows = try devices(
            """
            Our devices 2025;;;;;;
            ;;;;;;
            Name;Country;Latitude;Longitude;Size (kW);Works since;Connected to the grid
            École Nord;Kenya;-1.28;36.82;24,5;01/09/2025;yes
            Clinic;KEN;-1.3;36.8;5;31/10/2025;no
            """)
        #expect(rows.map(\.externalID.text) == ["Ecole Nord", "Clinic"])
        // The second date shows that the day comes first in both.
        #expect(
            rows.map { Timestamp($0.details.commissioned).description.prefix(10) } == [
                "2025-09-01", "2025-10-31",
            ])
        #expect(rows.map(\.details.capacityWatts) == [24_500, 5_000])
        #expect(rows.map(\.details.grid) == [.captive, .offGrid])
        #expect(rows.map(\.details.fuelCode) == [100, 100])
    }

    @Test("A date that may be two days is asked about, with both")
    func openDate() throws {
        let text = """
            externalId,countryCode,latitude,longitude,capacity,commissioningDate
            A,KEN,-1.28,36.82,5,01/09/2025
            """
        let problem = #expect(throws: RowProblem.self) { try devices(text) }
        #expect(problem?.message.description.contains("can be 2025-09-01 or 2025-01-09") == true)
    }

    @Test(
        "An unread column cannot hide a contradiction",
        arguments: [
            ("Technology", "Wind turbine", "refused"), ("Tecnología", "Biomasa", "refused"),
            ("Category", "Hydro", "doubt"), ("Technology", "Solar-diesel hybrid", "doubt"),
            ("Connection", "Grid-tied", "doubt"), ("Raccordé au réseau", "oui", "doubt"),
            ("Off-grid", "no", "doubt"), ("Unit", "Wp", "doubt"), ("Technology", "Mono-Si", "fine"),
            ("Connection", "Off-grid", "fine"), ("Country name", "Uganda", "doubt"),
            ("Pays", "Kenya", "fine"), ("Status", "Planned", "doubt"),
            ("Village", "Wind Hill", "fine"), ("Capacity (W)", "5", "doubt"),
            ("Capacity (W)", "5000", "fine"), ("Size MWp", "5", "doubt"),
            ("Panel power (W)", "400", "fine"),
        ])
    func unreadColumns(name: String, cell: String, expected: String) throws {
        let text = """
            name,lat,lon,country,kW,since,grid,\(name)
            A,-1.15,36.96,KEN,5,2023-01-15,false,\(cell)
            """
        let row = try #require(try TestFiles.devices(text).first).value
        #expect(row.map { $0.doubts.isEmpty ? "fine" : "doubt" } ?? "refused" == expected)
    }
}
