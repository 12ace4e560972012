import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Sales and suspensions, derived from the signed transactions.
extension LedgerOracle {
    /// L40: a request opens one sale, and the sale holds its D-RECs until it closes, once.
    ///
    /// - Returns: the number of D-RECs in escrow.
    func auditSales() -> [SeriesID: UInt64] {
        var open: [UInt64: ProtoTransactionBody] = [:]
        var requests: Set<UInt64> = []
        for applied in history {
            let body = applied.transaction.body
            if case .openSale(let action) = body.action {
                expect(requests.insert(action.request).inserted, "a request opened two sales")
                open[applied.index.rawValue] = body
            }
            guard case .settleSale(let action) = decidedAction(of: applied) else { continue }
            expect(open[action.sale] != nil, "a closed sale was settled")
            guard action.step != .paid, let sale = open.removeValue(forKey: action.sale) else {
                continue
            }
            let owner = action.step == .deliver ? sale.openSale.buyer : sale.account
            let lots = applied.receipt.events.flatMap(\.lotsMoved.created)
            expect(
                lots.allSatisfy { $0.owner == owner && $0.status == .active }
                    && lots.map(\.range).kilowattHours == sale.openSale.ranges.kilowattHours,
                "sale \(action.sale) released other lots")
        }
        for (key, sale) in all(.sale, ProtoSaleValue.self) {
            expect(sale.ranges == open[key.word0]?.openSale.ranges ?? [], "\(key): other ranges")
        }
        return open.reduce(into: [:]) { escrowed, sale in
            for range in sale.value.openSale.ranges {
                let id = SeriesID(project: PoolID(range.project), vintage: range.vintage)
                escrowed[id, default: 0] += range.last - range.first + 1
                // A recall's marks can divide them.
                let lots = all(.lot, ProtoLotValue.self) {
                    $0.series == id && $0.word2 <= range.last
                }.map(\.value).filter { $0.last >= range.first }
                expect(
                    lots.last?.last ?? 0 >= range.last
                        && lots.allSatisfy {
                            $0.entry == sale.key && $0.status == .listed
                                && $0.owner == sale.value.account
                        }, "sale \(sale.key) lacks its lots")
            }
        }
    }

    /// L42: no energy of a suspended device is recorded or placed.
    func auditSuspensions() {
        var suspended: Set<UInt64> = []
        for applied in history {
            if case .suspendDevice(let action) = decidedAction(of: applied) {
                suspended.remove(action.device)
                if action.reason != .unspecified { suspended.insert(action.device) }
            }
            guard !suspended.isEmpty else { continue }
            let devices =
                applied.windows.filter { $0.energy > .zero }.map(\.device)
                + applied.placements.map { applied.transaction.reads[Int($0.readIndex)].device }
            expect(
                suspended.isDisjoint(with: devices.map(\.rawValue)),
                "a suspended device gained energy")
        }
        let stored = all(.suspension, ProtoSuspensionValue.self) { $0.word0 == 1 }
            .filter { $0.value.lapses == 0 }
        // A suspension waits in the proposal of a graver one, until that is confirmed or lapses.
        let waiting = all(.proposal, ProtoProposalValue.self)
            .filter { $0.value.status == .open && $0.value.hasReplaced }
            .map(\.value.body.suspendDevice.device).filter { $0 != 0 }
        expect(
            Set(stored.map(\.key.word1) + waiting) == suspended, "other devices are suspended")
    }

    /// L56: a proposal's action counts with the approval that carries it out.
    private func decidedAction(of applied: AppliedTransaction) -> Action? {
        let changes = applied.receipt.events.map(\.proposalChanged)
        if let decided = changes.first(where: { $0.status == .carriedOut }) {
            return history.first { $0.index.rawValue == decided.proposal }?.transaction.body.action
        }
        return changes.contains { $0.status == .open } ? nil : applied.transaction.body.action
    }
}
