import Intake
import Primitives
import Testing
import Wire

/// Only the first 10,000 devices of a file are surveyed in memory, and the rows of the others go to
/// a temporary file from the 65,537th on.
@Suite("Files of more devices than are surveyed in memory")
struct LargeFleetFileTests {
    private func file(_ header: String, _ lines: [String]) throws -> ReadFile {
        try ReadFile(TableFile(bytes: Array((header + "\n" + lines.joined(separator: "\n")).utf8)))
    }

    @Test("Totals and doubles of late devices are those of early ones")
    func surveys() throws {
        var lines = (0..<10_000).map { "early\($0),2023-06-01,2023-06-02,\($0)" }
        let late = 5_500
        for day in 10..<22 {
            // The last one has the values of the first.
            lines += (0..<late).map {
                "late\($0),2023-06-\(day),2023-06-\(day + 1),\($0 % (late - 1) + day)"
            }
        }
        let file = try file("device,start,end,wh", lines)
        let totals = file.series.values.map { Int($0.energy(file.kind).rawValue) }
        #expect(totals == Array(0..<10_000) + (0..<late).map { $0 % (late - 1) * 12 + 186 })
        #expect(file.doubles.map { "\($0.key) \($0.value)" } == ["late5499 late0"])
    }

    @Test("A late device's counter that begins asleep is read like an early one's")
    func counters() throws {
        func counters(_ name: String) -> [String] {
            zip(1...4, [0, 900_010, 900_020, 900_030]).map {
                "\(name),2023-06-0\($0)T18:00:00Z,\($1)"
            }
        }
        let others = (0..<10_000).map { "other\($0),2023-06-01T18:00:00Z,5" }
        let text = (["device,timestamp,Total yield (Wh)"] + counters("a") + others + counters("z"))
        var options = ReadOptions()
        options.kind = .aggregate
        let reads = try TestFiles.reads(text.joined(separator: "\n"), options).compactMap(\.value)
        for name in ["a", "z"] {
            let own = reads.filter { $0.externalID.text == name }
            #expect(own.map(\.nanoWattHours.wattHours.rawValue) == [900_010, 900_020, 900_030])
        }
    }
}
