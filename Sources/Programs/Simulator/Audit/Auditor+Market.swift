import Foundation
import Primitives
import SwiftProtobuf
import Wire

/// S13 to S18 on whole states: verified energy, what is sold of it, and the money.
extension Auditor {
    /// A project's year.
    private struct Axis {
        var series = ProtoSeriesValue()
        var standing: [Range<UInt64>] = []
        var holes: [Range<UInt64>] = []
        /// D-RECs that offers and open sales name.
        var offered: UInt64 = 0
        var active: [ClosedRange<UInt64>] = []
        var certificates: [ClosedRange<UInt64>] = []
    }

    private struct AxisID: Hashable, Comparable {
        let project: UInt64
        let vintage: UInt64

        static func < (left: AxisID, right: AxisID) -> Bool {
            (left.project, left.vintage) < (right.project, right.vintage)
        }
    }

    private struct Money {
        var balances: UInt64 = 0
        var founded: UInt64 = 0
        var burnt: UInt64 = 0
        var floor = UInt64.max
    }

    /// A leaf without its path, which costs more than all that is done here.
    typealias Entry = (key: [UInt8], value: Data)

    mutating func examineMarket(_ leaves: [Entry], of node: Int) {
        var axes: [AxisID: Axis] = [:]
        var money = Money()
        do {
            for leaf in leaves {
                try Auditor.collect(leaf, &axes)
                try Auditor.collect(leaf, &money)
            }
            try examineBusiness(leaves, of: node)
        } catch {
            report("S13", "node \(node) has a leaf that cannot be read: \(error)")
        }
        for id in axes.keys.sorted() {
            guard let axis = axes[id] else { continue }
            examine(axis, "P\(id.project)-\(id.vintage) of node \(node)")
        }
        let left = money.founded - min(money.founded, money.burnt)
        if money.balances != left {
            report("S17", "node \(node) has balances of \(money.balances) µEDM, not \(left)")
        }
        if money.burnt > 0, left < money.floor {
            report("S18", "node \(node) burnt \(money.floor - left) µEDM below the floor")
        }
    }

    static func words(_ leaf: Entry) -> [UInt64] {
        stride(from: 1, to: leaf.key.count, by: 8).map { start in
            leaf.key[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) }
        }
    }

    private static func collect(_ leaf: Entry, _ axes: inout [AxisID: Axis]) throws {
        guard let kind = leaf.key.first, [13, 15, 16, 38, 39, 43, 47].contains(kind) else { return }
        let words = words(leaf)
        let id = AxisID(project: words[0], vintage: words.count > 1 ? words[1] : 0)
        switch kind {
        case 13: axes[id, default: Axis()].series = try .init(serializedBytes: leaf.value)
        case 15:
            let lot = try ProtoLotValue(serializedBytes: leaf.value)
            guard lot.status == .active else { return }
            axes[id, default: Axis()].active.append(words[2]...lot.last)
        case 16:
            let length = try ProtoFrozenValue(serializedBytes: leaf.value).length
            axes[id, default: Axis()].holes.append(words[2]..<words[2] + length)
        case 38:
            let value = try ProtoVerificationValue(serializedBytes: leaf.value)
            for place in value.standing {
                let id = AxisID(project: value.project, vintage: UInt64(place.vintage))
                axes[id, default: Axis()].standing
                    .append(place.offset..<place.offset + place.length)
            }
        case 39:
            let last = try ProtoCertificateValue(serializedBytes: leaf.value).last
            axes[id, default: Axis()].certificates
                .append((words[2] - 1) * 1_000 + 1...last * 1_000)
        case 47:
            let sale: ProtoSaleValue = try ProtoSaleValue(serializedBytes: leaf.value)
            for range in sale.ranges where sale.status == .unpaid || sale.status == .paid {
                let id: AxisID = AxisID(project: range.project, vintage: UInt64(range.vintage))
                axes[id, default: Axis()].offered += range.last - range.first + 1
            }
        default:
            let range = try ProtoOfferValue(serializedBytes: leaf.value).terms.range
            let id = AxisID(project: range.project, vintage: UInt64(range.vintage))
            axes[id, default: Axis()].offered += range.last - range.first + 1
        }
    }

    private static func collect(_ leaf: Entry, _ money: inout Money) throws {
        switch leaf.key.first {
        case 35:
            let floor = try ProtoRoutePolicy(serializedBytes: leaf.value).floor
            money.floor = min(money.floor, floor)
        case 44: money.balances += try ProtoBalanceValue(serializedBytes: leaf.value).micro
        case 45:
            let supply = try ProtoSupplyValue(serializedBytes: leaf.value)
            (money.founded, money.burnt) = (supply.founded, supply.burnt)
        default: return
        }
    }

    private mutating func examine(_ axis: Axis, _ name: String) {
        let series = axis.series
        // Other energy needs nobody's word.
        if !axis.standing.isEmpty || !axis.holes.isEmpty {
            let sum = (axis.standing + axis.holes).reduce(0) { $0 + UInt64($1.count) }
            if sum + series.voidWattHours != series.issuedWattHours
                || axis.holes.reduce(0, { $0 + UInt64($1.count) }) != series.frozenWattHours
            {
                report("S13", "\(name): \(series.issuedWattHours) Wh, of which \(sum) have a place")
            }
        }
        let places = (axis.standing + axis.holes).sorted { $0.lowerBound < $1.lowerBound }
        for (place, next) in zip(places, places.dropFirst())
        where next.lowerBound < place.upperBound {
            report("S14", "\(name): the watt-hour at \(next.lowerBound) has two places")
        }
        if axis.offered != series.listed {
            report("S15", "\(name): \(series.listed) D-RECs are listed, \(axis.offered) offered")
        }
        for certificate in axis.certificates {
            if let lot = axis.active.first(where: { $0.overlaps(certificate) }) {
                report("S16", "\(name): \(lot) is active and a registry's certificate")
            }
        }
    }
}
