import Localization

/// Leaves out the sections of exported energy from a file that repeats its header for each flow.
struct ExportSections: TableShape {
    let notes: [Phrase]
    private var isExport: Bool = false

    /// Nil unless the first rows have a header of each flow.
    init?(_ head: [TableRecord]) {
        let names: [ColumnName] = head.compactMap(Self.energyName)
        guard names.first?.isConsumption == true, let export = names.first(where: \.isOutflow)
        else { return nil }
        notes = [
            Phrase("Rows of {labels} are left out.", ["labels": PhraseValue.quoted([export.text])])
        ]
    }

    mutating func rewrite(_ record: TableRecord) -> [TableRecord] {
        if let name = Self.energyName(in: record) { isExport = name.isOutflow }
        return isExport ? [] : [record]
    }

    /// The name of the only column of energy, if the record is a header.
    private static func energyName(in record: TableRecord) -> ColumnName? {
        guard !record.fields.contains(where: { $0.utf8.contains(where: DecimalText.isDigit) }),
            TableHead.isHeader(record)
        else { return nil }
        let names: [ColumnName] = record.fields.map { ColumnName([$0]) }.filter(\.statesUnit)
        return names.count == 1 ? names[0] : nil
    }
}
