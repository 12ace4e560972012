import Merkle
import Primitives
import Wire

/// The rows of earlier entries that an entry withdrew. It retires the D-RECs of their energy.
struct WithdrawnEnergy {
    /// By the entry that had placed the energy: its rows, ascending; none for all.
    private(set) var rows: [UInt64: [UInt32]] = [:]
    /// Energy that nobody generated: it completes a D-REC that is retired, so that nothing else
    /// does.
    let filled: [MintedEnergy.Issue]

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    init(_ entry: ProvenEntry) throws(ProofFailure) {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.lineage, "entry #\(entry.index): \(reason)")
        }
        let signed: [(entry: UInt64, rows: [UInt32], count: Int)] =
            switch entry.body.action {
            case .withdrawReads(let action):
                action.parts.map { ($0.entry, $0.rows, Int(entry.body.readsCount)) }
            case .submitReads(let action):
                action.replaces.map { ($0.entry, $0.rows, $0.recorded.device.count) }
            default: []
            }
        let events: [ProtoReadsWithdrawn] = entry.receipt.events.compactMap {
            if case .readsWithdrawn(let event) = $0.event { event } else { nil }
        }
        let sources = signed.map(\.entry)
        guard let first = events.first, events.map(\.entry) == sources,
            zip(sources, sources.dropFirst() + [entry.index]).allSatisfy({ $0 < $1 })
        else { throw failure("it withdrew readings other than those signed") }
        for (source, event) in zip(signed, events) {
            guard zip(source.rows, source.rows.dropFirst()).allSatisfy({ $0 < $1 }),
                source.rows.last ?? 0 < source.count,
                event.count == (source.rows.isEmpty ? source.count : source.rows.count)
            else { throw failure("it withdrew rows other than those signed") }
            rows[source.entry] = source.rows
        }
        filled = try MintedEnergy.issues(first.filled, by: entry)
        guard events.dropFirst().allSatisfy(\.filled.isEmpty),
            filled.allSatisfy({ issue in
                issue.reservation == nil && issue.length < WattHours.perDREC
                    && issue.energy.upperBound.isMultiple(of: WattHours.perDREC)
            })
        else { throw failure("it filled up more than a last D-REC") }
    }

    func includes(_ read: PlacedRead) -> Bool {
        guard let rows = rows[read.entry] else { return false }
        let index = rows.partitionPoint { $0 < read.readIndex }
        return rows.isEmpty || index < rows.count && rows[index] == read.readIndex
    }
}
