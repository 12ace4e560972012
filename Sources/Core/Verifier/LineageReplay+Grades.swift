import Primitives
package import Wire

/// Grades, and mints that another account sent for the owner of the readings.
extension LineageReplay {
    /// A proof of energy is of the ninth version only if it has a field of that version.
    func requireVersionOfGrades() throws(ProofFailure) {
        guard leaves.version == .ninth, !entries.values.contains(where: { $0.version == .ninth }),
            !leaves.hasMarks,
            !statement.projects.contains(where: { $0.grade == .reviewed || $0.grade == .signed })
        else { return }
        throw ProofFailure(.lineage, "an older version of the format can express all of this")
    }

    /// The owner has not signed such a mint, so the file shows its submission of the same rows.
    mutating func useSubmissions() throws(ProofFailure) {
        for (index, entry) in entries.sorted(by: { $0.key < $1.key }) {
            guard case .mint(let mint) = entry.body.action, mint.owner > 0 else { continue }
            guard mint.evidence < index, let source = entries[mint.evidence],
                case .submitReads = source.body.action, source.body.account == mint.owner,
                source.body.readsCount == entry.body.readsCount,
                [source.body.readsRoot, source.accepted?.windowsRoot].contains(entry.body.readsRoot)
            else {
                throw ProofFailure(
                    .lineage, "entry #\(index) minted readings that their owner had not submitted")
            }
            use(mint.evidence)
        }
    }
}

extension ProofStatement {
    /// The weakest grade among its D-RECs; nil if it has none. A pool without a leaf is declared.
    package var grade: ProtoGrade? {
        ranges.map { range in
            projects.first { $0.id == range.series.project }?.grade ?? .declared
        }.min()
    }
}
