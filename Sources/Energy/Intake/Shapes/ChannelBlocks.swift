import Localization

/// Keeps the consumption of a file that has a table for each of a meter's channels, where only the
/// preamble above each header says what the channel measures.
struct ChannelBlocks: TableShape {
    private struct Block {
        let firstLine: Int
        let header: TableRecord
        /// The preamble's texts, without the names of figures.
        var labels: [ColumnName] = []

        init(header: TableRecord, below records: [TableRecord]) {
            let preamble: [TableRecord] = records.reversed()
                .prefix { !TableHead.isData($0, hasNumber: true) }.reversed()
            self.header = header
            firstLine = preamble.first?.line ?? header.line
            for record in preamble {
                for place in record.fields.indices.prefix(16) {
                    let text: String = record.text(place)
                    guard let label = text.prefix(200).split(separator: ":").last,
                        !TableHead.isNumber(record.text(place + 1))
                    else { continue }
                    labels.append(ColumnName([String(label)]))
                }
            }
            labels.removeAll(where: \.isTotal)
        }

        var units: Set<String> { Set(labels.compactMap { $0.unit?.symbol ?? $0.otherUnit }) }
        var mayBeConsumption: Bool { labels.contains { $0.isConsumption || $0.unit != nil } }

        var otherFlows: Set<String> {
            let others: [ColumnName] = labels.filter {
                Vocabulary.reactive.matches($0) || $0.folded == "solar"
                    || $0.isPlainLabel && ($0.isOutflow || $0.isOtherCarrier)
            }
            return Set(others.map(\.text))
        }
    }

    private static let preambleLimit: Int = 12
    private static let blockLimit: Int = 2_000

    let notes: [Phrase]
    /// The lines to keep, ascending.
    private var ranges: ArraySlice<Range<Int>> = []

    /// Nil unless some blocks are of another flow and some are not.
    ///
    /// - Throws: if the remaining blocks cannot be read as one table of consumption.
    init?(_ head: [TableRecord], of table: TableFile) throws(IntakeError) {
        let blocks: [Block] = try Self.blocks(head, of: table)
        let flows: [Set<String>] = blocks.map(\.otherFlows)
        let kept: [Int] = blocks.indices.filter { flows[$0].isEmpty }
        guard let first = kept.first, kept.count < blocks.count else { return nil }
        let labels: PhraseValue = PhraseValue.quoted(Set(flows.joined()).sorted())
        notes = [Phrase("Rows of {labels} are left out.", ["labels": labels])]
        for index in kept {
            let block: Block = blocks[index]
            guard blocks.count < Self.blockLimit, block.mayBeConsumption,
                block.units == blocks[first].units,
                block.header.fields == blocks[first].header.fields
            else { throw .noElectricity(Phrase("The rows are of several meters or flows.")) }
            let start: Int = index == first ? block.firstLine : block.header.line + 1
            let end: Int = index + 1 < blocks.count ? blocks[index + 1].firstLine : .max
            ranges.append(start..<end)
        }
    }

    mutating func rewrite(_ record: TableRecord) -> [TableRecord] {
        ranges = ranges.drop { $0.upperBound <= record.line }
        return ranges.first?.contains(record.line) == true ? [record] : []
    }

    /// Empty unless the first preamble names a flow, which spares other files a pass.
    private static func blocks(
        _ head: [TableRecord], of table: TableFile
    ) throws(IntakeError) -> [Block] {
        let top: ArraySlice<TableRecord> = head.prefix(preambleLimit + 2)
        guard let row = top.firstIndex(where: { TableHead.isData($0, hasNumber: true) }), row > 1,
            TableHead.isHeader(head[row - 1])
        else { return [] }
        let first: Block = Block(header: head[row - 1], below: Array(head[..<(row - 1)]))
        let corner: String = first.header.text(0)
        guard !corner.isEmpty, first.mayBeConsumption || !first.otherFlows.isEmpty else {
            return []
        }
        var blocks: [Block] = [first]
        var above: [TableRecord] = []
        var count: Int = 0
        try table.forEachRecord(below: first.header.line) { record in
            if record.text(0) == corner, TableHead.isHeader(record) {
                blocks.append(Block(header: record, below: above))
                above = []
            } else {
                if above.count == preambleLimit { above.removeFirst() }
                above.append(record)
            }
            count += 1
            return count <= ConsumptionFile.rowLimit && blocks.count < blockLimit
        }
        try table.check(rows: count, limit: ConsumptionFile.rowLimit)
        return blocks
    }
}
