package import Ledger
import LedgerSchema
package import Localization
package import Primitives

/// The cause of a ``ClientFailure``: values for code to branch on, and a message for users.
package struct FailureReason: Hashable, Codable, Sendable, CustomStringConvertible {
    /// The message without the refusal's number.
    package let message: Phrase
    /// An addition for terminals and logs, which may name commands, options and files.
    package var advice: String?
    /// The refusal's number, even if this version does not know it.
    package internal(set) var number: Int?
    /// The refused field as a JSON pointer: `#/devices/12/details/capacityWatts`.
    package internal(set) var field: String?
    /// The HTTP status, if the node responded.
    package internal(set) var status: UInt?
    /// The refusal's bound, or the entry that it names.
    var limit: UInt64?

    package init(_ message: Phrase, advice: String? = nil) {
        self.message = message
        self.advice = advice
    }

    /// A refusal under one of the ledger's rules.
    package init(_ code: RefusalCode, _ particulars: Phrase? = nil) {
        self.init(Phrase(sentences: [code.cause, particulars, code.remedy].compactMap(\.self)))
        number = Int(code.rawValue)
    }

    package var code: RefusalCode? { number.flatMap(RefusalCode.init(number:)) }

    /// The open proposal that the refused action equals.
    package var repeatedProposal: LogIndex? {
        guard code == .alreadySo, field?.hasSuffix("/proposal") == true else { return nil }
        return limit.map { LogIndex($0) }
    }

    /// The message for pages, which ends with the refusal's number.
    package var phrase: Phrase {
        guard let number else { return message }
        return Phrase(sentences: [message, Phrase("(refusal {number})", ["number": "\(number)"])])
    }

    package var localized: String { phrase.localized }

    /// The message for terminals and logs.
    package var description: String {
        let notes = [fieldInWords, number.map { "refusal \($0)" }].compactMap(\.self)
        let end = notes.isEmpty ? nil : "(\(notes.joined(separator: "; ")))"
        return [message.description, advice, end].compactMap(\.self).joined(separator: " ")
    }

    /// The index of the refused item of a list, such as `devices`.
    func index(in list: String) -> Int? {
        field?.split(separator: "/").drop { $0 != list }.dropFirst().first.flatMap { Int($0) }
    }

    /// `device 13, capacity watts`
    private var fieldInWords: String? {
        var parts: [String] = []
        for name in field?.split(separator: "/") ?? [] {
            if let index = UInt32(name), let list = parts.popLast() {
                let item = list.hasSuffix("s") ? String(list.dropLast()) : list
                parts.append("\(item) \(UInt64(index) + 1)")
            } else if !["#", "details", "first", "last"].contains(name) {
                // The ends of a range are one argument, and details are only a wrapper.
                parts.append(name.map { $0.isUppercase ? " " + $0.lowercased() : "\($0)" }.joined())
            }
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}

extension RefusalCode {
    init?(number: Int) {
        guard let number = UInt16(exactly: number) else { return nil }
        self.init(rawValue: number)
    }

    /// The cause, the remedy and the number.
    package var phrase: Phrase { FailureReason(self).phrase }
}
