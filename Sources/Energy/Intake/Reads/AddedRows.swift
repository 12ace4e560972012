import Localization

/// Adds up the rows of one window, such as a meter's day and night registers.
struct AddedRows {
    private struct Sum {
        var value: RowReader.Value
        var lines: [Int]
        /// The texts that tell the rows apart.
        var labels: Set<[String]>
    }

    private let reader: RowReader
    private var sums: [RowReader.Key: Sum] = [:]
    private var problems: RowReader.Prepared = [:]
    private(set) var count = 0

    init(_ reader: RowReader) { self.reader = reader }

    mutating func add(_ record: TableRecord) {
        let label = reader.columns.conditions.map { reader.text($0.column, record).nameKey }
        do throws(RowProblem) {
            for case .value(let value) in try reader.read(record) {
                guard var key = value.key else { continue }
                // The hour that autumn repeats has sums of its own.
                if sums[key]?.labels.contains(label) == true, value.start?.offset == nil,
                    value.zone.boundaries(at: key.time).count > 1
                {
                    key = RowReader.Key(device: key.device, time: key.time + 1)
                }
                count += 1
                guard var sum = sums[key] else {
                    sums[key] = Sum(value: value, lines: [record.line], labels: [label])
                    continue
                }
                guard sum.labels.insert(label).inserted else {
                    throw record.problem(Phrase("an earlier row has the same time"))
                }
                try sum.value.add(value)
                sum.lines.append(record.line)
                sums[key] = sum
            }
        } catch {
            problems[record.line] = .failure(error)
        }
    }

    /// Each sum stands in the line of its first row.
    ///
    /// - Returns: the outcomes by line, and the lines that were added to each.
    func result() -> (outcomes: RowReader.Prepared, lines: [Int: [Int]]) {
        let most = sums.values.map(\.lines.count).max() ?? 0
        var outcomes: RowReader.Prepared = [:]
        var lines: [Int: [Int]] = [:]
        for (_, var sum) in sums.sorted(by: { $0.key.time < $1.key.time }) {
            sum.value.isPartial = sum.value.isPartial || sum.lines.count < most
            let line = sum.lines[0]
            outcomes[line] = .success(((try? outcomes[line]?.get()) ?? []) + [.value(sum.value)])
            lines[line] = sum.lines
        }
        return (outcomes.merging(problems) { _, problem in problem }, lines)
    }
}
