import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Verifier
import Wire

/// Proofs for the parts of a claim's report.
extension ChainAccess {
    /// Leaves room for the readings that complete the last D-REC.
    private static let partPlacements: Int = ProofDraft.itemLimit - Int(WattHours.perDREC)

    /// Proves as many of the first D-RECs as fit into a file.
    func proofOfFirst(
        of ranges: [DRECRange], within bytes: Int, _ prove: ([DRECRange]) throws -> ProofFile?
    ) throws -> ProofFile? {
        var count: UInt64 = try countWithinPlacements(ranges)
        while true {
            do {
                let file: ProofFile? = try prove(ranges.first(kilowattHours: count))
                guard file?.byteBound ?? 0 <= bytes else { throw ProofUnavailableError.tooLarge }
                return file
            } catch let error
                where count > 1
                && (error as? ProofUnavailableError == .tooLarge || error is RangeTooWideError)
            {
                count /= 2
            }
        }
    }

    private func countWithinPlacements(_ ranges: [DRECRange]) throws -> UInt64 {
        var (count, left): (UInt64, Int) = (0, Self.partPlacements)
        for range in ranges {
            let offsets: [UInt64] = try Array(
                placements(behind: range).prefix(left).map { $0.offset })
            left -= offsets.count
            if left == 0, let last = offsets.last {
                return count + (max(last, range.energy.lowerBound) - range.energy.lowerBound)
                    / WattHours.perDREC + 1
            }
            count += range.count
        }
        return count
    }

    /// - Returns: false if a claim is not recorded.
    func collectClaims(_ ids: [Digest], of account: AccountID, _ draft: inout ProofDraft) throws
        -> Bool
    {
        for key in ids.map({ StateKey.claim($0, of: account) }) {
            guard let leaf = try value(for: key) else { return false }
            try draft.add(leaf, for: key)
        }
        return true
    }

    /// - Returns: false if a device does not exist.
    func collectRevisions(of runs: [ClosedRange<UInt64>], _ draft: inout ProofDraft) throws -> Bool
    {
        for run in runs {
            let found: [StateLeaf] = try leaves(
                from: StateKey(.device, run.lowerBound, 0),
                upTo: StateKey(.device, run.upperBound, .max), limit: ProofDraft.leafLimit + 1)
            for leaf in found {
                try draft.add(leaf.value, for: leaf.key)
                draft.note(try decode(ProtoDeviceValue.self, leaf.value, leaf.key))
            }
            // Devices are numbered without gaps.
            guard found.last?.key.word0 == run.upperBound else { return false }
        }
        return true
    }
}
