import Client
import LedgerSchema
package import Primitives

/// One producer's part of an entry in the books of a sale across clients. Amounts are before tax.
package struct ProducerShare: Equatable, Sendable {
    /// Energy, and money in minor units.
    package struct Amounts: Equatable, Sendable {
        package var wattHours: Int128 = 0
        package var invoiced: Int128 = 0
        package var received: Int128 = 0

        mutating func add(_ other: Amounts, times sign: Int128 = 1) {
            wattHours += sign * other.wattHours
            invoiced += sign * other.invoiced
            received += sign * other.received
        }
    }

    package let producer: AccountID
    package let kind: BookEntry.Kind
    package let day: CivilDay
    package let amounts: Amounts
}

extension Invoice {
    /// The producers' parts as of now. They add up to the cent, and each producer has received its
    /// whole part once the invoice is paid.
    var producerAmounts: [AccountID: ProducerShare.Amounts] {
        guard !isCancelled else { return [:] }
        var found: [AccountID: ProducerShare.Amounts] = [:]
        var weights: [AccountID: Int128] = [:]
        for (line, energy) in zip(terms.lines, document.sale.producers) {
            for (producer, wattHours) in energy {
                found[producer, default: .init()].wattHours += Int128(wattHours)
                weights[producer, default: 0] += Int128(wattHours) * Int128(line.price ?? 0)
            }
        }
        let due: Int128 = net.minor - beforeTax(credited)
        for (producer, part) in due.divided(by: weights) { found[producer]?.invoiced = part }
        for (producer, part) in (isOpen ? min(due, beforeTax(paid)) : due).divided(by: weights) {
            found[producer]?.received = part
        }
        return found
    }
}

extension Int128 {
    /// Rounds each part down, and gives the rest to the largest remainders. A weight may be
    /// negative.
    fileprivate func divided(by weights: [AccountID: Int128]) -> [AccountID: Int128] {
        let total: Int128 = weights.values.reduce(0, +)
        // Another program's invoice can have weights that nearly cancel out.
        let largest: Int128 = weights.values.map(abs).max() ?? 0
        guard total > 0, !multipliedReportingOverflow(by: largest / total + 1).overflow else {
            return [:]
        }
        let exact: [AccountID: (quotient: Int128, remainder: Int128)] = weights.mapValues {
            let part: (quotient: Int128, remainder: Int128) = total.dividingFullWidth(
                multipliedFullWidth(by: $0))
            return part.remainder < 0 ? (part.quotient - 1, part.remainder + total) : part
        }
        var parts: [AccountID: Int128] = exact.mapValues(\.quotient)
        let order: [AccountID] = exact.sorted {
            ($1.value.remainder, $0.key) < ($0.value.remainder, $1.key)
        }.map(\.key)
        for producer in order.prefix(Int(parts.values.reduce(self, -))) { parts[producer]? += 1 }
        return parts
    }
}
