import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The health of the authorities, as this node sees it.
struct MembersView {
    let model: Membership
    let names: AccountNames

    private var seats: [V1.Seat] { model.seats }

    var html: HTML {
        let rows: [[HTML]] = (model.operation?.authorities ?? []).map { peer in
            let account: AccountID? = seats.first { $0.name == peer.name }?.account
            return [
                HTML(user: peer.name), account.map { .account($0, names) } ?? .empty,
                status(peer), peer.version.map { .code($0) } ?? .empty,
            ]
        }
        // The node writes these for its operator, in English.
        let troubles: [HTML] = (model.operation?.troubles ?? []).map {
            .notice("<span lang=\"en\">\(user: "\($0.reason). \($0.advice)")</span>", .waiting)
        }
        let columns: [HTML] = [tr("Node"), tr("Account"), tr("Status"), tr("Version")]
        let note: HTML = tr(
            "Nodes needed to confirm a transaction: {needed} of {total}.",
            ["needed": model.quorum, "total": seats.count])
        return .card(
            tr("Members"), note: note,
            "\(troubles)"
                + .table(tr("Members"), columns.map { .text($0) }, rows, showsCaption: false))
    }

    private func status(_ peer: V1.Peer) -> HTML {
        if !peer.isSelf, !peer.connected { return .status(tr("Not connected"), .bad) }
        if peer.silent { return .status(tr("Not voting"), .waiting) }
        return .status(peer.isSelf ? tr("This node") : tr("Connected"), .good)
    }
}
