import Foundation
import Ledger
package import Localization
package import Primitives
package import Wire

/// Whether enough nodes run for a set of authorities, now or after changes.
package struct QuorumOutlook: Sendable {
    package private(set) var seats: [ProtoAuthorityValue]
    private var running: Set<Data>

    /// - Parameter running: the TLS keys of the nodes that run, including newcomers.
    package init(_ seats: [ProtoAuthorityValue], running: some Sequence<PublicKey>) {
        self.seats = seats
        self.running = Set(running.map { Data($0.bytes) })
    }

    package var quorum: Int { Quorum.size(among: max(1, seats.count)) }
    package var runningCount: Int { seats.count(where: isRunning) }
    package var halts: Bool { !seats.isEmpty && runningCount < quorum }

    package func isRunning(_ seat: ProtoAuthorityValue) -> Bool { running.contains(seat.tlsKey) }

    /// Leaves out the changes that the ledger would refuse for their names.
    package func after(_ changes: [ProtoSeatChange]) -> QuorumOutlook {
        var next: QuorumOutlook = self
        for change in changes {
            let old: ProtoAuthorityValue? = next.seats.first { $0.isNamed(change.seat) }
            guard old != nil || change.seat.isEmpty else { continue }
            next.seats.removeAll { $0 == old }
            guard change.hasTo, !next.seats.contains(change.to) else { continue }
            next.seats.append(change.to)
            // A node that gets new keys can start with them only after the change.
            if let old, next.isRunning(old), old.isNamed(change.to.name),
                old.account == change.to.account
            {
                next.running.insert(change.to.tlsKey)
            }
        }
        return next
    }

    package var shortfall: Phrase {
        let down: String = seats.filter { !isRunning($0) }.map(\.name).joined(separator: ", ")
        return Phrase(
            "Afterwards {needed} of {total} authorities are needed. Not running: {names}.",
            ["needed": quorum, "total": seats.count, "names": PhraseValue.user(down)])
    }
}
