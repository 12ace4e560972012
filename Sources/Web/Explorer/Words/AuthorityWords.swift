import Ledger
import LedgerSchema
import Localization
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
            (tr("Seats"), seats.joined(by: "<br>\n")),
            (
                tr("Not before"),
                proposal.effective == 0
                    ? tr("The network’s minimum delay has passed")
                    : HTML.time(seconds: proposal.effective)
            ),
        ])
    }

    private static func seat(
        _ change: ProtoSeatChange, names: inout AccountNames
    ) async throws -> HTML {
        let old = HTML(user: change.seat)
        guard change.hasTo else { return tr("{authority} leaves", ["authority": old]) }
        let holder = tr(
            "{authority} of {account}, vote key {key}",
            [
                "authority": HTML(user: change.to.name),
                "account": try await names.link(AccountID(change.to.account)),
                "key": HTML.hex(change.to.voteKey),
            ])
        guard !change.seat.isEmpty else { return tr("New: {holder}", ["holder": holder]) }
        return change.seat == change.to.name
            ? tr("New keys: {holder}", ["holder": holder])
            : tr("In the place of {old}: {holder}", ["old": old, "holder": holder])
    }

    static func sentence(_ moved: ProtoAuthorityChangeMoved) -> HTML {
        let number = HTML.link(entry: LogIndex(moved.change))
        let time = HTML.time(seconds: moved.effective)
        return switch moved.status {
        case .proposed:
            tr(
                """
                Authority change {number} waits for approvals, {approvals} of {quorum} so far; not \
                before {time}.
                """,
                [
                    "number": number, "approvals": moved.approvals, "quorum": moved.quorum,
                    "time": time,
                ])
        case .approved:
            tr(
                "Authority change {number} is approved; it takes effect after {time}.",
                ["number": number, "time": time])
        default:
            tr(
                "Authority change {number}: {status}.",
                ["number": number, "status": moved.status.phrase])
        }
    }
}
