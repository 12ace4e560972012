/// Measured or modelled sunlight at one place.
package struct IrradiancePoint: Sendable {
    package let position: Position
    /// kWh/m² on a level surface, by solar day.
    package let daily: DailySeries

    package init(position: Position, daily: DailySeries) {
        self.position = position
        self.daily = daily
    }
}

/// Runs all detectors over a fleet, quarter by quarter.
package struct Screening {
    private static let neighbourCount: Int = 5
    private static let neighbourKilometres: Double = 50
    private static let irradianceKilometres: Double = 30

    private let devices: [ScreenedDevice]
    private let irradiance: [IrradiancePoint]

    package init(_ devices: [ScreenedDevice], irradiance: [IrradiancePoint] = []) {
        self.devices = devices
        self.irradiance = irradiance
    }

    /// One result for each device and each quarter in which it has readings, in that order.
    ///
    /// - Parameter progress: gets the steps done, and all steps.
    package func results(progress: (Int, Int) -> Void = { _, _ in }) -> [QuarterResult] {
        let spans: [Range<Int>] = devices.map(\.spread.days).filter { !$0.isEmpty }
        guard let first = spans.map(\.lowerBound).min(), let end = spans.map(\.upperBound).max()
        else { return [] }
        let quarters: [Quarter] = Quarter.all(touching: first..<end)
        progress(0, quarters.count + 1)
        let copies: CopyChecks = CopyChecks(devices, quarters)
        var own: [OwnChecks] = devices.map(OwnChecks.init)
        var results: [QuarterResult] = []
        for (step, quarter) in quarters.enumerated() {
            progress(step + 1, quarters.count + 1)
            let days: Range<Int> = quarter.days
            let surroundings: Surroundings = surroundings(in: days)
            for index in devices.indices where devices[index].spread.days.overlaps(days) {
                var result: QuarterResult = QuarterResult(device: index, quarter: quarter)
                own[index].check(&result)
                if result.question == nil { compare(&result, over: days, surroundings, copies) }
                results.append(result)
            }
        }
        progress(quarters.count + 1, quarters.count + 1)
        return results.sorted { ($0.device, $0.quarter) < ($1.device, $1.quarter) }
    }

    /// The devices and irradiance points that have enough days in a quarter.
    private struct Surroundings {
        let onGrid: NearestPlaces
        let byOwner: [Int: NearestPlaces]
        let irradiance: NearestPlaces
    }

    private func surroundings(in days: Range<Int>) -> Surroundings {
        let active: [Int] = devices.indices.filter { devices[$0].daily[days].isEnough }
        func places(_ indices: [Int], group: (Int) -> Int) -> NearestPlaces {
            NearestPlaces(
                indices.map {
                    .init(id: $0, group: group($0), position: devices[$0].facts.position)
                })
        }
        let points: [NearestPlaces.Place] = irradiance.indices
            .filter { irradiance[$0].daily[days].isEnough }
            .map { .init(id: $0, group: $0, position: irradiance[$0].position) }
        return Surroundings(
            onGrid: places(active.filter { devices[$0].facts.during(days).isOnGrid }) {
                devices[$0].facts.owner
            },
            byOwner: Dictionary(grouping: active) { devices[$0].facts.owner }
                .filter { $1.count > 1 }.mapValues { places($0) { $0 } },
            irradiance: NearestPlaces(points))
    }

    /// NASA POWER has cells of one degree, and its regional files have their centres.
    private func irradiancePoint(for position: Position, among points: NearestPlaces) -> Int? {
        let near: [Int] = points.nearest(
            1, to: position, outside: -1, kilometres: Self.irradianceKilometres)
        guard near.isEmpty else { return near.first }
        let centre: Position = .init(
            latitude: position.latitude.rounded(.down) + 0.5,
            longitude: position.longitude.rounded(.down) + 0.5)
        return points.nearest(1, to: centre, outside: -1, kilometres: 0.01).first
    }

    private func compare(
        _ result: inout QuarterResult, over days: Range<Int>, _ surroundings: Surroundings,
        _ copies: CopyChecks
    ) {
        let device: ScreenedDevice = devices[result.device]
        let position: Position = device.facts.position
        let neighbours: [Int] = surroundings.onGrid.nearest(
            Self.neighbourCount, to: position, outside: device.facts.owner,
            kilometres: Self.neighbourKilometres)
        result.neighbours = neighbours
        let point: Int? = irradiancePoint(for: position, among: surroundings.irradiance)
        result.hasIrradiance = point != nil
        let mates: [Int] =
            surroundings.byOwner[device.facts.owner]?.nearest(
                FleetChecks.mateCount, to: position, outside: result.device,
                kilometres: Self.neighbourKilometres) ?? []
        WeatherChecks(
            device, days, neighbours: neighbours.map { devices[$0].daily },
            irradiance: point.map { irradiance[$0].daily }
        ).check(&result)
        FleetChecks(device: device, days: days, mates: mates.map { devices[$0].daily }).check(
            &result)
        copies.check(&result, isPlaced: !neighbours.isEmpty || point != nil)
        result.findings = Detector.allCases.flatMap { detector in
            result.findings.filter { $0.detector == detector }
        }
    }
}
