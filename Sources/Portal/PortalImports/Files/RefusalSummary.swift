package import Client
import Intake
import Localization

/// The refused rows of a file, counted by their cause, with examples.
package struct RefusalSummary: Codable, Sendable {
    /// Rows with the same cause.
    package struct Group: Codable, Sendable {
        package fileprivate(set) var count = 0
        /// At least one.
        package fileprivate(set) var examples: [RefusedRow] = []
    }

    private static let exampleLimit = 5
    private static let rowLimit = 100

    package private(set) var groups: [Group] = []
    private(set) var firstRows: [RefusedRow] = []

    package var count: Int { groups.reduce(0) { $0 + $1.count } }

    mutating func add(_ row: RefusedRow) {
        if firstRows.count < Self.rowLimit { firstRows.append(row) }
        let index = groups.firstIndex { $0.examples[0].isLike(row) } ?? groups.count
        if index == groups.count { groups.append(Group()) }
        groups[index].count += 1
        // A second row of an unknown device shows nothing new.
        let isPerDevice = row.cause == .unknownDevice || row.cause == .unclearClient
        let examples = groups[index].examples
        guard examples.count < Self.exampleLimit,
            !isPerDevice
                || !examples.contains(where: {
                    $0.device == row.device && $0.problem == row.problem
                })
        else { return }
        groups[index].examples.append(row)
    }
}

extension RefusedRow {
    fileprivate func isLike(_ other: RefusedRow) -> Bool {
        cause == other.cause && number == other.number
            && [Remedy.replace, .update, .acceptDoubts].allSatisfy {
                (problem.remedy == $0) == (other.problem.remedy == $0)
            }
    }

    /// The cell that explains the row in the file of refused rows.
    func reasonCell(in language: Language?) -> String {
        (column.map { "\($0): " } ?? "") + problem.formPhrase.text(in: language ?? .plain)
    }
}
