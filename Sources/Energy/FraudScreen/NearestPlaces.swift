/// Finds the nearest places that belong to different groups, such as owners. It is a k-d tree.
///
/// Positions are rounded, so thousands of one owner's devices can share one. Each subtree therefore
/// knows its groups, if they are few, and is skipped once they have all been found.
struct NearestPlaces {
    struct Place {
        let id: Int
        let group: Int
        let position: Position
    }

    /// More groups than a search excludes, so that a subtree with so many always has a new one.
    private static let manyGroups: Int = 9

    /// The middle of each range is the root of that range's subtree.
    private var places: [Place]
    private var groups: [[Int]]
    private var boxes: [(low: SIMD3<Double>, high: SIMD3<Double>)]

    init(_ places: [Place]) {
        self.places = places
        groups = Array(repeating: [], count: places.count)
        boxes = places.map { ($0.position.point, $0.position.point) }
        build(places.indices)
    }

    /// The nearest place of each of up to eight groups other than `group`, the nearest first.
    func nearest(_ count: Int, to position: Position, outside group: Int, kilometres: Double)
        -> [Int]
    {
        var excluded: [Int] = [group]
        var found: [Int] = []
        while found.count < min(count, Self.manyGroups - 1) {
            var best: (squared: Double, place: Place?) = (kilometres * kilometres, nil)
            search(places.indices, position.point, excluded, &best)
            guard let place = best.place else { break }
            found.append(place.id)
            excluded.append(place.group)
        }
        return found
    }

    private mutating func build(_ range: Range<Int>) {
        guard !range.isEmpty else { return }
        var low: SIMD3<Double> = places[range.lowerBound].position.point
        var high: SIMD3<Double> = low
        var distinct: [Int] = []
        for place in places[range] {
            low = pointwiseMin(low, place.position.point)
            high = pointwiseMax(high, place.position.point)
            if distinct.count < Self.manyGroups, !distinct.contains(place.group) {
                distinct.append(place.group)
            }
        }
        let extent: SIMD3<Double> = high - low
        let axis: Int = extent.indices.first { extent[$0] == extent.max() } ?? 0
        places[range].sort { ($0.position.point[axis], $0.id) < ($1.position.point[axis], $1.id) }
        let root: Int = Self.root(of: range)
        groups[root] = distinct
        boxes[root] = (low, high)
        build(range.lowerBound..<root)
        build(root + 1..<range.upperBound)
    }

    private static func root(of range: Range<Int>) -> Int { range.lowerBound + range.count / 2 }

    /// To the box around a subtree; infinite if that is empty.
    private func squaredDistance(from point: SIMD3<Double>, to range: Range<Int>) -> Double {
        guard !range.isEmpty else { return .infinity }
        let box: (low: SIMD3<Double>, high: SIMD3<Double>) = boxes[Self.root(of: range)]
        let gap: SIMD3<Double> = point - point.clamped(lowerBound: box.low, upperBound: box.high)
        return (gap * gap).sum()
    }

    private func search(
        _ range: Range<Int>, _ point: SIMD3<Double>, _ excluded: [Int],
        _ best: inout (squared: Double, place: Place?)
    ) {
        let root: Int = Self.root(of: range)
        guard squaredDistance(from: point, to: range) < best.squared,
            !groups[root].allSatisfy(excluded.contains)
        else { return }
        let gap: SIMD3<Double> = point - places[root].position.point
        if (gap * gap).sum() < best.squared, !excluded.contains(places[root].group) {
            best = ((gap * gap).sum(), places[root])
        }
        let lower: Range<Int> = range.lowerBound..<root
        let upper: Range<Int> = root + 1..<range.upperBound
        let isLowerNearer: Bool =
            squaredDistance(from: point, to: lower) <= squaredDistance(from: point, to: upper)
        search(isLowerNearer ? lower : upper, point, excluded, &best)
        search(isLowerNearer ? upper : lower, point, excluded, &best)
    }
}
