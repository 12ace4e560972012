/// One value for each of a run of days. A day without a value is NaN.
package struct DailySeries: Sendable {
    private(set) var firstDay: Int = 0
    /// Single precision, which halves the space that a fleet needs.
    private(set) var values: [Float] = []

    package init() {}

    init(firstDay: Int, values: [Float]) {
        self.firstDay = firstDay
        self.values = values
    }

    package var days: Range<Int> { firstDay..<firstDay + values.count }

    package subscript(day: Int) -> Double {
        days.contains(day) ? Double(values[day - firstDay]) : .nan
    }

    subscript(days: Range<Int>) -> DayValues { DayValues(days.map { self[$0] }) }

    /// Unlike `==` on the values, it takes two missing days as equal.
    func isIdentical(to other: DailySeries) -> Bool {
        days == other.days && values.elementsEqual(other.values) { $0.bitPattern == $1.bitPattern }
    }

    /// Adds to a day's value; a day without one counts from 0.
    package mutating func add(_ value: Double, on day: Int) {
        if values.isEmpty { firstDay = day }
        if day < firstDay {
            values.insert(contentsOf: repeatElement(.nan, count: firstDay - day), at: 0)
            firstDay = day
        } else if day >= days.upperBound {
            let count: Int = day + 1 - firstDay
            // Doubling would leave up to half of a large fleet's memory unused.
            if count > values.capacity { values.reserveCapacity(count + count / 8 + 16) }
            values.append(contentsOf: repeatElement(.nan, count: count - values.count))
        }
        let old: Float = values[day - firstDay]
        values[day - firstDay] = (old.isNaN ? 0 : old) + Float(value)
    }

    /// Replaces each value in place.
    mutating func transform(_ change: (_ day: Int, _ value: Double) -> Double) {
        for index in values.indices {
            values[index] = Float(change(firstDay + index, Double(values[index])))
        }
    }
}
