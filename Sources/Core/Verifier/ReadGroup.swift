package import Foundation
import Merkle
package import Primitives
import Wire

extension ProofFile {
    /// Placements of one entry and their readings, which share their paths.
    package struct ReadGroup: Equatable, Sendable {
        private static let placementBytes: Int = 52

        package var entry: UInt64
        /// Each is its position in 4 bytes, and its 48.
        package var placements: Data
        package var placementHashes: [Digest]
        /// Each is its length in one byte, and the record.
        package var records: Data
        package var recordHashes: [Digest]

        package init(
            entry: UInt64, placements: Data, placementHashes: [Digest], records: Data,
            recordHashes: [Digest]
        ) {
            (self.entry, self.placements, self.placementHashes) = (
                entry, placements, placementHashes
            )
            (self.records, self.recordHashes) = (records, recordHashes)
        }

        /// - Throws: ``ProofFailure`` unless all are under the roots of the entry.
        func reads(of proven: ProvenEntry, _ mint: MintedEnergy) throws(ProofFailure)
            -> [PlacedRead]
        {
            let (all, size): ([UInt8], Int) = (Array(placements), Self.placementBytes)
            func number(at start: Int) -> Int {
                all[start..<start + 4].reduce(0) { $0 << 8 | Int($1) }
            }
            guard all.count.isMultiple(of: size) else {
                throw .placement(of: entry, "not of its 48 bytes")
            }
            let starts: [Int] = Array(stride(from: 0, to: all.count, by: size))
            func placement(at start: Int) -> ArraySlice<UInt8> { all[start + 4..<start + size] }
            guard let root = Digest(bytes: mint.placementsRoot),
                LogTree.root(
                    of: starts.map { (number(at: $0), placement(at: $0).leafHash) },
                    size: Int(mint.placementsCount), sharedPath: placementHashes) == root
            else { throw .placement(of: entry, "it is not under the receipt's root") }
            let rows: [Int] = starts.map { number(at: $0 + 32) }
            let byRow: [Int: ArraySlice<UInt8>] = try records(of: rows, in: proven)
            return try zip(starts, rows).map { start, row throws(ProofFailure) in
                guard
                    let read = PlacedRead(
                        placement(at: start), record: byRow[row] ?? [], entry: entry,
                        isAttested: mint.verification != nil)
                else { throw .placement(of: entry, "not of its 48 bytes") }
                return read
            }
        }

        /// - Parameter rows: in any order, and with repetitions.
        private func records(of rows: [Int], in proven: ProvenEntry) throws(ProofFailure)
            -> [Int: ArraySlice<UInt8>]
        {
            let failure: ProofFailure = .placement(
                of: entry, "its read is not under the body's root")
            var rest: ArraySlice<UInt8> = Array(records)[...]
            var found: [Int: ArraySlice<UInt8>] = Dictionary(minimumCapacity: rows.count)
            var leaves: [(index: Int, hash: Digest)] = []
            for row in rows.sorted() where leaves.last?.index != row {
                guard let length = rest.popFirst().map(Int.init), length <= rest.count else {
                    throw failure
                }
                let record: ArraySlice<UInt8> = rest.prefix(length)
                found[row] = record
                leaves.append((row, record.leafHash))
                rest = rest.dropFirst(length)
            }
            guard rest.isEmpty, let root = Digest(bytes: proven.body.readsRoot),
                LogTree.root(
                    of: leaves, size: Int(proven.body.readsCount), sharedPath: recordHashes) == root
            else { throw failure }
            return found
        }
    }
}

extension ArraySlice<UInt8> {
    fileprivate var leafHash: Digest { withUnsafeBytes { LogHash.leaf($0) } }
}

extension ProofFailure {
    static func placement(of entry: UInt64, _ reason: String) -> ProofFailure {
        ProofFailure(.energy, "a placement of entry #\(entry): \(reason)")
    }
}
