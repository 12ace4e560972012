/// New Zealand's format for a consumer's intervals, EIEP13A. It has no header: the fields of each
/// record `DET` have fixed places.
struct EIEP13Records: TableShape {
    private static let flows: [String: String] = ["X": "Import", "I": "Export"]

    private let headerLine: Int

    /// Nil for any other table.
    init?(_ head: [TableRecord]) {
        guard let first = head.first, first.text(0) == "HDR", first.text(1) == "ICPCONS" else {
            return nil
        }
        headerLine = first.line
    }

    func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        guard record.line != headerLine else {
            return [TableRecord(line: headerLine, fields: ["site", "flow", "start", "end", "kWh"])]
        }
        guard !record.isEmpty, !["HDR", "DES"].contains(record.text(0)) else { return [] }
        if record.fields.count < 13 { try record.check(columns: 13) }
        let offset: String = record.text(4) == "NZST" ? "+12:00" : ""
        let times: [String] = [9, 10].map { place in
            // Periods start one second late.
            let time: String = record.text(place)
            return (time.hasSuffix(":01") ? "\(time.dropLast())0" : time) + offset
        }
        let site: String = [2, 5, 7].map(record.text).joined(separator: " ")
        let flow: String = Self.flows[
            record.text(6), default: "\(RowLabels.unknownCode) \(record.text(6))"]
        return [TableRecord(line: record.line, fields: [site, flow] + times + [record.text(12)])]
    }
}
