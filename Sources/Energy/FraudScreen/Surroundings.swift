/// The devices and the irradiance point that a device is compared with in one quarter.
struct References {
    /// Up to eight indices, without an allocation, so that they can be stored.
    struct Indices {
        private var values: SIMD8<Int32> = .init(repeating: -1)

        init(_ indices: [Int]) {
            for (slot, index) in indices.enumerated() { values[slot] = Int32(index) }
        }

        var all: [Int] { values.indices.map { Int(values[$0]) }.filter { $0 >= 0 } }
    }

    /// The nearest grid devices of other owners.
    let neighbours: Indices
    /// The nearest devices of the same owner.
    let mates: Indices
    let irradiance: Int?
}

/// The devices and irradiance points that have enough days in a quarter.
struct Surroundings {
    private static let neighbourCount: Int = 5
    private static let neighbourKilometres: Double = 50
    private static let irradianceKilometres: Double = 30

    private let facts: [ScreenedDevice.Facts]
    private let onGrid: NearestPlaces
    private let byOwner: [Int: NearestPlaces]
    private let points: NearestPlaces

    init(_ fleet: StoredFleet, _ irradiance: [IrradiancePoint], in days: Range<Int>) throws {
        let facts: [ScreenedDevice.Facts] = fleet.facts
        let active: [Int] = try fleet.indices.filter {
            try fleet.days(of: $0).overlaps(days) && fleet.daily(of: $0, over: days)[days].isEnough
        }
        func places(_ indices: [Int], group: (Int) -> Int) -> NearestPlaces {
            NearestPlaces(
                indices.map { .init(id: $0, group: group($0), position: facts[$0].position) })
        }
        self.facts = facts
        onGrid = places(active.filter { facts[$0].during(days).isOnGrid }) { facts[$0].owner }
        byOwner = Dictionary(grouping: active) { facts[$0].owner }
            .filter { $1.count > 1 }.mapValues { places($0) { $0 } }
        points = NearestPlaces(
            irradiance.indices.filter { irradiance[$0].daily[days].isEnough }
                .map { .init(id: $0, group: $0, position: irradiance[$0].position) })
    }

    func references(of device: Int) -> References {
        let position: Position = facts[device].position
        let owner: Int = facts[device].owner
        let neighbours: [Int] = onGrid.nearest(
            Self.neighbourCount, to: position, outside: owner, kilometres: Self.neighbourKilometres)
        let mates: [Int]? = byOwner[owner]?.nearest(
            FleetChecks.mateCount, to: position, outside: device,
            kilometres: Self.neighbourKilometres)
        return References(
            neighbours: .init(neighbours), mates: .init(mates ?? []),
            irradiance: irradiancePoint(for: position))
    }

    /// NASA POWER has cells of one degree, and its regional files have their centres.
    private func irradiancePoint(for position: Position) -> Int? {
        let near: [Int] = points.nearest(
            1, to: position, outside: -1, kilometres: Self.irradianceKilometres)
        guard near.isEmpty else { return near.first }
        let centre: Position = .init(
            latitude: position.latitude.rounded(.down) + 0.5,
            longitude: position.longitude.rounded(.down) + 0.5)
        return points.nearest(1, to: centre, outside: -1, kilometres: 0.01).first
    }
}
