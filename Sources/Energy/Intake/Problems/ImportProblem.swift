package import Localization

/// A problem with a file or a row: what happened, and how the user can settle it.
///
/// The sentences name no option, field or parameter. The terminal, the portal and the token routes
/// each word the remedy in their own terms.
package struct ImportProblem: Error, Hashable, Sendable, Codable, CustomStringConvertible {
    package var sentences: [Phrase]
    package var remedy: Remedy?
    /// The number of the ledger's refusal, if it is one.
    package var number: Int?
    /// For a question about consumption: see ``ColumnOutline/firstRows``.
    package var firstRows: [[String]]?

    package init(_ sentences: Phrase?..., remedy: Remedy? = nil) {
        self.sentences = sentences.compactMap(\.self)
        self.remedy = remedy
    }

    /// The message with one interface's advice on the remedy. A refusal's number comes last.
    package func phrase(advising advice: Phrase?) -> Phrase {
        let end = number.map { Phrase("(refusal {number})", ["number": String($0)]) }
        return Phrase(sentences: sentences + [advice, end].compactMap(\.self))
    }

    package var phrase: Phrase { phrase(advising: nil) }
    package var localized: String { phrase.localized }
    package var description: String { phrase.description }

    /// The choices of which any one settles the problem.
    package var answers: [ReadAnswer] {
        if case .choose(let answers) = remedy { answers } else { [] }
    }
}

/// The way to settle an ``ImportProblem``. Names of cases are frozen, since jobs store them.
package enum Remedy: Hashable, Sendable, Codable {
    /// Specify how the file is read. Without answers, no particular choice is likely to help.
    case choose([ReadAnswer])
    /// Replace the recorded readings of the same time.
    case replace
    /// Correct the attested readings of an entry.
    case correct(entry: UInt64)
    /// Withdraw the readings of these entries first.
    case withdraw(entries: [UInt64])
    /// Record that the device has a new meter.
    case handOver
    /// Register a device although it looks implausible.
    case acceptDoubts
    /// Take over a sold device, or else register this one anyway.
    case takeOver
    /// Change a registered device to match the row.
    case update

    /// Whether the user only has to confirm that a device's row is right.
    package var isConfirmation: Bool { [.acceptDoubts, .takeOver, .update].contains(self) }

    /// A choice with its likely values, if there are any.
    package static func set(_ choice: ReadChoice, to values: String...) -> Remedy {
        .choose(values.isEmpty ? [ReadAnswer(choice)] : values.map { ReadAnswer(choice, $0) })
    }
}

/// A property of a file of readings that the user can specify.
package enum ReadChoice: String, CaseIterable, Sendable, Codable {
    case device, timestamp, interval, kind, unit, column, only, dates, decimal, sheet
    case timeZone = "time-zone"
}

/// One possible answer to a question about a file.
package struct ReadAnswer: Hashable, Sendable, Codable {
    package let choice: ReadChoice
    /// A likely value; never one that is known to be wrong. Empty to leave the choice out.
    package let value: String?
    /// The values that the file allows, for a list to pick from.
    package let candidates: [String]

    package init(_ choice: ReadChoice, _ value: String? = nil, among candidates: [String] = []) {
        self.choice = choice
        self.value = value
        self.candidates = candidates
    }
}

extension PhraseValue {
    /// The first of some cells or names of columns, each in quotation marks.
    static func quoted(_ texts: [String]) -> PhraseValue {
        .abridged(texts.map { Phrase("“{text}”", ["text": $0.cell]) })
    }

    /// The first items of a list, and the number of the others.
    package static func abridged(_ items: [any PhraseArgument]) -> PhraseValue {
        let shown = items.prefix(12).map(\.phraseValue)
        let rest = items.count - shown.count
        let more = Phrase("{count} other", plural: "{count} others", count: rest)
        return .list(shown + (rest > 0 ? [.phrase(more)] : []))
    }
}
