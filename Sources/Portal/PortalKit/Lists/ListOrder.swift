package import Client
import Foundation
import Primitives

/// The order that a user has chosen for one of the node's lists.
package struct ListOrder: Equatable, Sendable {
    /// The raw values appear in URLs.
    package enum Key: String, Sendable {
        case name, origin, amount, target, price, date
    }

    let key: Key
    let isDescending: Bool

    /// `amount`, or `-amount` for the largest first.
    var text: String { (isDescending ? "-" : "") + key.rawValue }

    /// Equal items keep the node's order.
    func sorted<Item: SortableItem>(_ items: [Item]) -> [Item] {
        items.sorted { isDescending ? $1.precedes($0, by: key) : $0.precedes($1, by: key) }
    }
}

extension ListOrder {
    init?(_ text: String) {
        let isDescending = text.hasPrefix("-")
        guard let key = Key(rawValue: String(text.dropFirst(isDescending ? 1 : 0))) else {
            return nil
        }
        self.init(key: key, isDescending: isDescending)
    }
}

/// An item of a list that the portal pages.
package protocol SortableItem: V1.Response {
    /// False for a key that the item does not have.
    func precedes(_ other: Self, by key: ListOrder.Key) -> Bool
}

extension String {
    fileprivate func precedes(_ other: String) -> Bool {
        localizedStandardCompare(other) == .orderedAscending
    }
}

extension DRECRange {
    fileprivate func precedes(_ other: DRECRange, by key: ListOrder.Key) -> Bool {
        switch key {
        case .amount: count < other.count
        case .origin: (series.vintage, self) < (other.series.vintage, other)
        default: false
        }
    }
}

extension V1.Lot: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        range.precedes(other.range, by: key)
    }
}

extension V1.Certificate: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        range.precedes(other.range, by: key)
    }
}

extension V1.Offer: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        switch key {
        case .price: pricePerMegawattHour < other.pricePerMegawattHour
        case .date: until < other.until
        default: range.precedes(other.range, by: key)
        }
    }

    private var pricePerMegawattHour: UInt128 {
        UInt128(price.micro) * UInt128(unit == .eac ? 1 : WattHours.drecsPerEAC)
    }
}

extension V1.Redemption: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        switch key {
        case .name: beneficiary.precedes(other.beneficiary)
        case .amount: kilowattHours < other.kilowattHours
        case .date: periodStart < other.periodStart
        default: false
        }
    }
}

extension V1.Reservation: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        switch key {
        case .amount: completedKilowattHours < other.completedKilowattHours
        // A target of 0 has no limit, so it wraps around to the largest.
        case .target: targetKilowattHours &- 1 < other.targetKilowattHours &- 1
        case .date: start < other.start
        default: false
        }
    }
}

extension V1.ReservedDevice: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        key == .amount && capacityWatts < other.capacityWatts
    }
}

extension V1.Verification: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        key == .amount ? wattHours < other.wattHours : key == .date && entry < other.entry
    }
}

extension V1.Review: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        key == .amount ? readsCount < other.readsCount : key == .date && entry < other.entry
    }
}

extension V1.Account: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        key == .name && name.precedes(other.name)
    }
}

extension V1.Yield: SortableItem {
    package func precedes(_ other: Self, by key: ListOrder.Key) -> Bool {
        switch key {
        case .amount: kilowattHoursPerKilowattPeak < other.kilowattHoursPerKilowattPeak
        case .date: effective < other.effective
        default: false
        }
    }
}
