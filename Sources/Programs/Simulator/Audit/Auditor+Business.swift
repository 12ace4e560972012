import Foundation
import Primitives
import SwiftProtobuf
import Wire

/// S19 to S21: sales, suspensions and takeover keys in the state are as final transactions permit.
extension Auditor {
    /// The expected state, derived from signed transactions only.
    struct Business {
        fileprivate var sales: [UInt64: Sale] = [:]
        /// Has every device that was ever suspended.
        fileprivate var isSuspended: [UInt64: Bool] = [:]
        /// Watt-hours that were submitted outside suspensions, by device.
        fileprivate var energy: [UInt64: UInt64] = [:]
        /// Watt-hours that a device had submitted when it was last approved.
        fileprivate(set) var approvedEnergy: [UInt64: UInt64] = [:]
        /// Takeover keys by the log index of their registration, plus one.
        fileprivate var firstKeys: [UInt64: Data] = [:]
        fileprivate var keyChanges: [UInt64: [(time: UInt64, body: ProtoTransactionBody)]] = [:]
    }

    fileprivate struct Sale {
        let seller: UInt64
        let terms: ProtoOpenSale
        /// The last second in which the seller cannot cancel.
        var boundUntil: UInt64
        /// The account that received the D-RECs; nil while the sale is open.
        var recipient: UInt64?
    }

    private struct TakeoverKey: Equatable {
        var key: Data
        var proposed: Data = Data()
        var due: UInt64 = 0

        func at(_ time: UInt64) -> TakeoverKey {
            proposed.isEmpty || time < due ? self : TakeoverKey(key: proposed)
        }
    }

    mutating func follow(_ signed: ProtoSignedTransaction, entry: UInt64, at time: UInt64) {
        guard let body = try? ProtoTransactionBody(serializedBytes: signed.body) else { return }
        followProposals(body, entry: entry, at: time)
        followOperations(body, entry: entry)
        switch body.action {
        case .openSale(let terms):
            business.sales[entry] = Sale(
                seller: body.account, terms: terms, boundUntil: terms.payBy)
        case .settleSale(let action): settle(action, by: body.account, at: time)
        case .suspendDevice(let action):
            business.isSuspended[action.device] = action.reason != .unspecified
        case .submitReads, .submitEvidence:
            for (device, energy) in zip(signed.reads.device, signed.reads.wattHours)
            where business.isSuspended[device] != true {
                business.energy[device, default: 0] += energy
            }
        case .reviewDocument(let action) where !action.revoke:
            for device in action.devices.flatMap({ $0.first...$0.last }) {
                business.approvedEnergy[device] = business.energy[device]
            }
        case .registerAccount(let action): business.firstKeys[entry + 1] = action.takeoverKey
        case .replaceTakeoverKey(let action):
            business.keyChanges[action.account, default: []].append((time, body))
        case .takeOver: business.keyChanges[body.account, default: []].append((time, body))
        default: return
        }
    }

    private mutating func settle(_ action: ProtoSettleSale, by signer: UInt64, at time: UInt64) {
        guard var sale = business.sales[action.sale], sale.recipient == nil else {
            return report("S19", "sale \(action.sale) was settled although it was not open")
        }
        let permitted: [ProtoSaleStep] =
            switch signer {
            case sale.terms.buyer: [.paid, .cancel]
            case sale.seller:
                time > sale.boundUntil ? [.paid, .deliver, .cancel] : [.paid, .deliver]
            case AccountID.initiative.rawValue: [.deliver, .cancel]
            default: []
            }
        if !permitted.contains(action.step) {
            report("S19", "A\(signer) took the step \(action.step) of sale \(action.sale)")
        }
        switch action.step {
        case .paid: sale.boundUntil = time + 90 * 86_400
        case .deliver: sale.recipient = sale.terms.buyer
        default: sale.recipient = sale.seller
        }
        business.sales[action.sale] = sale
    }

    mutating func examineBusiness(_ leaves: [Entry], of node: Int) throws {
        try examineSales(leaves, node)
        try examineTakeoverKeys(leaves, node)
        try examineGrades(leaves, node)
        try examineRecalls(leaves, node)
        let months: [Decoded<ProtoDeviceMonthValue>] = try decoded(8, leaves)
        for device in business.isSuspended.keys.sorted() {
            let stored: UInt64 = months.filter { $0.id[0] == device }.flatMap(\.value.dayWattHours)
                .reduce(0, +)
            if stored > business.energy[device] ?? 0 {
                report("S20", "D\(device) gained energy at node \(node) while it was suspended")
            }
        }
    }

    typealias Decoded<Value> = (id: [UInt64], value: Value)

    func decoded<Value: Message>(_ kind: UInt8, _ leaves: [Entry]) throws -> [Decoded<
        Value
    >] {
        try leaves.filter { $0.key.first == kind }.map {
            (Auditor.words($0), try Value(serializedBytes: $0.value))
        }
    }

    /// No simulated client moves a sale's D-RECs again, so each range stays one lot.
    private mutating func examineSales(_ leaves: [Entry], _ node: Int) throws {
        let lots: [Decoded<ProtoLotValue>] = try decoded(15, leaves)
        for (entry, sale) in business.sales.sorted(by: { $0.key < $1.key }) {
            for range in sale.terms.ranges {
                let id: [UInt64] = [range.project, UInt64(range.vintage), range.first]
                let lot: ProtoLotValue = lots.first { $0.id == id }?.value ?? ProtoLotValue()
                if lot.last != range.last || lot.owner != sale.recipient ?? sale.seller
                    || lot.status != (sale.recipient == nil ? .listed : .active)
                {
                    report("S19", "node \(node) has other lots than sale \(entry) leaves")
                }
            }
        }
    }

    private mutating func examineTakeoverKeys(_ leaves: [Entry], _ node: Int) throws {
        let now: UInt64 = (chain.last?.timeMilliseconds ?? 0) / 1_000
        let accounts: [Decoded<ProtoAccountValue>] = try decoded(2, leaves)
        let recoveries: [Decoded<ProtoRecoveryValue>] = try decoded(50, leaves)
        for (id, account) in accounts {
            let recovery: ProtoRecoveryValue = recoveries.first { $0.id == id }?.value ?? .init()
            let stored: TakeoverKey = TakeoverKey(
                key: account.takeoverKey, proposed: recovery.key, due: recovery.due)
            if stored.at(now) != takeoverKey(of: id[0], account).at(now) {
                report("S21", "node \(node) has another takeover key for A\(id[0])")
            }
        }
    }

    private mutating func takeoverKey(of id: UInt64, _ account: ProtoAccountValue) -> TakeoverKey {
        var expected: TakeoverKey = TakeoverKey(
            key: business.firstKeys[account.registeredAt] ?? Data())
        for (time, body) in business.keyChanges[id] ?? [] {
            expected = expected.at(time)
            if case .replaceTakeoverKey(let action) = body.action {
                expected.proposed = action.key
                expected.due = action.key.isEmpty ? 0 : time + 14 * 86_400
                continue
            }
            if !body.signers.map(\.publicKey).contains(expected.key) {
                report("S21", "A\(id) was taken over without its takeover key")
            }
            expected = TakeoverKey(key: body.takeOver.takeoverKey)
        }
        return expected
    }
}
