import Foundation
import Primitives
import Testing

@testable import Intake

struct RowLogTests {
    /// The resident kilobytes of the logs' temporary files.
    private func residentKilobytes() throws -> Int {
        let file = try #require(FileHandle(forReadingAtPath: "/proc/self/smaps"))
        let text = String(decoding: try file.readToEnd() ?? Data(), as: UTF8.self)
        return text.components(separatedBy: "drec-rows-").dropFirst().reduce(0) { sum, mapping in
            let line = mapping.split(separator: "\n").first { $0.hasPrefix("Rss:") }
            return sum + (line.flatMap { Int($0.filter(\.isNumber)) } ?? 0)
        }
    }

    @Test func `a large log keeps its rows, and little of them in memory`() throws {
        let log = RowLog()
        let days = 1_100
        var chains = [RowLog.Chain?](repeating: nil, count: 1_000)
        for day in 0..<days {
            let time = WrittenTime(Timestamp(1_600_000_000 + UInt64(day) * 86_400))
            let row = RowLog.Row(
                energy: NanoWattHours(WattHours(5)), time: time, end: .min, line: day + 2)
            for device in chains.indices { chains[device] = log.append(row, to: chains[device]) }
        }
        // The log has 67 MB.
        #expect(try residentKilobytes() < 35_000)
        let survey = log.survey(try #require(chains[999]))
        #expect(survey.rows == days && survey.last - survey.first == (days - 1) * 86_400)
    }
}
