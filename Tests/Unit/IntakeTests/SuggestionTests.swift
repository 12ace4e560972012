import Foundation
import Intake
import Mutations
import Primitives
import Testing
import Wire

@Suite("Following a suggestion never gives wrong energy")
struct SuggestionTests {
    /// A plant's file, and the energy of the periods that start on each day.
    private struct Export {
        var header = ""
        var rows: [(time: String, value: Int)] = []
        var truth: [String: Int] = [:]

        static func date(_ day: Int) -> String {
            String(Date(timeIntervalSince1970: Double(day) * 86_400).ISO8601Format().prefix(10))
        }

        static func dailyCounter(_ random: inout SmallRandom) -> Export {
            var export = Export(header: "Time,Yield today")
            for day in (0..<Int.random(in: 1...4, using: &random)).map({ date(20_452 + $0) }) {
                let dip = Int.random(in: 9...16, using: &random)
                var counter = 0
                for hour in 5...19 {
                    let low = [0, counter / 4, counter - 1][Int.random(in: 0...2, using: &random)]
                    if hour > 5 { counter += Int.random(in: 100...3_000, using: &random) }
                    export.rows.append(("\(day) \(hour):00", hour == dip ? low : counter))
                }
                export.truth[day] = counter
            }
            return export
        }

        static func monthEnds(_ random: inout SmallRandom) -> Export {
            var export = Export(header: "Date,Yield")
            let starts = (20_300...20_600).filter { date($0).hasSuffix("-01") }
                .dropFirst(Int.random(in: 0...6, using: &random))
            for (start, next) in zip(starts, starts.dropFirst()) {
                export.add(from: start, dated: next - 1, &random)
            }
            return export
        }

        static func bills(_ random: inout SmallRandom) -> Export {
            // The first bill's start is unknown, so it has no energy.
            var export = Export(header: "Invoice date,Yield", rows: [(date(20_400), 0)])
            var day = 20_400
            for _ in 0..<Int.random(in: 3...14, using: &random) {
                let next = day + Int.random(in: 27...34, using: &random)
                export.add(from: day, dated: next, &random)
                day = next
            }
            return export
        }

        private mutating func add(from start: Int, dated day: Int, _ random: inout SmallRandom) {
            let energy = rows.count % 2 * 5_000 + Int.random(in: 5_000...9_000, using: &random)
            rows.append((Self.date(day), energy))
            truth[Self.date(start)] = energy
        }
    }

    /// The energy by day for each chain of suggestions that ends in readings.
    private func outcomes(_ text: String, _ options: ReadOptions) throws -> [[String: Int]] {
        do {
            var days: [String: Int] = [:]
            for read in try TestFiles.reads(text, options).map({ try $0.get() }) {
                let day = String("\(try #require(read.start))".prefix(10))
                days[day, default: 0] += Int(read.nanoWattHours.wattHours.rawValue)
            }
            return [days.filter { $0.value > 0 }]
        } catch let error as IntakeError where error.isQuestion {
            return try error.problem.answers.flatMap { answer -> [[String: Int]] in
                guard let value = answer.value else { return [] }
                var next = options
                switch answer.choice {
                case .unit: next.unit = EnergyUnit(value)
                case .column: next.columns = [value]
                case .timestamp: next.timestampMeans = .init(rawValue: value)
                default: throw TestFiles.Unexpected("\(error) for \(text)")
                }
                return try outcomes(text, next)
            }
        }
    }

    @Test("Dips, month ends and bills give the true energy in its period, whatever is beside them")
    func suggestions() throws {
        for seed in TestTier.seeds(150, quick: 30, large: 1_500) {
            var random = SmallRandom(seed: seed)
            let export = [Export.dailyCounter, Export.monthEnds, Export.bills][Int(seed % 3)](
                &random)
            let unit = ["Wh", "Wh", "watt-hours", "MJ", "kW"][Int.random(in: 0...4, using: &random)]
            let extra = Int.random(in: 0...3, using: &random)
            var lines = export.rows.enumerated().map { index, row in
                "\([index + 1, 1_700_000_000_001, 77, 3][extra]),\(row.time),\(row.value)"
            }
            if Bool.random(using: &random) { lines.reverse() }
            let header = "\(["id", "MPAN", "Load (Wh)", "Volts"][extra]),\(export.header) (\(unit))"
            let text = ([header] + lines).joined(separator: "\n")
            var options = ReadOptions(deviceExternalID: ExternalID("roof"))
            if Bool.random(using: &random) { options.unit = .kilowattHour }
            let expected = EnergyUnit(unit) == nil ? [] : [export.truth]
            #expect(try outcomes(text, options) == expected, "seed \(seed): \(text)")
        }
    }
}
