import Ledger
import Primitives
import Wire

extension LedgerOracle {
    /// Follows each recorded row until it is issued or withdrawn, and compares the rest with the
    /// leaves.
    ///
    /// - Returns: the energy that must lie on the axes, in Wh.
    func auditWaiting() -> UInt64 {
        var issued: UInt64 = 0
        // By the submission, and by the entries that placed it.
        var open: [UInt64: [Int: ReadWindow]] = [:]
        var submissions: [LogIndex: UInt64] = [:]
        for applied in history {
            for withdrawal in applied.withdrawals {
                guard let entry = submissions[withdrawal.entry] else { continue }
                for (row, _) in withdrawal.windows { open[entry]?[row] = nil }
            }
            if case .submitReads = applied.transaction.body.action {
                open[applied.index.rawValue] = Dictionary(
                    uniqueKeysWithValues: zip(0..., applied.windows))
            }
            for event in applied.receipt.events {
                issued += event.energyIssued.issues.reduce(0) { $0 + $1.length }
                guard case .energyPlaced(let placed) = event.event else { continue }
                let entry = placed.evidence > 0 ? placed.evidence - 1 : applied.index.rawValue
                submissions[applied.index] = entry
                let marks = RowMarks(runs: placed.waiting)
                for (row, window) in open[entry] ?? [:] where !marks.contains(row) {
                    issued += window.energy.rawValue
                    open[entry]?[row] = nil
                }
            }
        }
        let placedEntries = Set(submissions.values)
        compare(open.filter { placedEntries.contains($0.key) })
        return issued
    }

    private func compare(_ waiting: [UInt64: [Int: ReadWindow]]) {
        for (key, value) in all(.evidence, ProtoEvidenceValue.self) {
            let rows = waiting[key.word0] ?? [:]
            let marked = RowMarks(value.waiting).runs.flatMap { $0.first..<$0.first + $0.count }
            expect(marked.map(Int.init) == rows.keys.sorted(), "\(key): other rows wait")
            expect(value.waitingWattHours == rows.values.reduce(0) { $0 + $1.energy.rawValue })
        }
        var energy: [UInt64: UInt64] = [:]
        for window in waiting.values.flatMap(\.values) {
            energy[window.device.rawValue, default: 0] += window.energy.rawValue
        }
        let stated = all(.baseline, ProtoBaselineValue.self).filter {
            $0.value.waitingWattHours > 0
        }
        expect(stated.count == energy.count, "other devices have waiting energy")
        for (key, value) in stated { expect(energy[key.word0] == value.waitingWattHours) }
    }
}
