import FileFormats
import Foundation
import Ledger
package import LedgerSchema
import Merkle
package import Primitives
import Wire

/// A published inspection, computed again from an archive.
package struct CheckedInspection {
    package let entry: LogIndex
    /// Whether its inspector has stated the sample that follows from plan, seed and log.
    package let holds: Bool
    package let frameWattHours: UInt64
    /// For the right sample, in which a device without a finding counts as false.
    package let bound: InspectionBound
}

/// Collects from the log what the samples of its inspections depend on.
struct InspectionReplay {
    private struct Reveal {
        let action: ProtoInspect
        let seed: Digest
        let otherDraws: UInt64
    }

    private var commitments: [UInt64: Data] = [:]
    private var findings: [UInt64: [ProtoInspectionFinding]] = [:]
    private var reveals: [Reveal] = []
    private var corrections: [(entry: UInt64, range: DRECRange)] = []
    /// Ascending.
    private var registrations: [(first: UInt64, owner: AccountID)] = []

    mutating func add(_ entry: ArchiveEntry) {
        for event in entry.events {
            switch event {
            case .devicesRegistered(let registered):
                registrations.append((registered.first, AccountID(entry.body.account)))
            case .lotsMoved(let moved) where Table.retirementReason(of: entry) == .correction:
                corrections += moved.created.filter { $0.status == .retired }
                    .compactMap { DRECRange($0.range) }.map { (entry.index, $0) }
            case .inspectionChanged(let change): add(entry.body.inspect, change)
            default: break
            }
        }
    }

    private mutating func add(_ action: ProtoInspect, _ change: ProtoInspectionChanged) {
        findings[change.inspection, default: []] += action.findings
        if action.step == .draw { commitments[change.inspection] = action.commitment }
        guard action.step == .reveal else { return }
        let seed: Digest = ProtoInspectionPlan.seed(
            secret: Array(action.secret), nextBlock: Array(change.nextBlock))
        reveals.append(Reveal(action: action, seed: seed, otherDraws: change.otherDraws))
    }

    /// Reads the placements once more, after they were compared with the log.
    func results(_ folder: ArchiveFolder, _ manifest: Manifest) throws -> [CheckedInspection] {
        guard !reveals.isEmpty else { return [] }
        var frames: [InspectionFrame] = reveals.map { reveal in
            InspectionFrame(
                reveal.action.plan,
                withdrawn: corrections.filter { $0.entry < reveal.action.inspection }.map(\.range))
        }
        try Self.forEachPiece(folder, manifest) { piece, entry in
            for index in frames.indices where entry < reveals[index].action.inspection {
                frames[index].add(piece)
            }
        }
        return zip(reveals, frames).map { reveal, frame in
            let action: ProtoInspect = reveal.action
            var sample: ProtoInspectionSample = frame.sample(seed: reveal.seed, owner: owner)
            if action.sample == action.sample.forOlderRules { sample = sample.forOlderRules }
            let commitment: Data = Data(action.plan.commitment(secret: Array(action.secret)).bytes)
            return CheckedInspection(
                entry: LogIndex(action.inspection),
                holds: sample == action.sample && commitments[action.inspection] == commitment,
                frameWattHours: sample.frameWattHours,
                bound: InspectionBound(
                    sample, findings[action.inspection] ?? [], of: action.plan,
                    otherDraws: reveal.otherDraws))
        }
    }

    private func owner(of device: DeviceID) -> AccountID? {
        let count: Int = registrations.partitionPoint { $0.first <= device.rawValue }
        return registrations[..<count].last?.owner
    }

    /// Leaves out attested energy that was placed again after a freeze, below the axis's end.
    private static func forEachPiece(
        _ folder: ArchiveFolder, _ manifest: Manifest,
        _ body: (InspectionFrame.Piece, _ entry: UInt64) -> Void
    ) throws {
        var axes: [SeriesID: (entry: UInt64, endBefore: UInt64, end: UInt64)] = [:]
        for file in manifest.files where file.table == Table.placements.name {
            var reader: ParquetReader = try folder.reader(.placements, first: file.first)
            var rows: Int = 0
            while rows < file.rows {
                let group: [[Int64]] = try reader.nextGroup(columns: Table.placements.columns.count)
                rows += max(group[0].count, 1)
                for row in group[0].indices {
                    let placed: Placement = Table.placement(at: row, in: group)
                    let entry: UInt64 = UInt64(clamping: group[0][row])
                    var axis: (entry: UInt64, endBefore: UInt64, end: UInt64) =
                        axes[placed.series] ?? (entry, 0, 0)
                    if axis.entry < entry { axis = (entry, axis.end, axis.end) }
                    axis.end = max(axis.end, placed.offset + placed.length)
                    axes[placed.series] = axis
                    guard placed.offset >= axis.endBefore else { continue }
                    let piece: InspectionFrame.Piece = InspectionFrame.Piece(
                        series: placed.series,
                        energy: placed.offset..<placed.offset + placed.length,
                        device: UInt64(clamping: group[3][row]), start: placed.start.rawValue)
                    body(piece, entry)
                }
            }
        }
    }
}
