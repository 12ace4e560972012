import Commands
import Foundation
import Ledger
import Primitives
import SampleNetworks
import Testing

/// Founding documents on disk; what a document may say is tested with the ledger.
@Suite("Genesis files")
struct GenesisFileTests {
    private let directory: Directory
    private let document = SampleNetwork.document()

    init() throws { directory = try Directory() }

    @Test("A document is written once and read back")
    func roundTrip() throws {
        let path = directory.path + "/genesis.json"
        try GenesisFile.write(document, to: path)
        #expect(try GenesisFile.load(path) == document)
        #expect(failure { try GenesisFile.write(document, to: path) } == "\(path) already exists")
        var bad = document
        bad.name = "No Name"
        let other = directory.path + "/other.json"
        #expect(failure { try GenesisFile.write(bad, to: other) }?.contains("name") == true)
        #expect(!FileManager.default.fileExists(atPath: other))
    }

    @Test(
        "What is no document is refused with file and place",
        arguments: [
            ("", "byte 0"), ("{", "byte 1"), ("[]", "must be an object"), ("{}", "is missing"),
            ("{\"format\":\"x\"}", "format"), ("{\"x\":1}", "x: is not known"), ("1.5", "byte 0"),
            ("{\"a\":1,\"a\":2}", "twice"), ("\u{FEFF}{}", "byte 0"), ("{} {}", "byte 3"),
            (String(repeating: "[", count: 1_000), "too deeply"),
        ])
    func bad(text: String, problem: String) throws {
        let path = try directory.file("bad.json", text)
        let said = failure { _ = try GenesisFile.load(path) }
        #expect(said?.hasPrefix("\(path): genesis") == true)
        #expect(said?.contains(problem) == true, "\(said ?? "accepted")")
    }

    @Test("What is not there, no file or far too large is refused")
    func unreadable() throws {
        for (path, reason) in [
            ("\(directory.path)/missing.json", "No such file or directory"),
            (directory.path, "Is a directory"), ("", "Is a directory"),
        ] {
            #expect(
                failure { _ = try GenesisFile.load(path) } == "cannot read \(path): \(reason)")
        }
        let blanks = [UInt8](repeating: 0x20, count: GenesisDocument.byteLimit + 1)
        let large = try directory.file("large.json", blanks)
        #expect(failure { _ = try GenesisFile.load(large) }?.contains("larger than") == true)
        let binary = try directory.file("binary.json", [0xff, 0xfe, 0x00])
        #expect(failure { _ = try GenesisFile.load(binary) }?.hasPrefix(binary) == true)
    }

    @Test("Yields are read in any order, with a source that has commas")
    func yields() throws {
        let path = try directory.file(
            "yields.csv", "country,kwh_per_kwp,source\r\nZAF,1800,a, b\r\n\r\nIND,1500,c")
        let yields = try YieldTable.yields(in: path)
        #expect(yields.map(\.country.description) == ["IND", "ZAF"])
        #expect(yields.map(\.kwhPerKwp) == [1_500, 1_800] && yields[1].source == "a, b")
    }

    @Test("Month factors follow the source: all twelve, or none")
    func yieldsWithMonths() throws {
        let names = "jan feb mar apr may jun jul aug sep oct nov dec".split(separator: " ")
        let header = "country,kwh_per_kwp,source" + names.map { ",\($0)_ppm" }.joined() + "\n"
        let months = (1...12).map { ",\($0)" }.joined()
        let rows = "DEU,1081,a, b\(months)\nKEN,1644,c" + String(repeating: ",", count: 12)
        let yields = try YieldTable.yields(in: try directory.file("months.csv", header + rows))
        #expect(yields.map(\.monthFactorsPpm) == [Array(1...12), []])
        #expect(yields.map(\.source) == ["a, b", "c"])
        for wrong in ["IND,1,a\(months.dropLast(2))", "IND,1,a,1,2", "DEU,1,a\(months)"] {
            let path = try directory.file("wrong.csv", header + rows + "\n" + wrong)
            #expect(throws: (any Error).self) { try YieldTable.yields(in: path) }
        }
    }

    @Test("Yields are read as a spreadsheet saves them")
    func spreadsheetYields() throws {
        let text =
            "\u{FEFF}Yields 2026;;\r\nSource;Country;kWh per kWp\r\nown;Kenya;1 650\r\n;;\r\n"
        let yields = try YieldTable.yields(in: try directory.file("yields.csv", text))
        #expect(yields.map { "\($0.country) \($0.kwhPerKwp) \($0.source)" } == ["KEN 1650 own"])
    }

    @Test(
        "A yield that cannot be read is named by its line",
        arguments: [
            ("IND", ": country,kwh_per_kwp,source expected"),
            ("IND,1500", ": country,kwh_per_kwp,source expected"),
            ("IND,,x", ": country,kwh_per_kwp,source expected"),
            ("xx,1500,x", ", country: no such country"), (",1500,x", ", country: no such country"),
            ("IND;1500;x", ", country: no such country"),
            ("IND,-1,x", ", kwh_per_kwp: “-1” is negative"),
            ("IND,1500.5,x", ", kwh_per_kwp: “1500.5” is not a whole number"),
            ("IND,18446744073709551616,x", ", kwh_per_kwp: “18446744073709551616” is too large"),
            ("IND,0x10,x", ", kwh_per_kwp: “0x10” is not a number"),
            ("ZAF,2,b", ": ZAF appears twice"),
        ])
    func badYields(line: String, problem: String) throws {
        let path = try directory.file("yields.csv", "country,kwh_per_kwp,source\nZAF,1,a\n" + line)
        #expect(failure { _ = try YieldTable.yields(in: path) } == "\(path), line 3\(problem)")
    }
}
