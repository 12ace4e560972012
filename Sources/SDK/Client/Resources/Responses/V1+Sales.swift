package import Primitives
package import Wire

extension V1 {
    /// A document as the chain shows it.
    package struct DocumentHeader: Response {
        package let number: LogIndex
        package let kind: ProtoDocumentKind
        package let author: AccountID
        package let readers: [AccountID]
        package let thread: LogIndex
        package let commitment: Digest
        package let entry: LogIndex
        package let time: Timestamp
        package let withdrawn: Bool
        package let sale: LogIndex?
    }

    /// A sale through escrow.
    package struct Sale: Response {
        package let entry: LogIndex
        package let seller: AccountID
        package let buyer: AccountID
        package let status: ProtoSaleStatus
        package let kilowattHours: UInt64
        package let request: LogIndex
        package let opened: Timestamp
        package let payBy: Timestamp
        package let paid: Timestamp?
        package let closed: Timestamp?
        package let ranges: [DRECRange]
    }

    /// Sends, replaces or withdraws a document.
    package struct CommitDocument: Response {
        package let document: LogIndex?
        package let kind: ProtoDocumentKind
        package let commitment: Digest?
        package let readers: [AccountID]
        package let thread: LogIndex?
    }

    /// Puts D-RECs into escrow.
    package struct OpenSale: Response {
        package let request: LogIndex
        package let buyer: AccountID
        package let ranges: [DRECRange]
        package let payBy: Timestamp
    }

    /// Marks a sale as paid, delivers it or cancels it.
    package struct SettleSale: Response {
        package let sale: LogIndex
        package let step: ProtoSaleStep
    }

    /// A document was sent, replaced or withdrawn.
    package struct DocumentCommitted: Event {
        package let document: LogIndex
        package let kind: ProtoDocumentKind
        package let author: AccountID
        package let readers: [AccountID]
        package let thread: LogIndex
        package let withdrawn: Bool
    }

    /// A sale was opened, or its status changed.
    package struct SaleChanged: Event {
        package let sale: LogIndex
        package let seller: AccountID
        package let buyer: AccountID
        package let request: LogIndex
        package let status: ProtoSaleStatus
        package let kilowattHours: UInt64
    }
}
