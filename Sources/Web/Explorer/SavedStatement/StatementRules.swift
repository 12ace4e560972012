import CPageFiles
import Foundation

/// The markup and the sentences that a saved statement may have, as regular expressions.
///
/// All three verifiers read `statement-rules.json`. It covers every release's statements, so
/// wordings are only ever added. `Saved-statements.md` explains its members.
struct StatementRules: Decodable, Sendable {
    struct Place: Decodable, Sendable {
        let path: String
        let kinds: [String]
    }

    /// The sentences of some releases, which their pages' scripts identify.
    struct Wording: Decodable, Sendable {
        let language: String
        let scripts: [String]
        let lines: [String: [String]]
    }

    /// The numbers, dates and names of one language.
    struct Formats: Decodable, Sendable {
        let groupMark: String
        let decimalMark: String
        let separator: String
        let months: [String]
        let periods: [String: String]
        let shortDay: String
        /// The state of a registry's certificate without a retirement.
        let unretired: String
        let claimPurposes: [String: String]
        /// The label and the explanation of each grade.
        let grades: [String: [String]]
        let countries: [String: [String]]
        /// The description of a device.
        let device: String
        /// Labels by their numbers in the state.
        let deviceKinds: [String]
        let offTakers: [String]
    }

    let tokens: [String]
    let markup: [String]
    let inline: [String]
    let cells: [String]
    /// Patterns that several rules share.
    let terms: [String: String]
    let places: [Place]
    /// The pattern for the number of lines of a kind.
    let counts: [String: String]
    let release10Script: String
    /// No release without checksums can run a network that was founded under these rules.
    let checksumsFromRules: Int64
    /// Nor can it write a proof of this format.
    let checksumsFromFormat: Int
    let markets: [Set<String>]
    let lines: [String: [String]]
    let wordings: [Wording]
    let languages: [String: Formats]

    static let bytes: [UInt8] = Array(String(cString: drec_statement_rules()).utf8)

    static let all: StatementRules = {
        guard let rules = try? JSONDecoder().decode(StatementRules.self, from: Data(bytes)) else {
            preconditionFailure("the embedded rules are valid")
        }
        return rules
    }()
}
