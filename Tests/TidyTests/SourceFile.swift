import Foundation

/// A Swift file as the checks read it: line by line, as written and as bare code.
struct SourceFile {
    /// Relative to the repository, `Sources/Core/Ledger/LedgerLimits.swift`.
    let path: String
    /// As written.
    let lines: [Substring]
    /// The same lines with the contents of comments and string literals replaced by spaces.
    let code: [Substring]
    private let text: String

    init(path: String, text: String) {
        self.path = path
        self.text = text
        lines = SourceFile.split(text)
        code = SourceFile.split(CodeBlanking.blank(text))
    }

    /// An invented file, to show that a check finds a fault.
    init(seededIn target: String, text: String) {
        let layer = Layer(of: target)?.rawValue ?? "Attic"
        self.init(path: "Sources/\(layer)/\(target)/Seeded.swift", text: text)
    }

    /// The folder below a layer or a group of tests. Other suites lie directly in `Tests`.
    var target: String {
        let folders = path.split(separator: "/").dropLast()
        let isGrouped = ["Sources/", "Tests/Unit/", "Tests/Support/"].contains(
            where: path.hasPrefix)
        return String(folders.dropFirst(isGrouped ? 2 : 1).first ?? "")
    }

    /// Much quicker than a search of each line, so checks use it to skip most files.
    func mentions(_ piece: String) -> Bool { strstr(text, piece) != nil }

    private static func split(_ text: String) -> [Substring] {
        var lines = text.components(separatedBy: "\n").map { $0[...] }
        if lines.last?.isEmpty == true { lines.removeLast() }
        return lines
    }
}

extension Substring {
    /// Much quicker than `contains`, which compares characters.
    func mentions(_ piece: String) -> Bool { withCString { strstr($0, piece) != nil } }
}

extension Character {
    /// True for what can stand inside a Swift name.
    var continuesName: Bool { isLetter || isNumber || self == "_" }
}

extension StringProtocol {
    /// The names and keywords in a line of code, in order.
    var words: [SubSequence] { split { !$0.continuesName } }

    /// The text without the spaces around it.
    var trimmed: SubSequence {
        var rest = self[...]
        while rest.first?.isWhitespace == true { rest.removeFirst() }
        while rest.last?.isWhitespace == true { rest.removeLast() }
        return rest
    }
}
