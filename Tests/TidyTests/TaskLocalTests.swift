import Testing

/// Swift 6.3 crashes when it binds such a value, but only in optimised builds, which CI lacks.
@Suite struct TaskLocalTests {
    @Test("no task-local value is a function")
    func sourcesObey() { expectNone(violations(in: Repository.sources)) }

    @Test("a function is found, also behind an alias")
    func findsFunctions() {
        let text = """
            typealias Work =
                @Sendable () -> Void
            @TaskLocal static var first: Work?
            @TaskLocal static var second: (() -> Int)?
            @TaskLocal static var third: Int?
            """
        let file = SourceFile(path: "Sources/A/A.swift", text: text)
        #expect(violations(in: [file]).map(\.line) == [3, 4])
    }

    private func violations(in files: [SourceFile]) -> [Violation] {
        var aliases: Set<Substring> = []
        for file in files where file.mentions("typealias ") {
            for (index, line) in file.code.enumerated() where line.contains("typealias ") {
                let value = line.hasSuffix("=") ? file.code[index + 1] : line
                guard value.contains("->") else { continue }
                aliases.formUnion(line.words.drop { $0 != "typealias" }.dropFirst().prefix(1))
            }
        }
        return files.filter { $0.mentions("@TaskLocal") }.flatMap { file in
            file.code.enumerated().filter { _, line in
                line.contains("@TaskLocal")
                    && (line.contains("->") || !aliases.isDisjoint(with: line.words))
            }.map { Violation(file.path, $0.offset + 1, "wrap the function in a struct") }
        }
    }
}
