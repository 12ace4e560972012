package import LedgerSchema
package import Primitives
package import Wire

/// The authorities, their open changes, and which nodes run as far as this node can tell.
package struct Membership: Sendable {
    package let operation: V1.Operation?
    package let seats: [V1.Seat]
    package let changes: [V1.AuthorityChange]

    package init(_ client: NodeClient) async throws {
        operation = client.memberURL.isEmpty ? nil : try await client.operationReport()?.value
        seats = try await client.first(.authorities)?.authorities ?? []
        changes = try await client.all(.authorityChanges).filter(\.isOpen)
    }

    package var quorum: Int { Quorum.size(among: max(1, seats.count)) }

    /// Nil if the member port does not answer.
    ///
    /// - Parameter effective: changes that are approved for this time or earlier come first.
    ///   Later ones count if they would then halt the network.
    package func outlook(for proposed: [ProtoSeatChange], at effective: Timestamp) -> (
        now: QuorumOutlook, after: QuorumOutlook
    )? {
        guard let operation else { return nil }
        let approved: [V1.AuthorityChange] = changes.filter { $0.status != .proposed }
            .sorted { ($0.effective, $0.change) < ($1.effective, $1.change) }
        let all: [ProtoSeatChange] =
            approved.filter { $0.effective <= effective }.flatMap(\.seatChanges) + proposed
        let connected: [PublicKey] = seats.filter { seat in
            operation.authorities.contains { $0.name == seat.name && $0.connected }
        }.map(\.tlsKey)
        // A node that cannot see newcomers assumes that they run.
        let assumed: [PublicKey] =
            connected
            + (approved.flatMap(\.seatChanges) + proposed).compactMap {
                PublicKey(bytes: $0.to.tlsKey)
            }
        let now: QuorumOutlook = .init(
            seats.map { ProtoAuthorityValue($0) }, running: operation.runningKeys ?? assumed)
        let after: QuorumOutlook = now.after(all)
        var later: QuorumOutlook = after
        for change in approved where change.effective > effective && !later.halts {
            later = later.after(change.seatChanges)
        }
        return (now, later.halts ? later : after)
    }

    /// The result of approving several changes, each of which may be harmless by itself.
    package func outlook(approving all: [V1.AuthorityChange]) -> QuorumOutlook? {
        all.map(\.effective).max().flatMap {
            outlook(for: all.flatMap(\.seatChanges), at: $0)?.after
        }
    }
}

extension V1.AuthorityChange {
    /// Whether it has neither taken effect nor failed.
    package var isOpen: Bool { [.proposed, .approved, .fixed].contains(status) }

    package var seatChanges: [ProtoSeatChange] {
        changes.map { change in
            var value: ProtoSeatChange = .init()
            value.seat = change.seat ?? ""
            if let seat = change.to { value.to = ProtoAuthorityValue(seat) }
            return value
        }
    }
}
