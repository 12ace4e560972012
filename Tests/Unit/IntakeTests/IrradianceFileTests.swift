import Foundation
import Mutations
import Testing

@testable import Intake

@Suite("Files of irradiance")
struct IrradianceFileTests {
    /// 2024-03-01
    private static let day = 19_783

    private static func power(unit: String, clock: String = "LST", _ table: String) -> String {
        """
        -BEGIN HEADER-
        NASA/POWER Source Native Resolution Data
        Dates (month/day/year): 03/01/2024 through 03/02/2024 in \(clock)
        Location: latitude  -1.29   longitude 120.5
        The value for missing source data: -999
        Parameter(s):
        ALLSKY_SFC_SW_DWN     CERES SYN1deg All Sky Surface Shortwave Downward Irradiance (\(unit))
        -END HEADER-
        \(table)
        """
    }

    /// The hours of the local day at 120.5° east, by their day and hour in UTC. Ten of them have
    /// 500 W/m².
    private static let hours = (16..<40).map {
        (day: $0 / 24, hour: $0 % 24, watts: (23..<33).contains($0) ? 500 : 0)
    }

    private static let pvgisRows = hours.map {
        String(
            format: "2024%04d:%02d30,%d.0,0,25,1,0\n", $0.day == 0 ? 229 : 301, $0.hour, $0.watts)
    }

    @Test(arguments: ["Slope: 20 deg.\n" + "time,G(i)", "time(UTC),G(h)", "year,month,H(h)_m"])
    func `a tilted plane, a typical year and months are refused by their line`(head: String) throws
    {
        let text = "Latitude: -1.29\nLongitude: 120.5\n\(head)\n" + Self.pvgisRows.joined()
        let problem = #expect(throws: RowProblem.self) {
            try IrradianceFile(TableFile(bytes: Array(text.utf8)))
        }
        #expect(problem?.line == 3)
    }

    @Test func `a day's mean power is read, unless the day is in UTC far from Greenwich`() throws {
        func read(_ clock: String) throws -> [[Int: Double]] {
            let text = Self.power(
                unit: "W/m^2", clock: clock, "YEAR,MO,DY,ALLSKY_SFC_SW_DWN\n2024,3,1,250\n")
            return Array(try IrradianceFile(TableFile(bytes: Array(text.utf8))).days.values)
        }
        #expect(try read("LST") == [[Self.day: 6]])
        #expect(throws: RowProblem.self) { try read("UTC") }
    }

    private static let files = [
        "latitude,longitude,date,wh_per_m2\n-1.29,120.5,2024-03-01,5000\n-1.29,120.5,2024-03-02,\n",
        "\u{FEFF}Date;Latitude;Longitude;Wh_per_m2\r\n01.03.2024;-1,29;120,5;5000,0\r\n",
        power(
            unit: "kW-hr/m^2/day",
            "YEAR,MO,DY,T2M,ALLSKY_SFC_SW_DWN\n2024,3,1,21.5,5.0\n2024,3,2,20.1,-999\n"),
        power(unit: "MJ/m^2/day", "YEAR,DOY,ALLSKY_SFC_SW_DWN\n2024,61,18.0\n"),
        power(
            unit: "Wh/m^2", clock: "UTC",
            "YEAR,MO,DY,HR,ALLSKY_SFC_SW_DWN\n"
                + hours.map { "2024,\($0.day == 0 ? "2,29" : "3,1"),\($0.hour),\($0.watts)\n" }
                .joined()),
        """
        Latitude (decimal degrees):\t-1.290
        Longitude (decimal degrees):\t120.500
        Elevation (m):\t12
        Radiation database:\tPVGIS-ERA5


        Slope: 0 deg.
        Azimuth: 0 deg.
        time,G(i),H_sun,T2m,WS10m,Int
        \(pvgisRows.joined())20240301:1630,0.0,0.0,25.1,1.4,0.0

        G(i): Global irradiance on the inclined plane (W/m2)
        """,
    ]

    private func read(_ text: String) throws -> IrradianceFile {
        try IrradianceFile(TableFile(bytes: Array(text.utf8)))
    }

    @Test("Every layout gives the same day", arguments: files.indices)
    func layouts(index: Int) throws {
        let days = try read(Self.files[index]).days
        #expect(Array(days.keys) == [IrradianceFile.Place(latitude: -1.29, longitude: 120.5)])
        #expect(days.values.first?.mapValues { ($0 * 1_000).rounded() } == [Self.day: 5_000])
    }

    @Test(
        "A wrong file is refused with its cause",
        arguments: [
            ("1,2,2024-03-01,5000\n1,2,2024-03-01,5000", "appear twice"),
            ("1,2,2024-03-01,18000000", "Check the unit"),
            ("1,2,2024-03-01,5.2", "No whole day"), ("120,2,2024-03-01,5000", "out of range"),
            ("1,2,2024-03-01,sunny", "sunny"),
        ])
    func refusals(rows: String, cause: String) {
        let error = #expect(throws: (any Error).self) {
            try read("latitude,longitude,date,wh_per_m2\n" + rows)
        }
        #expect(error.map { "\($0)".contains(cause) } == true, "\(String(describing: error))")
    }

    @Test("Damaged files are refused, or give possible days", arguments: TestTier.seeds(3))
    func damaged(seed: UInt64) {
        var random = SmallRandom(seed: seed)
        let alphabet = Array("0123456789-.,:e\n".utf8)
        for _ in 0..<100 {
            var bytes = Array(Self.files[Int(random.below(UInt64(Self.files.count)))].utf8)
            for _ in 0..<3 {
                bytes[Int(random.below(UInt64(bytes.count)))] =
                    alphabet[Int(random.below(UInt64(alphabet.count)))]
            }
            let days = (try? IrradianceFile(TableFile(bytes: bytes)))?.days ?? [:]
            #expect(days.values.allSatisfy { $0.values.allSatisfy((0...14).contains) })
        }
    }
}
