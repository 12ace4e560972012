import Foundation
package import Gateway
package import Ledger
package import LedgerSchema
package import Primitives
import SwiftProtobuf
import Wire

/// A market with the page 12 and the sale 13, and no private contents.
package struct SampleMarket: MarketGateway, DocumentGateway {
    static let document = DocumentRecord(
        number: LogIndex(12),
        value: .with {
            ($0.author, $0.kind, $0.entry, $0.commitment) = (
                2, .page, 12, Data(repeating: 7, count: 32)
            )
        })
    static let sale = SaleRecord(
        entry: LogIndex(13), value: .with { ($0.seller, $0.buyer, $0.status) = (2, 3, .unpaid) })

    static let recall = RecallRecord(
        entry: LogIndex(14),
        value: .with {
            $0.terms.producer = 2
            $0.terms.document = 12
            $0.opener = 3
            $0.opened = 1_640_000_000
        }, at: Timestamp(1_640_000_000))

    static let proposal = ProposalRecord(
        entry: LogIndex(3),
        value: .with {
            $0.proposer = 2
            $0.body.suspendAccount.account = 3
            $0.status = .open
            $0.approvals = [2]
            $0.opens = 1_640_000_000
            $0.expires = 1_641_000_000
        })

    static let inspection = InspectionRecord(
        entry: LogIndex(15),
        value: .with {
            $0.inspector = 3
            $0.document = 12
            $0.drawn = 1_640_000_000
            $0.deadline = 1_641_000_000
        }, at: Timestamp(1_640_000_000))

    package let node = Digest.zero
    private let seller: AccountRecord

    package init(seller: AccountRecord) { self.seller = seller }

    package func page(_ number: LogIndex) -> MarketListing? {
        number == Self.document.number
            ? MarketListing(number, seller: seller, page: nil, devices: .init()) : nil
    }

    package func registryTasks(of account: AccountID?) async throws -> [RegistryTask] {
        DRECRange("EAC101-2021-1").map {
            [RegistryTask(.apply, by: AccountID(2), $0, programme: 1)]
        } ?? []
    }

    package func waiting(for reservation: LogIndex, of owner: AccountID?) async throws
        -> ReservationWaiting
    { ReservationWaiting() }

    package func messages(numbered number: Digest, of author: AccountID, authorization: String)
        async throws -> (messages: [LogIndex], checkedBefore: UInt64)
    { ([Self.document.number], 13) }

    package func thread(of document: LogIndex) -> ThreadRecord? {
        page(document).map { _ in ThreadRecord(documents: [Self.document], sales: [Self.sale]) }
    }

    package func photo(_ hash: Digest, of page: LogIndex, isSmall: Bool) throws -> [UInt8] {
        guard page == Self.document.number else { throw DocumentError.unknown }
        return [0xFF, 0xD8, 0xFF, 0xD9]
    }

    package func deliveries(to reservation: LogIndex, by owner: AccountID) -> [CivilMonth: UInt64] {
        [CivilMonth(Timestamp(1_672_531_200)): 1_412_600]
    }

    package func search(_ query: MarketQuery) -> MarketResults { MarketResults() }
    package func pages(of devices: [DeviceRecord]) -> [DeviceID: MarketListing.Page] { [:] }
    package func generation(of page: MarketListing) -> [CivilMonth: UInt64] { [:] }
    package func supply(_ query: SupplyQuery) -> [DRECRange]? { [] }

    package func upload(_ document: Document, of author: AccountID, authorization: String) throws {
        throw DocumentError.forbidden
    }

    package func upload(_ chunk: FileChunk, authorization: String) throws {
        throw DocumentError.forbidden
    }

    package func contents(of number: LogIndex, authorization: String) throws -> Document {
        throw DocumentError.forbidden
    }

    package func heldContents(of number: LogIndex) -> Document? { nil }

    package func file(_ hash: Digest, of number: LogIndex, authorization: String) throws -> [UInt8]
    { throw DocumentError.forbidden }
}
