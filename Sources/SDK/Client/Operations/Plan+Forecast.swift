import Ledger
package import Primitives
import Wire

/// The ledger as it will be read if the steps apply now, for later steps that report on them.
extension Plan {
    /// The planned documents of an existing thread. Their numbers are beyond the log's.
    package func documents(joining thread: LogIndex) -> [OpenedDocument] {
        steps.enumerated().compactMap { position, step in
            guard let (draft, contents) = step.document, draft.thread == thread else { return nil }
            let author: AccountID = step.signer.account
            let entry: LogIndex = .init(UInt64(Int64.max) + UInt64(position))
            let header: V1.DocumentHeader = .init(
                number: entry, kind: draft.kind, author: author,
                readers: draft.readers.filter { $0 != author }, thread: thread,
                commitment: contents.commitment(network: network, author: author), entry: entry,
                time: step.signer.client.clock.now, withdrawn: false, sale: nil)
            return OpenedDocument(header, contents.profile.json, network: network)
        }
    }

    /// A sale after its planned delivery or cancellation; unchanged if there is none.
    package func settling(_ sale: V1.Sale) -> V1.Sale {
        for step in steps {
            guard case .settleSale(let action) = step.action, action.sale == sale.entry.rawValue,
                action.step != .paid, sale.status.isOpen
            else { continue }
            return V1.Sale(
                entry: sale.entry, seller: sale.seller, buyer: sale.buyer,
                status: action.step == .deliver ? .delivered : .cancelled,
                kilowattHours: sale.kilowattHours, request: sale.request, opened: sale.opened,
                payBy: sale.payBy, paid: sale.paid, closed: step.signer.client.clock.now, ranges: []
            )
        }
        return sale
    }
}
