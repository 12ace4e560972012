import Merkle
package import Primitives

extension Placement {
    /// The RFC 9162 root over the placements' records.
    package static func root(of placements: [Placement]) -> Digest {
        var bytes: [UInt8] = []
        let leaves: [Digest] = placements.map { placement in
            bytes.removeAll(keepingCapacity: true)
            placement.appendRecord(to: &bytes)
            return LogHash.leaf(bytes)
        }
        return LogTree.root(of: leaves)
    }

    /// Reads consecutive records. An incomplete last one is left out.
    package static func records(in bytes: [UInt8]) -> [Placement] {
        (0..<bytes.count / recordByteCount).map { index in
            func number(at offset: Int, _ width: Int = 8) -> UInt64 {
                bytes[(index * recordByteCount + offset)...].prefix(width).reduce(0) {
                    $0 << 8 | UInt64($1)
                }
            }
            return Placement(
                series: SeriesID(
                    project: PoolID(number(at: 0)), vintage: UInt32(number(at: 8, 4))),
                offset: number(at: 12), length: number(at: 20),
                readIndex: UInt32(number(at: 28, 4)),
                start: Timestamp(number(at: 32)), end: Timestamp(number(at: 40)))
        }
    }
}
