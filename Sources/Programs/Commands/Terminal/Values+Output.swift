import LedgerSchema
import Primitives

extension Sequence {
    var commaSeparated: String { map { "\($0)" }.joined(separator: ", ") }
}

extension Timestamp {
    /// The date in UTC: `2026-06-15`.
    var isoDate: String { String(description.prefix(10)) }
}

extension GovernanceStatus? {
    var text: String { self == .inForce ? "in force" : self?.rawValue ?? "unknown" }
}
