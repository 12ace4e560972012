import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// States that are wrong in one way each, as the checkers of verified energy and money see them.
extension Defect {
    func change(_ leaves: inout [StateLeaf]) {
        switch self {
        case .lostEnergy:
            Defect.change(.verification, &leaves) { (value: inout ProtoVerificationValue) in
                guard let last = value.standing.indices.last else { return }
                value.standing[last].length -= 1
            }
        case .energyTwice:
            Defect.change(.verification, &leaves) { (value: inout ProtoVerificationValue) in
                guard let last = value.standing.last else { return }
                // The same sum, but the first half lies there twice.
                let half = last.length / 2
                value.standing[value.standing.count - 1].length = half
                value.standing.append(last)
                value.standing[value.standing.count - 1].length -= half
            }
        case .lostOffer: leaves.removeAll { $0.key.kind == .offer }
        case .certificateActive:
            Defect.change(.lot, &leaves) { (value: inout ProtoLotValue) in
                if value.status == .registryLocked { value.status = .active }
            }
        case .foundMoney:
            Defect.change(.balance, &leaves) { (value: inout ProtoBalanceValue) in
                value.micro += 1
            }
        case .burntTooMuch:
            Defect.change(.routePolicy, &leaves) { (value: inout ProtoRoutePolicy) in
                value.floor *= 2
            }
        case .unapprovedEnergy:
            Defect.change(.project, &leaves) { (value: inout ProtoProjectValue) in
                value.grade = .reviewed
            }
        case .wrongDebt:
            Defect.change(.recall, &leaves) { (value: inout ProtoRecallValue) in value.owed += 1 }
        case .unapprovedYield:
            Defect.change(.yield, &leaves) { (value: inout ProtoYield) in value.source = "NOR 0" }
        case .lostSale: leaves.removeAll { $0.key.kind == .sale }
        case .lostReference:
            Defect.change(.document, &leaves) { (value: inout ProtoDocumentValue) in
                value.thread = 0
            }
        case .forgottenRound:
            Defect.change(.operation, &leaves) { (value: inout ProtoOperationValue) in
                value.nextRound -= 1
            }
        case .missedChange: leaves.removeAll { $0.key.kind == .lastChange }
        default: for leaf in leaves { change(&leaves, given: leaf) }
        }
    }

    /// Defects that depend on a sale, a suspension or a pending key.
    private func change(_ leaves: inout [StateLeaf], given leaf: StateLeaf) {
        switch (self, leaf.key.kind) {
        case (.undelivered, .sale):
            guard let sale = try? ProtoSaleValue(serializedBytes: leaf.value) else { return }
            Defect.change(.lot, &leaves) { (value: inout ProtoLotValue) in
                if value.owner == sale.buyer { value.owner = sale.seller }
            }
        case (.energyWhileSuspended, .suspension):
            Defect.change(.deviceMonth, &leaves) { (value: inout ProtoDeviceMonthValue) in
                value.dayWattHours.append(1)
            }
        case (.earlyTakeoverKey, .recovery):
            Defect.change(.recovery, &leaves) { (value: inout ProtoRecoveryValue) in
                if value.due > 0 { value.due -= 1 }
            }
        default: return
        }
    }

    private static func change<Value: SwiftProtobuf.Message>(
        _ kind: StateKind, _ leaves: inout [StateLeaf], _ change: (inout Value) -> Void
    ) {
        for (index, leaf) in leaves.enumerated() where leaf.key.kind == kind {
            guard var value = try? Value(serializedBytes: leaf.value) else { continue }
            change(&value)
            leaves[index] = StateLeaf(key: leaf.key, value: value.canonicalBytes)
        }
    }
}
