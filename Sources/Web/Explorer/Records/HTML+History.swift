import Ledger
import Localization
import Markup
import Primitives
import Wire

extension HTML {
    /// What a page of history says on a node that does not hold all of it; nothing on others.
    static func history(after base: FinalHeader?) -> HTML {
        guard let base else { return .empty }
        return note(
            tr(
                """
                History before block {number}, {time}, is not stored on this node. It started from \
                the state after the preceding block, proved by the votes of the network’s \
                authorities.
                """,
                ["number": base.header.height &+ 1, "time": time(base.time)]))
    }
}
