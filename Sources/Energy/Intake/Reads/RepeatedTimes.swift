/// Finds out whether a file mixes several series: then its times come again with other values.
struct RepeatedTimes {
    /// A second series repeats the first rows too, so these are enough to remember.
    private static let limit = 2_048

    private var seen: [RowReader.Key: (record: TableRecord, energy: NanoWattHours)] = [:]
    private var repeated: Set<RowReader.Key> = []
    private var first: (line: Int, earlier: Int)?
    /// By column, the texts in which repeated rows differ, and how often they do.
    private var differences: [Int: (texts: Set<String>, count: Int)] = [:]

    mutating func add(_ value: RowReader.Value, _ record: TableRecord) {
        guard let key = value.key else { return }
        guard let earlier = seen[key] else {
            if seen.count < RepeatedTimes.limit { seen[key] = (record, value.energy) }
            return
        }
        guard earlier.energy != value.energy else { return }
        repeated.insert(key)
        first = first ?? (record.line, earlier.record.line)
        for (column, (one, other)) in zip(earlier.record.fields, record.fields).enumerated()
        where one != other {
            differences[column, default: ([], 0)].count += 1
            guard differences[column]?.texts.count ?? 0 < 20 else { continue }
            differences[column]?.texts.formUnion([one.trimmed, other.trimmed])
        }
    }

    /// Nil if few rows are repeated; the ledger then refuses just those.
    func question(_ columns: ReadColumns) -> ReadQuestion? {
        guard let first, repeated.count >= 2, repeated.count * 8 >= seen.count else { return nil }
        let energies = Set(columns.energies.map(\.column))
        let labels = differences.filter { column, found in
            !energies.contains(column) && found.count >= repeated.count
                && !found.texts.contains { TableHead.isNumber($0) && Int($0) == nil }
        }
        let label = labels.min { ($0.value.texts.count, $0.key) < ($1.value.texts.count, $1.key) }
        guard let label, label.value.texts.count < 20, columns.names.indices.contains(label.key)
        else { return .repeatedTimes(line: first.line, earlier: first.earlier) }
        let name = columns.names[label.key]
        return .severalSeries(
            column: name.isEmpty ? "\(label.key + 1)" : name, texts: label.value.texts.sorted())
    }
}
