import Catalogue
import Ledger
import Markup
import Primitives
import Wire

/// Sentences about changes of the set that votes.
enum AuthorityWords {
    /// Who comes, who goes, who takes whose place and who gets other keys.
    static func proposal(
        _ proposal: ProtoProposeAuthorityChange, names: inout AccountNames
    ) async throws -> HTML {
        var seats: [HTML] = []
        for change in proposal.changes { seats.append(try await seat(change, names: &names)) }
        return HTML.facts([
            ("Seats", seats.joined(by: "<br>\n")),
            (
                "Not before",
                proposal.effective == 0
                    ? "The network’s minimum delay has passed"
                    : HTML.time(seconds: proposal.effective)
            ),
        ])
    }

    private static func seat(
        _ change: ProtoSeatChange, names: inout AccountNames
    ) async throws -> HTML {
        guard change.hasTo else { return "\(user: change.seat) leaves" }
        let holder: HTML = """
            \(user: change.to.name) of \
            \(try await names.link(AccountID(change.to.account))), vote key \
            \(HTML.hex(change.to.voteKey))
            """
        guard !change.seat.isEmpty else { return "New: \(holder)" }
        return change.seat == change.to.name
            ? "New keys: \(holder)" : "In the place of \(user: change.seat): \(holder)"
    }

    static func sentence(_ moved: ProtoAuthorityChangeMoved) -> HTML {
        let change: HTML = "Authority change \(HTML.link(entry: LogIndex(moved.change)))"
        let count: HTML = "\(grouped: UInt64(moved.approvals)) of \(grouped: UInt64(moved.quorum))"
        switch moved.status {
        case .proposed:
            return """
                \(change) waits for approvals, \(count) so far; not before \
                \(HTML.time(seconds: moved.effective)).
                """
        case .approved:
            return """
                \(change) is approved; it takes effect after \
                \(HTML.time(seconds: moved.effective)).
                """
        default: return "\(change): \(moved.status.label)."
        }
    }
}
