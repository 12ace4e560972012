package import Ledger
package import Localization
package import SwiftProtobuf

/// A case of an enumeration, by its number, its name in JSON and its name for people.
package struct Choice: Phrased, Sendable {
    package let number: Int
    /// Nil for a case that this version does not know.
    package let name: String?
    package let phrase: Phrase
    package let tone: Tone

    /// What a case says of the thing that has it.
    package enum Tone: String, Sendable {
        case plain
        case good
        case waiting
        case spent
        case bad
    }

    package init(_ value: some Labelled) {
        let name = String(describing: value)
        number = value.rawValue
        self.name = name.hasPrefix("UNRECOGNIZED") ? nil : name
        phrase = value.phrase
        tone = value.tone
    }

    init(_ claimant: Claimant) {
        (number, name, phrase, tone) = (claimant.rawValue, "\(claimant)", claimant.phrase, .plain)
    }

    package init(_ action: ActionName) {
        number = Int(action.rawValue)
        name = "\(action)"
        phrase = action.described.type.phrase
        tone = .plain
    }
}

/// An enumeration of the ledger's formats whose cases have names for people.
package protocol Labelled: SwiftProtobuf.Enum, CaseIterable, Phrased, Sendable {
    var tone: Choice.Tone { get }
}

extension Labelled {
    package var tone: Choice.Tone { .plain }

    /// All cases that can be chosen, in the order of their numbers.
    package static var choices: [Choice] {
        allCases.filter { $0.rawValue != 0 }.map { Choice($0) }
    }

    /// A case that can be chosen, by its name in JSON or with hyphens.
    package init?(typed text: String) {
        let word: String = text.lowercased().filter { $0 != "-" }
        guard let value = Self.allCases.first(where: { "\($0)".lowercased() == word }),
            value.rawValue != 0
        else { return nil }
        self = value
    }

    /// The same for a form, after one that stands for all.
    package static func options(or all: String) -> [(value: String, name: String)] {
        [("", all)] + choices.map { ($0.name ?? "", $0.label) }
    }
}

extension SwiftProtobuf.Enum where Self: CaseIterable {
    /// The case that answers call by this word.
    package init?(word: String) {
        guard let value = Self.allCases.first(where: { "\($0)" == word }) else { return nil }
        self = value
    }
}
