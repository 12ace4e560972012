package import Client
import Localization
package import Markup
package import Primitives

/// Counts the results of a form that acts on many entries, for the notice that follows it.
package struct BulkTally {
    package private(set) var done = 0
    private var refused = 0
    private var first: (entry: LogIndex, reason: FailureReason)?

    package init() {}

    package mutating func add(_ entry: LogIndex, _ result: BulkResult) {
        guard case .refused(let reason) = result else {
            done += 1
            return
        }
        refused += 1
        first = first ?? (entry, reason)
    }

    /// - Parameter success: the sentence about those that are done.
    package func notice(_ success: HTML) -> HTML {
        guard let first else { return .done(success) }
        let refusal = tr(
            "{count} entry was refused, {entry}: {reason}",
            plural: "{count} entries were refused. The first is {entry}: {reason}", count: refused,
            ["entry": first.entry.description, "reason": HTML(first.reason.phrase)])
        return (done > 0 ? .done(success) : .empty) + .notice(refusal, .bad)
    }

    /// The notice of a form that issues certificates.
    package var issued: HTML {
        notice(
            tr(
                "The certificates of {count} entry are issued.",
                plural: "The certificates of {count} entries are issued.", count: done))
    }
}
