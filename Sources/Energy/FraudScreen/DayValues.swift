import Foundation

/// The values of consecutive days, with NaN for missing ones, and the statistics that compare them.
struct DayValues {
    /// The days that a quarter needs, and the day-to-day changes that a comparison needs.
    static let minimumDays: Int = 45
    static let minimumChanges: Int = 40

    let all: [Double]

    init(_ all: [Double]) { self.all = all }

    var known: [Double] { all.filter { !$0.isNaN } }

    var isEnough: Bool { all.count { !$0.isNaN } >= Self.minimumDays }

    var changes: [Double] { zip(all.dropFirst(), all).map { $0 - $1 } }

    var logChanges: [Double] { zip(all.dropFirst(), all).map { log($0 / $1) } }

    /// The days that both have.
    func paired(with other: DayValues) -> [(own: Double, other: Double)] {
        zip(all, other.all).compactMap { $0.isNaN || $1.isNaN ? nil : (own: $0, other: $1) }
    }

    /// This energy over the other's, on their common days; nil if those are too few.
    func ratio(to other: DayValues) -> Double? {
        let pairs: [(own: Double, other: Double)] = paired(with: other)
        return pairs.count >= Self.minimumChanges ? Self.ratio(of: pairs[...]) : nil
    }

    static func ratio(of pairs: ArraySlice<(own: Double, other: Double)>) -> Double {
        pairs.reduce(0) { $0 + $1.own } / pairs.reduce(0) { $0 + $1.other }
    }
}

extension DailySeries {
    /// Pearson's correlation of the day-to-day changes, with those of `other` `lag` days earlier.
    ///
    /// - Returns: nil if they have too few changes in common, and 0 if one is constant.
    func correlation(with other: DailySeries, over days: Range<Int>, lag: Int = 0) -> Double? {
        let first: Int = max(days.lowerBound, firstDay, other.firstDay + lag) + 1
        let end: Int = min(days.upperBound, self.days.upperBound, other.days.upperBound + lag)
        guard end - first >= DayValues.minimumChanges else { return nil }
        var count: Double = 0
        var sums: SIMD2<Double> = .zero
        var squares: SIMD2<Double> = .zero
        var products: Double = 0
        for day in first..<end {
            let own: Int = day - firstDay
            let theirs: Int = day - lag - other.firstDay
            let x: Double = Double(values[own] - values[own - 1])
            let y: Double = Double(other.values[theirs] - other.values[theirs - 1])
            guard !x.isNaN, !y.isNaN else { continue }
            count += 1
            sums += SIMD2(x, y)
            squares += SIMD2(x * x, y * y)
            products += x * y
        }
        guard count >= Double(DayValues.minimumChanges) else { return nil }
        let variances: SIMD2<Double> = squares - sums * sums / count
        guard variances.min() > 1e-10 else { return 0 }
        return (products - sums.x * sums.y / count) / (variances.x * variances.y).squareRoot()
    }
}

extension [Double] {
    /// Interpolates between the sorted values; NaN if there are none.
    func quantile(_ share: Double) -> Double {
        guard !isEmpty else { return .nan }
        let sorted: [Double] = sorted()
        let place: Double = share * Double(count - 1)
        let below: Double = sorted[Int(place)]
        let above: Double = sorted[Int(place.rounded(.up))]
        return below + (above - below) * (place - place.rounded(.down))
    }

    var median: Double { quantile(0.5) }

    var mean: Double { reduce(0, +) / Double(count) }

    var standardDeviation: Double {
        let mean: Double = mean
        return (reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(count)).squareRoot()
    }
}
