import Intake
import LedgerSchema
import Primitives

/// Finds out whether a large file should be submitted in the order of its devices' numbers.
///
/// Nodes store neighbouring devices together. A batch of scattered ones rewrites a page for each
/// row on every node, whereas the file is sorted only once.
enum DeviceOrder {
    /// The number of pairs of successive devices that are looked up.
    private static let samples: Int = 32
    /// Devices whose numbers differ by more than this share hardly any page.
    private static let nearDistance: UInt64 = 64

    /// - Returns: the number of each device in the order of `ids`, with 0 for an unknown one; nil
    ///   if most devices already follow a neighbour.
    static func numbers(of ids: [ExternalID], _ recorded: RecordedReads) async throws -> [UInt64]? {
        guard ids.count > DevicePeriod.requestLimit, recorded.usesMemberPort else { return nil }
        let pairs: [ExternalID] = (0..<samples).flatMap { sample in
            ids[(sample * ids.count / samples)...].prefix(2)
        }
        let sampled: [UInt64] = try await lookUp(pairs, recorded)
        let distant: Int = stride(from: 0, to: sampled.count, by: 2).count { index in
            let pair: [UInt64] = sampled[index...index + 1].sorted()
            return pair[0] > 0 && pair[1] - pair[0] > nearDistance
        }
        guard distant > samples / 4 else { return nil }
        var numbers: [UInt64] = []
        try await forEachAhead(ids.batched(upTo: DevicePeriod.requestLimit)) { batch in
            try await lookUp(batch, recorded)
        } take: { _, found in
            numbers += found
        }
        return numbers
    }

    private static func lookUp(_ ids: [ExternalID], _ recorded: RecordedReads) async throws
        -> [UInt64]
    {
        var recorded: RecordedReads = recorded
        try await recorded.resolve(ids)
        return ids.map { recorded.known($0)?.rawValue ?? 0 }
    }
}
