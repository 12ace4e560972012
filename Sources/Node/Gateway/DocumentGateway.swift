package import Ledger
package import LedgerSchema
package import Primitives

/// The contents of documents, which a node holds outside the chain.
///
/// `authorization` is a signed request for the root that ``Ledger/Document`` defines. Methods throw
/// ``GatewayError`` and ``DocumentError``.
package protocol DocumentGateway: Sendable {
    /// The TLS key that signed requests must name.
    var node: Digest { get }

    func upload(_ document: Document, of author: AccountID, authorization: String) async throws
    func upload(_ chunk: FileChunk, authorization: String) async throws
    /// Fetches the document from another member if necessary.
    func contents(of number: LogIndex, authorization: String) async throws -> Document
    func file(_ hash: Digest, of number: LogIndex, authorization: String) async throws -> [UInt8]
    /// For the node's own portal, which mails the readers. Nil unless this node holds a copy.
    func heldContents(of number: LogIndex) async throws -> Document?
    /// An author's messages that have an invoice number, or that this node has not read.
    ///
    /// - Parameter number: as ``Ledger/Document/hash(ofInvoiceNumber:)`` returns it.
    func messages(numbered number: Digest, of author: AccountID, authorization: String) async throws
        -> (messages: [LogIndex], checkedBefore: UInt64)
    /// A page's photo as this node has re-encoded it.
    func photo(_ hash: Digest, of page: LogIndex, isSmall: Bool) async throws -> [UInt8]
}

/// Project pages and offers with the ledger's facts about them, and the records of sales.
package protocol MarketGateway: Sendable {
    func search(_ query: MarketQuery) async throws -> MarketResults
    /// Nil if the page is withdrawn, or has not reached this node.
    func page(_ number: LogIndex) async throws -> MarketListing?
    /// The page of each device that belongs to one.
    func pages(of devices: [DeviceRecord]) async throws -> [DeviceID: MarketListing.Page]
    /// The watt-hours of a page's devices.
    func generation(of page: MarketListing) async throws -> [CivilMonth: UInt64]
    /// The oldest vintage first; nil if the page or the sale is unknown.
    func supply(_ query: SupplyQuery) async throws -> [DRECRange]?
    /// The watt-hours that one owner gave to a reservation, net of withdrawals.
    func deliveries(to reservation: LogIndex, by owner: AccountID) async throws
        -> [CivilMonth: UInt64]
    func thread(of document: LogIndex) async throws -> ThreadRecord?
    /// - Parameter account: nil for those of all accounts.
    func registryTasks(of account: AccountID?) async throws -> [RegistryTask]
    func waiting(for reservation: LogIndex, of owner: AccountID?) async throws -> ReservationWaiting
}

/// A chunk of a file whose document has been uploaded.
package struct FileChunk: Sendable {
    package let author: AccountID
    package let commitment: Digest
    package let file: Digest
    package let offset: Int
    package let bytes: [UInt8]

    package init(author: AccountID, commitment: Digest, file: Digest, offset: Int, bytes: [UInt8]) {
        (self.author, self.commitment, self.file) = (author, commitment, file)
        (self.offset, self.bytes) = (offset, bytes)
    }
}

/// The reason why a document cannot be read or stored.
package enum DocumentError: Error, Equatable, Sendable {
    case unknown
    case erased
    case forbidden
    /// No member that is reachable holds it.
    case unavailable
    /// Every member has answered that it has no copy.
    case lost
    /// An upload is invalid or beyond a limit; the text says why.
    case refused(String)
}

/// A gateway without a document store has neither documents nor a market.
extension LedgerGateway {
    package var documents: (any DocumentGateway)? { nil }
    package var market: (any MarketGateway)? { nil }
}
