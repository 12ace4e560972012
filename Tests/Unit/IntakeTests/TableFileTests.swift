import Foundation
import Intake
import Primitives
import Testing
import Wire

@Suite("Tables in files")
struct TableFileTests {
    private func real(_ name: String) -> URL { URL(filePath: "\(TestFiles.realData)/\(name)") }
    private func sample(_ name: String) -> URL { TestFiles.sample.appending(path: name) }

    /// Writes bytes into a file for as long as `body` runs.
    private func withFile<Value>(
        _ bytes: some Sequence<UInt8>, _ body: (String) throws -> Value
    ) throws -> Value {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).csv")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(bytes).write(to: file)
        return try body(file.path)
    }

    private func fields(_ path: String) throws -> [[String]] {
        var records = try TableFile(path: path).records()
        var fields: [[String]] = []
        while let found = try records.next() { fields += found.compactMap { $0.value?.fields } }
        return fields
    }

    @Test("Written cells stay whole if a combining mark follows their special characters")
    func combiningMarks() throws {
        let rows = [["name", "note"], ["a\"\u{301},=1+1", "b<\u{338}c&\u{301}"]]
        #expect(try withFile(DelimitedText.bytes(of: rows), fields) == rows)
        try withFile([]) { path in
            try WorkbookFile.write(rows, sheet: "Devices", to: path)
            #expect(try fields(path) == rows)
        }
    }

    @Test("Batches keep order and size, and progress reaches the end of the file")
    func batches() throws {
        let rows = (0..<10_000).map { "d,2022-01-01T00:00:00Z,2022-01-02T00:00:00Z,\($0)" }
        let text = "device,start,end,wh\n" + rows.joined(separator: "\n")
        try withFile(text.utf8) { path in
            var reads = try ReadRows(ReadFile(TableFile(path: path)), batchSize: 3_000)
            var (sizes, lines): ([Int], [Int]) = ([], [])
            while let batch = try reads.nextBatch() {
                sizes.append(batch.count)
                lines += batch.compactMap { $0.value?.line }
            }
            #expect(sizes == [3_000, 3_000, 3_000, 1_000])
            #expect(lines == Array(2...10_001))
            #expect(reads.position == UInt64(text.utf8.count))
        }
    }

    @Test(
        "A file that is not there or is a folder is told as unreadable",
        arguments: [("none", "No such file or directory"), (".", "Is a directory")])
    func unreadable(name: String, reason: String) {
        let path = TestFiles.repository.appending(path: name).path
        let error = #expect(throws: IntakeError.self) { try TableFile(path: path) }
        #expect(error?.code == "intake.unreadable")
        #expect(error?.description == "\(path) cannot be read: \(reason).")
    }

    @Test(
        "A file that is no table is told by its first bytes",
        arguments: [
            (Array("\u{89}PNG".unicodeScalars.map { UInt8($0.value) }), "picture"),
            (Array("%PDF-1.7".utf8), "PDF"), ([0xD0, 0xCF, 0x11, 0xE0], "password"),
            (Array("\n<!DOCTYPE html><html>".utf8), "web page"), ([0x50, 0x4B, 3, 4], "damaged"),
            ([0x61, 0, 0, 0x62, 1, 2, 3], "not a text file"), ([0x1F, 0x8B, 8, 0, 1], "damaged"),
        ] as [([UInt8], String)])
    func unsuitable(bytes: [UInt8], advice: String) throws {
        try withFile(bytes) { path in
            let error = #expect(throws: IntakeError.self) { try TableFile(path: path) }
            #expect(error?.code == "intake.unsuitable")
            #expect(error?.description.contains(advice) == true)
        }
    }

    private static let table = [["Zähler", "kWh"], ["2025-06-01", "1,5"], ["2025-06-02", "2,5"]]

    @Test(
        "A table is the same in every form that spreadsheets save",
        arguments: [";", "\t", "|", ","], ["\n", "\r\n", "\r"])
    func forms(separator: String, lineEnd: String) throws {
        let lines = TableFileTests.table.map { row in
            row.map { $0.contains(separator) ? "\"\($0)\"" : $0 }.joined(separator: separator)
        }
        let text = lines.joined(separator: lineEnd) + lineEnd
        let utf16 = Array(text.utf16)
        let encodings: [[UInt8]] = [
            Array(text.utf8), [0xEF, 0xBB, 0xBF] + Array(text.utf8),
            Array("sep=\(separator)\(lineEnd)\(text)".utf8),
            text.unicodeScalars.map { UInt8($0.value) },
            [0xFF, 0xFE] + utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] },
            [0xFE, 0xFF] + utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] },
            utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] },
        ]
        for bytes in encodings {
            #expect(try withFile(bytes, fields) == TableFileTests.table)
        }
    }

    @Test(
        "The files of the platform's users are read",
        .disabled(if: TestFiles.realData.isEmpty, "DREC_DATA is not set"))
    func sharedReads() throws {
        let candi = try TestFiles.reads(real("candi.csv")).compactMap(\.value)
        #expect(candi.count == 60)
        #expect(Set(candi.map(\.externalID)).count == 7)
        let perWattHour = NanoWattHours.perWattHour
        #expect(candi.count { $0.nanoWattHours.rawValue % perWattHour != 0 } == 8)
        let whole = WholeRead.reads(of: candi, carries: [:])
        let exact = candi.reduce(UInt128(0)) { $0 + $1.nanoWattHours.rawValue }
        let open = whole.carries.values.reduce(UInt128(0)) {
            $0 + UInt128($1.remainderNanoWattHours)
        }
        let sum = whole.reads.reduce(UInt128(0)) { $0 + UInt128($1.wattHours.rawValue) }
        #expect(sum * perWattHour + open == exact)

        let distributed = try TestFiles.reads(real("distributed-energy.csv"))
        #expect(distributed.compactMap(\.value).count == 21)
        #expect(distributed.first?.value?.nanoWattHours.wattHours == WattHours(412_000))

        let options = ReadOptions(deviceExternalID: ExternalID("inverter"))
        let inverter = try TestFiles.reads(real("inverter-27kw-hourly.csv"), options)
        let lines = try String(contentsOf: real("inverter-27kw-hourly.csv"), encoding: .utf8)
            .split(whereSeparator: \.isNewline).count
        #expect(inverter.compactMap(\.value).count == lines - 1)
        #expect(inverter.allSatisfy { $0.value.map { $0.start != nil } == true })
    }

    @Test(
        "The platform's device files are read",
        .disabled(if: TestFiles.realData.isEmpty, "DREC_DATA is not set"))
    func sharedDevices() throws {
        let candi = try TestFiles.devices(real("candi-devices.csv"))
            .compactMap(\.value)
        #expect(candi.map(\.externalID.text) == ["GIV", "GPI", "HIT", "SCH", "TR2", "TRB"])
        #expect(candi[0].details.capacityWatts == 319_000)
        let distributed = try TestFiles.devices(real("distributed-energy-devices.csv"))
            .compactMap(\.value)
        #expect(distributed.map(\.details.kind) == [.miniGrid, .miniGrid, .rooftop])
        let template = try TestFiles.devices(real("device-bulk-upload-template.csv")).compactMap(
            \.value)
        #expect(template.map(\.details.kind) == [.notStated, .notStated])
        #expect(template.map(\.details.latitudeE2) == [3_405, 4_071])
    }

    @Test("The product's own samples are read")
    func samples() throws {
        let devices = try TestFiles.devices(sample("devices.csv"))
        #expect(devices.count == 12)
        #expect(devices.allSatisfy { $0.value != nil })
        let daily = try TestFiles.reads(sample("reads-daily.csv"))
        #expect(daily.compactMap(\.value).count == 676)
        let hourly = try TestFiles.reads(sample("reads-hourly.csv"))
        #expect(hourly.compactMap(\.value).count == 1_008)
        // The other rows of the file are well formed: to refuse them is the ledger's business.
        let refused = try TestFiles.reads(sample("reads-refused.csv"))
        #expect(refused.count == 7)
        #expect(refused.compactMap(\.problem).map(\.line) == [5, 7])
    }
}
