import Localization
import Primitives
import Testing

@testable import Intake

@Suite struct ColumnMappingTests {
    private static let text = """
        Printed,Time,Site,Tag,Client,PV Yield (kWh),Load (kWh),Feed-in (kWh),Total Yield (kWh)
        2026-04-01,2026-03-10,roof,r-1,Acme,0,2,0,100
        2026-04-01,2026-03-11,roof,r-1,Acme,5,3,1,105
        2026-04-01,2026-03-11,roof,r-1,Bolt,7,3,1,300
        """

    private func file(_ roles: [Int: ColumnRole] = [:]) throws -> ReadFile {
        var options = ReadOptions()
        (options.roles, options.readsClients) = (
            roles.merging([5: .generation]) { own, _ in own }, true
        )
        return try ReadFile(TableFile(bytes: Array(Self.text.utf8)), options)
    }

    private func records(_ roles: [Int: ColumnRole]) throws -> [ReadRecord] {
        var rows = try ReadRows(file(roles), batchSize: 10)
        return try (rows.nextBatch() ?? []).map { try $0.get() }
    }

    @Test("Each column has its detected role, and an example that is not zero")
    func outline() throws {
        let columns = try ColumnOutline(file()).columns
        #expect(
            columns.map(\.role) == [
                .ignored, .start, .device, .ignored, .client, .generation, .consumption, .grid,
                .counter,
            ])
        #expect(columns[5].example == "5")
    }

    @Test("Assigned roles replace the detected ones")
    func assigned() throws {
        let row = try records([1: .end, 3: .device, 5: .ignored, 6: .generation, 7: .generation])[1]
        #expect(row.externalID.text == "r-1")
        #expect(row.end.description == "2026-03-11T00:00:00Z")
        #expect(row.nanoWattHours.wattHours == WattHours(4_000))
    }

    @Test("Two clients' devices of one name stay apart, if the file may serve clients")
    func clients() throws {
        #expect(try file().series.keys.sorted().map(\.client) == ["Acme", "Bolt"])
        var options = ReadOptions()
        options.roles = [4: .client]
        let table = try TableFile(
            bytes: Array("device,start,end,wh,client\nd,2026-03-10,2026-03-11,5,Acme".utf8))
        #expect(try ReadFile(table, options).series.keys.map(\.client) == [""])
    }

    @Test("A mapping that cannot work is a question")
    func contradictions() throws {
        #expect(throws: IntakeError.question(.repeatedRole(.device))) {
            try file([2: .device, 3: .device])
        }
        #expect(throws: IntakeError.question(.timeMissing)) {
            try file([0: .ignored, 1: .ignored])
        }
        let error = #expect(throws: IntakeError.self) { try file([5: .ignored, 8: .ignored]) }
        #expect(error?.problem.answers.first?.candidates == ["Load (kWh)", "Feed-in (kWh)"])
    }

    @Test("A role for a column that the file lacks is harmless", arguments: ColumnRole.allCases)
    func missingColumn(role: ColumnRole) throws {
        #expect(try records([99: role]) == records([:]))
    }

    @Test("The signature depends on the header only")
    func signature() throws {
        func signature(_ text: String) throws -> String? {
            try ColumnOutline(TableFile(bytes: Array(text.utf8))).signature
        }
        #expect(try signature(Self.text) == signature(Self.text.replacing("roof", with: "shed")))
        #expect(try signature(Self.text) != signature(Self.text.replacing("Load", with: "Use")))
        #expect(try signature("2026-03-10,5\n2026-03-11,6\n") == nil)
    }

    @Test("No choice makes power into energy")
    func power() throws {
        let problem = try TestFiles.question("Time,System Production (W)\n2025-06-01 10:00,1\n")
            .problem
        #expect(problem.answers.isEmpty && problem.description.contains("Wh or kWh"))
    }

    @Test("A problem never shows the file's path")
    func path() {
        let error = #expect(throws: IntakeError.self) {
            try TableFile(name: "/srv/job-1", bytes: Array("%PDF".utf8))
        }
        #expect(
            error?.problem.description
                == "This file is a PDF: export the same data as CSV or .xlsx.")
    }
}
