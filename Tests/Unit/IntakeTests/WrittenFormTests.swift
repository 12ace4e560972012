import Foundation
import Intake
import Mutations
import Primitives
import Testing
import Wire

@Suite("A table in any written form")
struct WrittenFormTests {
    @Test(
        "It reads back the same, or an option that is asked for makes it so",
        arguments: TestTier.seeds(20, quick: 4))
    func same(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        let path = NSTemporaryDirectory() + "drec-form-\(UUID().uuidString)"
        defer { unlink(path) }
        var asked = 0
        for _ in 0..<20 {
            let table = SampleTable(&random)
            let form = WrittenForm(&random)
            try form.write(table, to: path)
            let expected = Set(
                table.rows.map { row in
                    "\(row.device) \(row.start) \(row.start + table.step) \(row.wattHours)"
                })
            var found: Set<String>?
            do {
                found = try reads(path, ReadOptions())
            } catch let error as IntakeError where error.isQuestion {
                asked += 1
                var options = ReadOptions()
                options.dateOrder = form.dates
                options.decimalMark = form.mark
                options.kind = .history
                found = try reads(path, options)
            }
            let wrong = found?.subtracting(expected).min() ?? ""
            #expect(found == expected, "\(wrong) of \(form)")
        }
        // Without a day above the twelfth, or with three digits behind each mark, nobody can know.
        #expect(asked < 15)
    }

    private func reads(_ path: String, _ options: ReadOptions) throws -> Set<String> {
        let items = try TestFiles.reads(URL(fileURLWithPath: path), options)
        return Set(
            items.map { item in
                switch item {
                case .success(let read):
                    let energy = read.nanoWattHours.rawValue
                    let (whole, rest) = energy.quotientAndRemainder(
                        dividingBy: NanoWattHours.perWattHour)
                    return "\(read.externalID) \(read.start?.rawValue ?? 0) \(read.end.rawValue) "
                        + "\(whole)\(rest == 0 ? "" : " and \(rest)")"
                case .failure(let problem): return "\(problem)"
                }
            })
    }
}
