import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import SwiftProtobuf
import Wire

/// Keeping what lists and statistics are made of.
extension ChainAccess {
    /// Brings the index of lists forward by one block, before the state itself is.
    func updateLists(_ block: FinalBlock, _ totals: inout TotalsIndex) throws {
        var index = FacetIndex(self)
        index.firstNewDevice = block.firstNewDevice
        for applied in block.transactions {
            if let action = applied.transaction.body.action {
                try run(
                    .addPosting,
                    Posting(.action, ActionName(action).rawValue, applied.index.rawValue))
            }
            countIssues(of: applied.receipt, in: &index.tallies)
        }
        try countReserved(by: block, in: &index.tallies)
        for (key, value) in block.changes { try index.take(key, value) }
        try totals.devices.load(block.months.lazy.map(\.key.word0))
        for month in block.months {
            let old = try month.old.map { try decode(ProtoDeviceMonthValue.self, $0, month.key) }
            let new = try month.new.map { try decode(ProtoDeviceMonthValue.self, $0, month.key) }
            countDays(month.key, old?.dayWattHours, new?.dayWattHours, in: &index.tallies)
            try totals.devices.replaceMonth(month.key, old, by: new)
        }
        try index.finish()
        for (key, value) in block.changes { try indexName(key, value) }
    }

    /// Makes all that lists, names and statistics are found by, where none of it is there.
    func indexState() throws {
        try indexLists()
        try indexAllNames()
        try countAllDays()
        try indexAllRetirements()
        try TotalsIndex.build(self)
    }

    /// Makes the index of lists anew from the state and the entries that are here.
    func indexLists() throws {
        var index = FacetIndex(self)
        for kind in FacetIndex.kinds {
            try forEachLeaf(of: kind) { try index.take($0, $1, isFirst: true) }
        }
        let issued = try indexEntries(&index)
        // What no entry tells was issued before those that are here.
        let total = try Int64.fetchOne(db, sql: "SELECT value FROM total WHERE name = 'issued'")
        index.tallies.add(.issuedByMonth, 0, unsigned(total ?? 0) &- issued)
        try countAllReserved(in: &index.tallies)
        try index.finish()
        try recordAllSources()
    }

    /// Actions and issues of the entries that are here.
    ///
    /// - Returns: Wh that they issued.
    private func indexEntries(_ index: inout FacetIndex) throws -> UInt64 {
        var issued: UInt64 = 0
        let rows = try Row.fetchCursor(
            db, sql: "SELECT idx, bytes, receipt FROM entry ORDER BY idx")
        while let row = try rows.next() {
            let (bytes, receiptBytes): (Data, Data) = (row[1], row[2])
            guard let envelope = try? ProtoSignedTransaction(serializedBytes: bytes),
                let body = try? ProtoTransactionBody(serializedBytes: envelope.body),
                let receipt = try? ProtoReceipt(serializedBytes: receiptBytes)
            else { throw StoreError.damaged("entry") }
            if let action = body.action {
                try run(
                    .addPosting,
                    Posting(.action, ActionName(action).rawValue, unsigned(row[0])))
            }
            issued &+= countIssues(of: receipt, in: &index.tallies)
        }
        return issued
    }

    /// - Returns: Wh that an entry issued.
    @discardableResult
    private func countIssues(of receipt: ProtoReceipt, in tallies: inout TallyChanges) -> UInt64 {
        var issued: UInt64 = 0
        for event in receipt.events {
            for issue in event.issues { issued &+= issue.length }
        }
        if issued > 0 {
            let month = CivilMonth(Timestamp(receipt.time)).ordinal
            tallies.add(.issuedByMonth, UInt64(month), issued)
        }
        return issued
    }
}
