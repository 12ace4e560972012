/// The labels of a consumption file's rows, which can say that a row is gas, an export or a cost.
struct RowLabels {
    private enum Flow {
        case consumption
        /// Consumption only if its site has nothing better.
        case net
        /// Consumption only if the file has no energy: a meter's power may come as another site.
        case power
        case other
        case unknown
        /// A code of a standard format that is not on our list.
        case unlisted
    }

    /// Starts the label of rows whose code is not understood.
    static let unknownCode: String = "Unknown code"
    /// A column with more different texts has names or remarks.
    private static let textLimit: Int = 300

    private let columns: ConsumptionColumns
    /// By column, of the rows that are read.
    private(set) var texts: [Int: Set<String>] = [:]
    private var values: Int = 0
    private var negativeValues: Int = 0
    /// The sites that have rows with each of those texts.
    private var sites: [String: Set<String>] = [:]

    /// - Throws: also if the file has too many values, before any of them is parsed.
    init(_ columns: ConsumptionColumns) throws(IntakeError) {
        self.columns = columns
        let reader: RowReader = .init(columns.table, columns.read, ReadOptions())
        try columns.table.forEachRecord(below: columns.read.headerLine) { record in
            guard reader.isChosen(record), !reader.isRemark(record) else { return true }
            for place in columns.labels where texts[place, default: []].count < Self.textLimit {
                texts[place, default: []].insert(record.text(place))
                sites[record.text(place), default: []].insert(record.text(columns.read.device))
            }
            values += columns.read.isSum ? 1 : columns.read.energies.count
            negativeValues += columns.read.energies.count {
                RowReader.isNegative(record.text($0.column))
            }
            return values <= ConsumptionFile.rowLimit
        }
        try columns.table.check(rows: values, limit: ConsumptionFile.rowLimit)
    }

    /// The number of negative values, if the meter nets exports. A few negative values are faults,
    /// and a majority means that the file uses the other sign.
    var nettedValues: Int {
        negativeValues >= 5 && negativeValues * 2 < values ? negativeValues : 0
    }

    /// Whether a column calls every remaining row consumption.
    var areAllConsumption: Bool {
        texts.contains { place, labels in
            place != columns.read.device && labels.allSatisfy { ColumnName([$0]).isConsumption }
        }
    }

    /// The rows to leave out, by the first column whose labels are all understood.
    var exclusion: (column: Int, texts: Set<String>)? {
        for place in columns.labels {
            let flows: [String: Flow] = flows(in: place)
            guard !flows.values.contains(.unknown), !flows.values.contains(.unlisted),
                flows.count < Self.textLimit,
                let best = [Flow.consumption, .net, .power].first(where: flows.values.contains)
            else { continue }
            let served: Set<String> = Set(
                flows.filter { $0.value == best }.keys.flatMap { sites[$0, default: []] })
            let others: Set<String> = Set(
                flows.filter { text, flow in
                    flow != best && (flow != .net || sites[text, default: []].isSubset(of: served))
                }.keys)
            if !others.isEmpty { return (place, others) }
        }
        return nil
    }

    /// - Throws: a question if rows of something else remain.
    func check() throws(IntakeError) {
        for place in columns.labels {
            let flows: [String: Flow] = flows(in: place)
            guard flows.values.contains(where: { $0 == .other || $0 == .unlisted }) else {
                continue
            }
            let name: String = columns.read.names[place]
            let possible: [String] = flows.filter { $0.value != .other }.keys.sorted()
            let all: [String] = flows.keys.sorted()
            guard possible.isEmpty else { throw .flows(in: name, all, possible: possible) }
            // The user's column overrules a doubt about the direction, but gas stays gas.
            if !columns.isChosen || all.contains(where: { ColumnName([$0]).isNoElectricity }) {
                throw .noElectricity(ReadQuestion.contents(name, all))
            }
        }
    }

    /// Empty if the user chose rows by this column, or if it has names and not labels.
    private func flows(in place: Int) -> [String: Flow] {
        guard !columns.read.isFiltered(place) else { return [:] }
        let cells: [String] = Array(texts[place, default: []])
        let labels: [ColumnName] = cells.map { ColumnName([String($0.prefix(200))]) }
        let flows: [Flow] = labels.map(Self.flow)
        // "Gas meter" is a label in any column, but "Gas Street" only beside "Electricity".
        let hasLabels: Bool =
            columns.flows.contains(place) || place == columns.read.unit
            || !cells.contains("")
                && zip(labels, flows).contains { $1 == .other && $0.isPlainLabel }
            || labels.contains(where: \.isOtherCarrier)
                && labels.contains { Vocabulary.electricity.matches($0) }
        return hasLabels ? Dictionary(uniqueKeysWithValues: zip(cells, flows)) : [:]
    }

    private static func flow(of label: ColumnName) -> Flow {
        if label.text.hasPrefix(unknownCode) { return .unlisted }
        let unread: [String] = ["counter", "extreme value", "second measurement", "other quantity"]
        if label.isNoElectricity || label.isOutflow || unread.contains(label.folded) {
            return .other
        }
        if label.has(["forecast", "budget", "target"]) { return .other }
        if label.has(["demand"]) || label.convertedUnit?.isPower == true { return .power }
        if label.has(["net"]) { return .net }
        if label.isConsumption { return .consumption }
        if label.meaningOfLabel != nil || label.hasGridRegister { return .other }
        return label.statesUnit || Vocabulary.electricity.matches(label) ? .consumption : .unknown
    }
}
