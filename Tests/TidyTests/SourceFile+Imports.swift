extension SourceFile {
    /// The modules that a file imports, each with its line's number.
    var imports: [(line: Int, module: String)] {
        let before: Set<Substring> = [
            "package", "public", "internal", "fileprivate", "private", "testable", "preconcurrency",
            "_exported", "_implementationOnly",
        ]
        let kinds: Set<Substring> = [
            "struct", "class", "enum", "protocol", "typealias", "func", "let", "var", "actor",
        ]
        return zip(1..., code).compactMap { number, line in
            guard line.mentions("import") else { return nil }
            var words = line.words[...]
            while let word = words.first, before.contains(word) { words.removeFirst() }
            guard words.first == "import" else { return nil }
            words.removeFirst()
            if let word = words.first, kinds.contains(word), words.count > 1 { words.removeFirst() }
            return words.first.map { (number, String($0)) }
        }
    }
}
