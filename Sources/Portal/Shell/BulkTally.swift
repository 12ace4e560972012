import Client
import Localization
import Markup
import Primitives

/// Counts the results of a form that acts on many entries, for the notice that follows it.
struct BulkTally {
    private(set) var done = 0
    private var refused = 0
    private var first: (entry: LogIndex, reason: FailureReason)?

    mutating func add(_ entry: LogIndex, _ result: BulkResult) {
        guard case .refused(let reason) = result else {
            done += 1
            return
        }
        refused += 1
        first = first ?? (entry, reason)
    }

    /// - Parameter success: the sentence about those that are done.
    func notice(_ success: HTML) -> HTML {
        guard let first else { return .done(success) }
        let refusal = tr(
            "{count} entry was refused, {entry}: {reason}",
            plural: "{count} entries were refused. The first is {entry}: {reason}", count: refused,
            ["entry": first.entry.description, "reason": HTML(first.reason.phrase)])
        return (done > 0 ? .done(success) : .empty) + .notice(refusal, .bad)
    }

    /// The notice of a form that issues certificates.
    var issued: HTML {
        notice(
            tr(
                "The certificates of {count} entry are issued.",
                plural: "The certificates of {count} entries are issued.", count: done))
    }
}
