import Foundation
import Intake
import Primitives
import Testing
import Wire

/// What portals, loggers and other programs save, in the shape in which they do.
@Suite("Exports of others")
struct ExportTests {
    struct Export: CustomTestStringConvertible {
        let file: String
        /// Watt-hours of all reads.
        let energy: UInt64
        let first: String
        var zone = "UTC"
        var unit: EnergyUnit?
        var kind = ValueKind.energy

        var testDescription: String { file }
    }

    /// The same 14 days, and the same 48 hours, by all of them.
    private static let days: UInt64 = 232_660
    private static let hours: UInt64 = 41_982

    @Test(
        "Each is read without being told how",
        arguments: [
            Export(file: "solaredge.csv", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(
                file: "solaredge.csv", energy: days, first: "2025-05-31T21:00:00Z",
                zone: "Africa/Nairobi"),
            Export(file: "enphase.csv", energy: hours, first: "2025-06-12T00:00:00Z"),
            Export(file: "enphase.zip", energy: hours, first: "2025-06-12T00:00:00Z"),
            Export(
                file: "sma.csv", energy: days - 18_210, first: "2025-06-01T00:00:00Z",
                kind: .counter),
            Export(file: "fronius.csv", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(file: "huawei.xlsx", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(file: "growatt.xlsx", energy: hours, first: "2025-06-12T00:00:00Z"),
            Export(file: "victron.csv", energy: 41_980, first: "", kind: .counterOfDay),
            Export(file: "goodwe.xlsx", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(file: "sungrow.csv", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(file: "sungrow.csv.gz", energy: days, first: "2025-06-01T00:00:00Z"),
            Export(file: "solarman.xlsx", energy: days, first: "2025-05-31T23:00:00Z"),
            Export(file: "tesla.csv", energy: days, first: "2025-05-31T22:00:00Z"),
            Export(
                file: "home-assistant.csv", energy: hours, first: "2025-06-12T00:00:00Z",
                unit: .kilowattHour, kind: .counter),
            Export(
                file: "influxdb.csv", energy: hours, first: "2025-06-11T22:00:00Z", kind: .counter),
            Export(file: "grafana.csv", energy: hours, first: "", kind: .counterOfDay),
            Export(file: "spreadsheet.csv", energy: 60_750, first: "2025-11-01T00:00:00Z"),
            Export(file: "green-button.csv", energy: 41_940, first: "2025-06-12T00:00:00Z"),
        ])
    func read(export: Export) throws {
        var options = ReadOptions(deviceExternalID: ExternalID("roof"))
        options.timeZone = try ReadOptions.timeZone(named: export.zone)
        options.unit = export.unit
        let file = TestFiles.exports.appending(path: export.file)
        let understood = try ReadFile(TableFile(path: file.path), options)
        #expect(understood.kind == export.kind)
        #expect(understood.problemRows == 0)
        let reads = try TestFiles.reads(file, options)
        #expect(reads.allSatisfy { $0.value != nil })
        let found = reads.compactMap(\.value)
        let nano = found.reduce(UInt128(0)) { $0 + $1.nanoWattHours.rawValue }
        if export.kind == .counter {
            let values = found.map(\.nanoWattHours.rawValue)
            let gain = (values.last ?? 0) - (values.first ?? 0)
            #expect(gain / NanoWattHours.perWattHour == UInt128(export.energy))
        } else {
            #expect(nano / NanoWattHours.perWattHour == UInt128(export.energy))
        }
        if !export.first.isEmpty {
            #expect("\(try #require(found.first).start ?? found[0].end)" == export.first)
        }
        for (one, next) in zip(found, found.dropFirst()) {
            #expect(one.end <= next.start ?? next.end)
        }
    }

    @Test("A column for each device is the device's, where it is known")
    func wide() throws {
        let table = try TableFile(path: TestFiles.exports.appending(path: "wide.csv").path)
        let error = #expect(throws: IntakeError.self) { try ReadFile(table) }
        guard case .question(.column(let uses, _)) = error else {
            throw TestFiles.Unexpected(error as Any)
        }
        #expect(uses.map(\.name) == ["ROOF-1", "ROOF-2"])
        #expect(error?.code == "intake.several-columns")
        var options = ReadOptions()
        options.unit = .kilowattHour
        options.devices = Set(["roof-1", "roof-2"].compactMap { ExternalID($0) })
        let file = try ReadFile(table, options)
        let energies = Dictionary(
            uniqueKeysWithValues: file.series.byName.map { ($0, $1.energy(file.kind).rawValue) })
        #expect(
            energies == [
                try #require(ExternalID("ROOF-1")): ExportTests.days,
                try #require(ExternalID("ROOF-2")): 2 * ExportTests.days,
            ])
    }
}
