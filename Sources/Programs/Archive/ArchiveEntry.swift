import Foundation
package import Ledger
import LedgerSchema
import Merkle
package import Primitives
import SwiftProtobuf
import Wire

/// A fault in an archive, or in the data that it is made from.
package struct ArchiveFault: Error, CustomStringConvertible {
    package let description: String

    /// Whether a file is missing or cannot be read, as after an unfinished copy.
    package private(set) var isDamage: Bool = false

    init(_ description: String) { self.description = description }

    init(damage description: String) {
        self.description = description
        isDamage = true
    }
}

/// One entry of the log with everything that its rows are made from.
package struct ArchiveEntry: Sendable {
    let transaction: Transaction
    let receipt: ProtoReceipt
    let leaf: Digest
    private(set) var placements: [Placement] = []

    /// Decoding checks the readings against their root.
    package init?(transaction: [UInt8], receipt: [UInt8], network: Digest) {
        guard let result = try? ProtoReceipt(serializedBytes: receipt),
            let decoded = try? Transaction(
                entry: Data(transaction), at: LogIndex(result.logIndex), network: network),
            result.events.allSatisfy({ $0.event != nil })
        else { return nil }
        (self.transaction, self.receipt) = (decoded, result)
        leaf = LogHash.leaf(decoded.submissionHash.bytes + Digest.sha256(receipt).bytes)
    }

    var index: UInt64 { receipt.logIndex }
    var body: ProtoTransactionBody { transaction.body }
    var events: [ProtoEvent.OneOf_Event] { receipt.events.compactMap(\.event) }

    var record: TransactionRecord {
        TransactionRecord(
            id: transaction.id, index: LogIndex(index), height: Height(receipt.height), body: body,
            receipt: receipt)
    }

    /// The receipt's commitment to its placements, and the entry that submitted their readings.
    var placed: (count: Int, root: Data, readEntry: UInt64) {
        for event in events {
            if case .energyIssued(let issued) = event {
                return (Int(issued.placementsCount), issued.placementsRoot, issued.verification)
            }
            if case .energyPlaced(let placed) = event {
                let source: UInt64 = placed.evidence > 0 ? placed.evidence - 1 : index
                return (Int(placed.placementsCount), placed.placementsRoot, source)
            }
        }
        return (0, Data(LogHash.empty.bytes), index)
    }

    /// Nil unless the receipt commits to exactly these placements.
    package func adding(_ placements: [Placement]) -> ArchiveEntry? {
        guard Data(Placement.root(of: placements).bytes) == placed.root,
            placements.allSatisfy({ $0.readIndex < transaction.reads.count })
        else { return nil }
        var entry: ArchiveEntry = self
        entry.placements = placements
        return entry
    }
}
