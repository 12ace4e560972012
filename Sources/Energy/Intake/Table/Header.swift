/// The columns of a file by name, without regard to case, order or blanks around the names.
struct Header: Sendable {
    /// Names as the file writes them.
    let names: [String]
    private let keys: [String]

    init(_ record: TableRecord) {
        names = record.fields.map { $0.trimmed }
        keys = names.map { $0.lowercased() }
    }

    func contains(_ name: String) -> Bool { keys.contains(name.lowercased()) }

    /// Where a column stands; nil when the file lacks it.
    ///
    /// - Throws: ``IntakeError/duplicateColumn(_:)``: which of the two is meant is not guessed.
    func place(of name: String) throws(IntakeError) -> Int? {
        let first: Int? = keys.firstIndex(of: name.lowercased())
        guard first == keys.lastIndex(of: name.lowercased()) else { throw .duplicateColumn(name) }
        return first
    }
}

extension String {
    /// Without blanks and tabs at both ends.
    var trimmed: String {
        func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }
        if let first = utf8.first, let last = utf8.last, !isBlank(first), !isBlank(last) {
            return self
        }
        guard let first = utf8.firstIndex(where: { !isBlank($0) }),
            let last = utf8.lastIndex(where: { !isBlank($0) })
        else { return "" }
        return String(self[first...last])
    }

    /// With ordinary spaces instead of no-break ones.
    var withPlainSpaces: String {
        guard utf8.contains(0xA0) else { return self }
        return unicodeScalars.split(separator: "\u{A0}", omittingEmptySubsequences: false)
            .map { String($0) }.joined(separator: " ")
    }

    /// Letters and digits alone, in lower case: `Off-Grid Community` → `offgridcommunity`.
    var nameKey: String { String(lowercased().filter { $0.isLetter || $0.isNumber }) }
}
