/// Energy by the hour of the day, on the clock of a file.
package struct DayCurve: Sendable {
    /// Empty until it has energy, since a fleet's daily file needs none.
    private var hours: [UInt128] = []

    package subscript(hour: Int) -> UInt128 { hours.isEmpty ? 0 : hours[hour] }

    mutating func add(_ energy: UInt128, at seconds: Int) {
        guard energy > 0, seconds >= 0 else { return }
        if hours.isEmpty { hours = Array(repeating: 0, count: 24) }
        hours[seconds / 3_600 % 24] &+= energy
    }

    /// Whether even the darkest four hours have over 3 % of the energy. An even load has 17 %, and
    /// a plant in a Nordic summer about 1 %.
    var hasNoNight: Bool {
        let darkest = (0..<24).map { first in
            (first..<first + 4).reduce(UInt128(0)) { $0 &+ self[$1 % 24] }
        }.min()
        return darkest ?? 0 > hours.reduce(0, &+) / 33
    }
}
