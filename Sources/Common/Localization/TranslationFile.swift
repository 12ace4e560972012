import CTranslations
import Foundation

/// The translations of one language, read from a gettext PO file.
struct TranslationFile: Sendable {
    struct Key: Hashable {
        let pattern: String
        let context: String?
    }

    /// The files that are built into the program, by language code.
    static let builtIn: [String: TranslationFile] = Language.all.reduce(into: [:]) { files, one in
        files[one.code] = drec_translations(one.code).map { TranslationFile(String(cString: $0)) }
    }

    /// The plural forms of each pattern. Untranslated entries are left out.
    private(set) var forms: [Key: [String]] = [:]

    init(_ text: String) {
        var fields: [(keyword: String, value: String)] = []
        let decoder = JSONDecoder()
        for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
            // The escapes that PO tools write are also JSON's.
            guard line.first != UInt8(ascii: "#"),
                let quote = line.firstIndex(of: UInt8(ascii: "\"")),
                let value = try? decoder.decode(String.self, from: Data(line[quote...]))
            else { continue }
            let keyword = String(decoding: line[..<quote].dropLast(), as: UTF8.self)
            if keyword.isEmpty, !fields.isEmpty {
                fields[fields.count - 1].value += value
                continue
            }
            if !keyword.hasPrefix("msgstr"), fields.last?.keyword.hasPrefix("msgstr") == true {
                add(fields)
                fields = []
            }
            fields.append((keyword, value))
        }
        add(fields)
    }

    private mutating func add(_ fields: [(keyword: String, value: String)]) {
        let translations = fields.filter { $0.keyword.hasPrefix("msgstr") }.map(\.value)
        // The entry with an empty pattern is the file's header.
        guard let pattern = fields.first(where: { $0.keyword == "msgid" })?.value,
            !pattern.isEmpty, !translations.contains("")
        else { return }
        let context = fields.first { $0.keyword == "msgctxt" }?.value
        forms[Key(pattern: pattern, context: context)] = translations
    }
}

extension Language {
    /// The plural forms of an English pattern in this language; empty if it has no translation.
    package func translations(of pattern: String, context: String? = nil) -> [String] {
        guard !isEnglish else { return self == .pseudo ? [PseudoTranslation.pattern(pattern)] : [] }
        return TranslationFile.builtIn[code]?.forms[.init(pattern: pattern, context: context)] ?? []
    }
}
