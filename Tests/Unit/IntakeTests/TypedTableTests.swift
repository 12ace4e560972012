import Intake
import Primitives
import Testing

/// A table that people have typed in or changed: the same reads, or the row that is wrong.
@Suite("Tables that people have changed")
struct TypedTableTests {
    private func energies(_ text: String) throws -> [String] {
        var options = ReadOptions()
        options.deviceExternalID = ExternalID("roof")
        return try TestFiles.reads(text, options).map {
            switch $0 {
            case .success(let read): "\(read.end) \(read.nanoWattHours.rawValue / 1_000_000_000)"
            case .failure(let problem): "line \(problem.line)"
            }
        }
    }

    private static let plain = """
        Date;PV (kWh);Own use (kWh)
        2025-06-01;18.25;6.5
        2025-06-02;17.5;5.5
        2025-06-03;21;7

        """

    @Test(
        "The same reads come out",
        arguments: [
            ("Date;PV;Own use\n;[kWh];[kWh]\n\n", "2025-06-01;18.25;6.5"),
            ("\"Date\nUTC\";PV (kWh);Own use\n", "2025-06-01;18.25;6.5"),
            ("Date;PV (kWh);Own use\n", "２０２５-06-01;１８．25;٦.5"),
        ])
    func same(header: String, first: String) throws {
        let text = header + first + "\n2025-06-02;17.5;5.5\n2025-06-03;21;7\n"
        #expect(try energies(text) == energies(TypedTableTests.plain))
        #expect(try energies(text).first == "2025-06-02T00:00:00Z 18250")
    }

    @Test("A first value that is none is a row that is refused, not a part of the header")
    func firstRow() throws {
        let text = TypedTableTests.plain.replacing("18.25", with: "about 18")
        #expect(try energies(text).contains("line 2"))
        #expect(try energies(text).count == 3)
    }

    @Test("What was generated stays the column that says so, whatever the others look like")
    func generatedColumn() throws {
        let text = "Date;PV (kWh);Own use (kWh)\n2025-06-01;about 18;6.5\n"
        #expect(try energies(text) == ["line 2"])
        let units = "Day;PV Yield (kWh);Inverter Yield (kWh)\n;kWh;kWh\n2025-06-01;19;18.25\n"
        #expect(try energies(units) == ["2025-06-02T00:00:00Z 18250"])
    }

    @Test("The end of a window may stand before its start")
    func order() throws {
        let text = "kWh,END TIME,START TIME,DATE\n1.5,11:00,10:00,2025-06-01\n"
        #expect(try energies(text) == ["2025-06-01T11:00:00Z 1500"])
    }

    @Test(
        "Days that a spreadsheet has counted are named, and not read",
        arguments: ["Date,kWh\n45809,12\n45810.25,13", "kWh,Date\n12,45809\n13,45810"])
    func dayNumbers(_ text: String) {
        #expect(throws: IntakeError.dayNumbers("45809")) { try TestFiles.reads(text) }
    }
}

extension TypedTableTests {
    @Test(
        "A window ends with its last day where people write it so, and before it otherwise",
        arguments: [
            ("01/11/2025", "30/11/2025", "2025-12-01"), ("01.11.2025", "01.12.2025", "2025-12-01"),
            ("13/11/2025", "13/11/2025", "2025-11-14"), ("2025-11-03", "2025-11-05", "2025-11-05"),
        ])
    func lastDay(from: String, to: String, end: String) throws {
        let text = "Site;From;To;Energy (kWh)\nRoof;\(from);\(to);12\n"
        var options = ReadOptions()
        options.dateOrder = .dayFirst
        let read = try #require(try TestFiles.reads(text, options).first).get()
        #expect(read.end.description.hasPrefix(end))
    }
}
