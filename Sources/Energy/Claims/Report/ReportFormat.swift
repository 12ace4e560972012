/// The rules by which a report's files follow from its inputs. A released format never changes.
package enum ReportFormat: Int, CaseIterable, Codable, Sendable {
    case first = 1
    /// Judges a piece's month by its whole reading, and never matches a contribution.
    case second

    package static let latest: ReportFormat = .second
}
