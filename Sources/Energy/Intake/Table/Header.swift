/// The columns of a file by name, without regard to case, order or blanks around the names.
struct Header: Sendable {
    /// Names as the file writes them.
    let names: [String]
    private let places: [String: Int]
    private let repeated: Set<String>

    init(_ record: TableRecord) {
        names = record.fields.map { $0.trimmed }
        var places: [String: Int] = [:]
        var repeated: Set<String> = []
        for (place, name) in names.enumerated() where !name.isEmpty {
            if places.updateValue(place, forKey: name.lowercased()) != nil {
                repeated.insert(name.lowercased())
            }
        }
        (self.places, self.repeated) = (places, repeated)
    }

    func contains(_ name: String) -> Bool { places[name.lowercased()] != nil }

    /// Where a column stands; nil when the file lacks it.
    ///
    /// - Throws: ``IntakeError/duplicateColumn(_:)``: which of the two is meant is not guessed.
    func place(of name: String) throws(IntakeError) -> Int? {
        guard !repeated.contains(name.lowercased()) else { throw .duplicateColumn(name) }
        return places[name.lowercased()]
    }

    /// - Throws: ``IntakeError/missingColumns(_:layout:)`` with all that are missing.
    func require(_ wanted: [String], layout: String) throws(IntakeError) {
        let missing = wanted.filter { !contains($0) }
        guard missing.isEmpty else { throw .missingColumns(missing, layout: layout) }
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
