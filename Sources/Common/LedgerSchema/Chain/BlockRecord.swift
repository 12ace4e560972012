import Foundation
package import Primitives
package import Wire

/// A final block without its transactions.
package struct BlockRecord: Sendable {
    package let hash: Digest
    package let header: ProtoHeader
    package let finalization: ProtoFinalization
    /// Log indexes of the block's transactions: `first..<header.logSize`.
    package let firstEntry: LogIndex

    package init(
        hash: Digest, header: ProtoHeader, finalization: ProtoFinalization, firstEntry: LogIndex
    ) {
        self.hash = hash
        self.header = header
        self.finalization = finalization
        self.firstEntry = firstEntry
    }

    package var height: Height { Height(header.height) }

    package var transactionCount: UInt64 {
        header.logSize - min(header.logSize, firstEntry.rawValue)
    }
}

extension ProtoFinalization {
    /// Who signed, by place in the set of authorities, ascending: bit i % 8 of byte i / 8 is
    /// authority i.
    package var seats: [Int] {
        signers.enumerated().flatMap { index, byte in
            (0..<8).filter { byte & (1 << UInt8($0)) != 0 }.map { 8 * index + $0 }
        }
    }
}
