import Ledger
import LedgerSchema
import Primitives
import SwiftProtobuf
import Testing
import Wire

@Suite("What an entry did, in a sentence")
struct ActivityTests {
    /// A lot that entry 5 may have made.
    private func lot(
        _ first: UInt64, _ last: UInt64, of owner: UInt64 = 2, _ status: ProtoLotStatus = .active,
        entry: UInt64 = 5
    ) -> ProtoLotRecord {
        var lot = ProtoLotRecord()
        lot.range = .with { ($0.project, $0.vintage, $0.first, $0.last) = (101, 2021, first, last) }
        (lot.owner, lot.status, lot.entry) = (owner, status, entry)
        return lot
    }

    /// The page of entry 5, by which A2 has moved lots.
    private func page(
        _ action: ProtoTransactionBody.OneOf_Action, _ kind: ProtoLotsAction,
        consumed: [ProtoLotRecord], created: [ProtoLotRecord]
    ) async throws -> String {
        var gateway = try MemoryGateway.sample()
        let place = try #require(gateway.transactionRecords.firstIndex { $0.index == LogIndex(5) })
        let record = gateway.transactionRecords[place]
        var (body, receipt, event) = (record.body, record.receipt, ProtoEvent())
        (body.account, body.action) = (2, action)
        event.lotsMoved = .with { ($0.action, $0.consumed, $0.created) = (kind, consumed, created) }
        receipt.events = [event]
        gateway.transactionRecords[place] = TransactionRecord(
            id: record.id, index: record.index, height: record.height, body: body, receipt: receipt)
        return try await fetch("/entries/5", from: gateway).body
    }

    @Test("A trade from the middle of a lot names the recipient, as one of a whole lot does")
    func middle() async throws {
        let sold = lot(11, 20, of: 3)
        let trade = ProtoTrade.with { ($0.ranges, $0.to) = ([sold.range], 3) }
        let whole = try await page(
            .trade(trade), .trade, consumed: [lot(11, 20, entry: 3)], created: [sold])
        let part = try await page(
            .trade(trade), .trade, consumed: [lot(1, 250, entry: 3)],
            created: [lot(1, 10, entry: 3), sold, lot(21, 250, entry: 3)])
        let sentence = "transferred 10.kWh to .*?Final"
        let expected = try #require(try matches(sentence, in: whole).first)
        #expect(try matches(sentence, in: part).first == expected)
    }

    @Test("What is left of two lots and becomes one is not counted as moved")
    func merged() async throws {
        let (first, last) = (lot(1, 2, .retired), lot(19, 20, .retired))
        let body = try await page(
            .retire(.with { $0.ranges = [first.range, last.range] }), .retire,
            consumed: [lot(1, 10, entry: 3), lot(11, 20, entry: 4)],
            created: [first, lot(3, 18), last])
        #expect(try !matches("wrote off 4.kWh", in: body).isEmpty)
    }
}
