import Ledger

/// Finds devices' latest revisions, and reads ahead while they are requested in ascending order.
///
/// A fleet's file names one device after the other, and a scan costs a fraction of the look-ups.
final class LatestRevisions {
    /// Bounds a scan, however many revisions its devices have.
    private static let leavesAtOnce: Int = 64
    /// The largest step from one device to the next that counts as ascending order.
    private static let largestStep: UInt64 = 4

    private let stored: StoredLeaves
    /// Consecutive leaves, from the latest request on.
    private var ahead: ArraySlice<StateLeaf> = []
    private var previous: UInt64 = .max
    /// A scan is no longer than the run before it, so few leaves are read in vain.
    private var runLength: Int = 0

    init(_ stored: StoredLeaves) { self.stored = stored }

    /// Must follow every change of the stored leaves.
    func invalidate() { ahead = [] }

    func leaf(of device: UInt64) throws -> StateLeaf? {
        let continues: Bool = device >= previous && device - previous <= Self.largestStep
        if device != previous { runLength = continues ? runLength + 1 : 0 }
        if !continues { invalidate() }
        previous = device
        if let leaf = leafAhead(of: device) { return leaf }
        let lowest: StateKey = StateKey(.device, device)
        if runLength > 2 {
            let limit: Int = min(runLength, Self.leavesAtOnce)
            let highest: StateKey = StateKey(.device, .max, .max)
            ahead = try stored.leaves(from: lowest, upTo: highest, limit: limit)[...]
            if let leaf = leafAhead(of: device) { return leaf }
            runLength = 0
        }
        return try stored.last(atOrBefore: StateKey(.device, device, .max), downTo: lowest)
    }

    /// A revision is known to be the latest only if a later device's leaf follows it.
    private func leafAhead(of device: UInt64) -> StateLeaf? {
        guard let next = ahead.indices.first(where: { ahead[$0].key.word0 > device }),
            next > ahead.startIndex, ahead[next - 1].key.word0 == device
        else { return nil }
        ahead = ahead[(next - 1)...]
        return ahead.first
    }
}
