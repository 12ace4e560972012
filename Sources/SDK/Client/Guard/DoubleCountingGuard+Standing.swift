import LedgerSchema
import Primitives
import Wire

/// Steps that finish what began while the D-RECs were still sound. Frozen ones are left for the
/// ledger to refuse.
extension DoubleCountingGuard {
    func checkStanding(_ action: ProtoAnchorCertificates) async throws {
        let series: SeriesID = SeriesID(project: PoolID(action.project), vintage: action.vintage)
        guard !action.refused, action.first <= action.last,
            let range = DRECRange(series: series, eacs: action.first...action.last)
        else { return }
        // The ledger would record a number for recalled D-RECs.
        try await client.refuse(
            client.faults(in: [range]).filter { $0.verdict == .doubted || $0.isRecalled })
    }

    func checkStanding(_ action: ProtoSettleSale) async throws {
        guard action.step == .deliver else { return }
        let entry: LogIndex = LogIndex(action.sale)
        let sales: [V1.Sale] = try await client.first(.threads([entry]))?.sales ?? []
        guard let sale = sales.first(where: { $0.entry == entry }) else { return }
        let faults: [Standing.Part] = try await client.faults(in: sale.ranges)
        // The seller cannot cancel such a sale, and its buyer needs it to get replacements.
        if sale.status == .paid, faults.contains(where: \.isRecalled) { return }
        try await client.refuse(faults.filter { $0.verdict == .doubted })
    }
}
