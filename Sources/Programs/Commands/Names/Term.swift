/// The glossary's words for the steps and statuses that JSON and proofs name differently.
enum Term {
    private static let words: [String: String] = [
        "mint": "issue", "trade": "transfer", "retire": "write-off", "retired": "written-off",
        "freed": "rejected",
    ]

    static func word(for name: String) -> String { words[name] ?? name }
}
