/// Looks for text that contradicts the chosen column: in titles, totals and the labels of rows.
///
/// A utility's download often calls its column `kWh`, and says only in its title what that is.
struct TextEvidence {
    /// A column with more different texts has names or remarks, not labels.
    private static let textLimit = 200
    private static let labelWords = 3

    private let columns: ReadColumns
    private let isSolar: Bool
    /// The texts that were judged, by column of labels.
    private var labels: [Int: Set<String>]
    private var remarks: Set<String> = []
    /// About the first text that contradicts the column.
    private(set) var question: ReadQuestion?

    init(_ columns: ReadColumns) {
        self.columns = columns
        isSolar = columns.energies.allSatisfy { ColumnName([columns.names[$0.column]]).isSolar }
        labels = Dictionary(uniqueKeysWithValues: columns.labels.map { ($0, []) })
        for title in columns.titles { addCaption(title) }
    }

    /// Takes a record below the header.
    mutating func add(_ record: TableRecord, _ reader: RowReader) {
        guard question == nil else { return }
        guard !reader.isRemark(record) else {
            let words = String(record.fields.joined().filter(\.isLetter))
            guard remarks.count < Self.textLimit, remarks.insert(words).inserted else { return }
            return addCaption(record)
        }
        guard !columns.labels.isEmpty, reader.isChosen(record) else { return }
        for place in columns.labels where labels[place]?.count ?? 0 < Self.textLimit {
            let text = reader.text(place, record)
            guard labels[place]?.insert(text).inserted == true else { continue }
            let label = ColumnName([text])
            guard label.terms.count(where: { !$0.isEmpty }) <= Self.labelWords else { continue }
            let flow = label.hasGridRegister ? .grid : Self.flow(in: label)
            ask(about: text, line: record.line, origin(in: label), flow, labels: place)
        }
    }

    private mutating func addCaption(_ record: TableRecord) {
        let cells = record.fields.map(\.trimmed).filter { !$0.isEmpty }
        let caption = ColumnName(cells)
        // "Target, 150" and "Diesel saved, 40" are further figures, and do not describe the rows.
        let isFigure = cells.contains { TableHead.isAmount($0) }
        let origin = isFigure ? nil : origin(in: caption)
        ask(about: caption.text, line: record.line, origin, Self.flow(in: caption), labels: nil)
    }

    /// A report on consumption can well have a column that is called generation.
    private mutating func ask(
        about text: String, line: Int, _ origin: ColumnMeaning?, _ flow: ColumnMeaning?,
        labels: Int?
    ) {
        guard question == nil, let meaning = origin ?? (columns.isNamedGeneration ? nil : flow)
        else { return }
        question = .contradiction(
            line: line, text: text, meaning: meaning, labels: labels.flatMap { columns.name($0) })
    }

    private func origin(in text: ColumnName) -> ColumnMeaning? {
        if Vocabulary.plainPlan.matches(text) { return .plan }
        if Vocabulary.heat.matches(text), text.isSolar || !isSolar { return .heat }
        let isOther = !isSolar && !text.isSolar && Vocabulary.plainSource.matches(text)
        return isOther ? .otherSource : nil
    }

    /// Whether a title names another flow or source, and not the solar generation too.
    static func isOtherEnergy(_ title: ColumnName) -> Bool {
        flow(in: title) != nil && !Vocabulary.generation.matches(title)
            || Vocabulary.plainSource.matches(title) && !title.isSolar
    }

    private static func flow(in text: ColumnName) -> ColumnMeaning? {
        if Vocabulary.plainConsumption.matches(text) { return .consumption }
        // "Export" alone is what a program does with data.
        let isWithGrid = Vocabulary.exchange.matches(text) && Vocabulary.grid.matches(text)
        let isFedIn = text.folded.contains("feed-in")
        return isWithGrid || isFedIn || Vocabulary.plainExchange.matches(text) ? .grid : nil
    }
}

extension ReadColumns {
    /// Notes where the file has text that ``TextEvidence`` must read.
    mutating func findTexts(_ head: TableHead, besides taken: Set<Int?>) {
        // A title directly above the header has become a part of a column's name.
        let merged: [String] = head.columns.filter {
            $0.place == start?.column || $0.filled == 0 && $0.place == 0
        }.map(\.name.text)
        titles = head.titles + [TableRecord(line: head.headerLine, fields: merged)]
        labels = head.columns.filter { column in
            !taken.contains(column.place) && column.energyUnit == nil && !column.isNumeric
                && !isFiltered(column.place)
                && !column.name.has(ColumnName.name.union(ColumnName.device))
                && !Vocabulary.circumstance.matches(column.name)
                && !TableFile.reasonKeys.contains(column.name.text.nameKey)
        }.map(\.place)
    }
}
