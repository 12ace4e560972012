import Foundation
import GRDB
import Primitives

/// What the file knows about its own rows, and about the chain beside them.
extension SafetyStore {
    package func memory() throws -> Memory {
        try read { db in
            guard let bytes = try db.meta("memory") else {
                throw StoreError.damaged("no memory")
            }
            switch (bytes.first, bytes.count) {
            case (0, 1): return .complete
            case (1, 1): return .lost
            case (2, 17):
                let numbers = [UInt8](bytes.dropFirst())
                return .completeAbove(
                    Place(
                        epoch: UInt64(bigEndianBytes: numbers[..<8]),
                        view: UInt64(bigEndianBytes: numbers[8...])))
            default: throw StoreError.damaged("memory")
            }
        }
    }

    package func setMemory(_ memory: Memory) throws {
        try write { try SafetyStore.set(memory, in: $0) }
    }

    static func set(_ memory: Memory, in db: Database) throws {
        var bytes: [UInt8]
        switch memory {
        case .complete: bytes = [0]
        case .lost: bytes = [1]
        case .completeAbove(let place):
            bytes = [2]
            bytes.append(bigEndian: place.epoch)
            bytes.append(bigEndian: place.view)
        }
        try db.setMeta("memory", Data(bytes))
    }

    /// The height that the chain had on the disk when rows were last let go of for it: blocks up to
    /// there are nowhere else in this node. Nil where no row ever was, or by an older program.
    package func chainHeight() throws -> UInt64? {
        try read { try $0.meta("height") }.map { UInt64(bigEndianBytes: $0) }
    }

    static func set(height: UInt64, in db: Database) throws {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: height)
        try db.setMeta("height", Data(bytes))
    }

    /// Lets go of all that was signed, and remembers that something was.
    ///
    /// For the operator's word that an older chain is to go on: its next blocks take views in which
    /// the key has signed others.
    package func beginAnew() throws {
        try write { db in
            for table in ["vote", "certificate", "block"] {
                try db.execute(sql: "DELETE FROM \(table)")
            }
            try db.execute(sql: "DELETE FROM meta WHERE name = 'height'")
            try SafetyStore.set(.lost, in: db)
        }
    }
}
