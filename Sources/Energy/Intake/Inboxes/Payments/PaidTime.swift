package import Primitives

/// Compares the time that a device's payments cover with the time that was handled before.
///
/// Derived energy depends only on time, so a late payment adds just the time that no other covers.
package struct PaidTime: Sendable {
    /// The new parts of periods that are over.
    package private(set) var new: [Range<Timestamp>] = []
    /// Handled time whose payment was reverted or changed.
    package let unpaid: RangeSet<Timestamp>
    /// The handled time once `new` and `unpaid` are dealt with.
    package private(set) var handled: RangeSet<Timestamp>
    /// The end of the first period that is not over.
    package private(set) var due: Timestamp?

    /// The period of each payment, ascending.
    ///
    /// - Parameter addsUp: whether a payment's days start when the earlier ones are used up.
    ///   Otherwise   it counts until the next payment, and for at most its days.
    package static func periods(of payments: [(paid: Timestamp, days: Int)], addsUp: Bool) -> [(
        paid: Timestamp, period: Range<Timestamp>
    )] {
        let days: [(key: Timestamp, value: Int)] = Dictionary(payments, uniquingKeysWith: +).filter
        { $0.value > 0 }.sorted { $0.key < $1.key }
        var end: Timestamp = .init(0)
        return zip(days, days.dropFirst().map(\.key) + [.maximum]).map { payment, next in
            let start: Timestamp = max(payment.key, end)
            let seconds: UInt64 =
                UInt64(min(payment.value, ProspectPayment.dayLimit)) * Timestamp.secondsPerDay
            end = max(start, min(addsUp ? .maximum : next, Timestamp(start.rawValue + seconds)))
            return (payment.key, start..<end)
        }
    }

    package init(
        _ payments: [(paid: Timestamp, days: Int)], addsUp: Bool = false,
        handled old: RangeSet<Timestamp>, now: Timestamp
    ) {
        let periods: [Range<Timestamp>] = Self.periods(of: payments, addsUp: addsUp).map(\.period)
        unpaid = old.subtracting(RangeSet(periods))
        handled = old.subtracting(unpaid)
        for period in periods where due == nil {
            if period.upperBound > now {
                due = period.upperBound
            } else if !old.ranges.contains(where: { $0.contains(period) }) {
                new += RangeSet(period).subtracting(old).ranges
                handled.insert(contentsOf: period)
            }
        }
    }
}
