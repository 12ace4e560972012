package import Catalogue
import Foundation
import GRDB
import Ledger
package import Primitives
import Wire

/// Finds readings by their claim ids.
///
/// Only readings for attestors are indexed, because those are the ones that offers name. An index
/// by hash dirties a page for each row, which would cost more than recording a reading does.
extension ChainAccess {
    func indexClaims(of block: FinalBlock) throws {
        for applied in block.transactions {
            guard case .submitEvidence = applied.transaction.body.action else { continue }
            try indexClaims(applied.windows, by: applied.index)
        }
    }

    func indexAllClaims() throws {
        try forEachLeaf(of: .verification) { key, _ in
            let entry = LogIndex(key.word0)
            try indexClaims(
                try reads(by: entry, from: 0, limit: .max)?.map(\.window) ?? [], by: entry)
        }
    }

    private func indexClaims(_ windows: [ReadWindow], by entry: LogIndex) throws {
        let ids = ReadWindow.claimIDs(
            of: windows.filter { $0.start < $0.end }, network: try networkHash())
        let insert = try direct(.insertClaim)
        for id in ids {
            insert.bind(1, id.head)
            insert.bind(2, entry.rawValue)
            try insert.run()
        }
    }

    /// The latest reading with a claim id.
    package func reading(claim id: Digest) throws -> ReadRecord? {
        let entries = try Int64.fetchAll(
            db, sql: "SELECT entry FROM claim WHERE head = ? ORDER BY entry DESC",
            arguments: [id.head])
        for entry in entries {
            let network = try networkHash()
            let rows = try reads(by: LogIndex(unsigned(entry)), from: 0, limit: .max) ?? []
            if let found = rows.first(where: { $0.window.claimID(network: network) == id }) {
                return found
            }
        }
        return nil
    }

    private func networkHash() throws -> Digest {
        guard let hash = try db.meta("network").flatMap({ Digest(bytes: $0) }) else {
            throw StoreError.damaged("no genesis")
        }
        return hash
    }
}
