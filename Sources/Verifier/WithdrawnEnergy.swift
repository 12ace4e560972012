import Merkle
import Primitives
import Wire

/// What an entry took back: rows of an earlier one. The D-RECs that their energy is in are retired
/// by it.
struct WithdrawnEnergy {
    /// The entry that had placed the energy.
    let source: UInt64
    /// Rows of that entry, ascending; nil for all.
    private let rows: [UInt32]?
    /// Energy that nobody generated: it completes a D-REC that is retired, so that nothing else
    /// does.
    let filled: [MintedEnergy.Issue]

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(_ entry: ProvenEntry) throws(ProofFailure) {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.lineage, "entry #\(entry.index): \(reason)")
        }
        guard case .withdrawReads(let action) = entry.body.action, let event = entry.withdrawn,
            event.entry == action.entry, action.entry < entry.index
        else { throw failure("it withdrew readings other than those signed") }
        guard zip(action.rows, action.rows.dropFirst()).allSatisfy({ $0 < $1 }),
            action.rows.last ?? 0 < entry.body.readsCount,
            event.count == (action.rows.isEmpty ? entry.body.readsCount : UInt32(action.rows.count))
        else { throw failure("it withdrew rows other than those signed") }
        source = action.entry
        rows = action.rows.isEmpty ? nil : action.rows
        filled = try MintedEnergy.issues(event.filled, by: entry)
        guard
            filled.allSatisfy({ issue in
                issue.reservation == nil && issue.energy.count < WattHours.perDREC
                    && issue.energy.upperBound.isMultiple(of: WattHours.perDREC)
            })
        else { throw failure("it filled up more than a last D-REC") }
    }

    /// Whether a read is among those that were taken back.
    func includes(_ read: PlacedRead) -> Bool {
        guard read.entry == source else { return false }
        guard let rows else { return true }
        let place = rows.partitionPoint { $0 < read.readIndex }
        return place < rows.count && rows[place] == read.readIndex
    }
}
