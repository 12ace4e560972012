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

/// Runs all detectors over a fleet, and returns the results device by device.
package struct Screening {
    /// The references of the devices that have readings in a quarter, in the devices' order.
    private struct ReferenceQueue {
        let references: StoredArray<References>
        var position: Int = 0

        mutating func next(from store: any ScratchStore) throws -> References? {
            defer { position += 1 }
            return try references.read(position..<position + 1, from: store).first
        }
    }

    private let fleet: StoredFleet
    private let irradiance: [IrradiancePoint]
    private let copies: CopyChecks
    private var queues: [Quarter: ReferenceQueue] = [:]
    private var remaining: Range<Int>

    /// Does the work that needs all devices: it searches for copies, and chooses the references.
    ///
    /// - Parameter progress: gets the steps done, and all steps.
    package init(
        _ fleet: StoredFleet, irradiance: [IrradiancePoint] = [],
        progress: (Int, Int) -> Void = { _, _ in }
    ) throws {
        self.fleet = fleet
        self.irradiance = irradiance
        remaining = fleet.indices
        let spans: [Range<Int>] = fleet.indices.map(fleet.days).filter { !$0.isEmpty }
        let first: Int = spans.map(\.lowerBound).min() ?? 0
        let end: Int = spans.map(\.upperBound).max() ?? 0
        let quarters: [Quarter] = Quarter.all(touching: first..<end)
        progress(0, quarters.count + 1)
        copies = try CopyChecks(fleet, quarters)
        for (step, quarter) in quarters.enumerated() {
            progress(step + 1, quarters.count + 1)
            let days: Range<Int> = quarter.days
            let surroundings: Surroundings = try .init(fleet, irradiance, in: days)
            let references: [References] = fleet.indices
                .filter { fleet.days(of: $0).overlaps(days) }.map(surroundings.references)
            queues[quarter] = ReferenceQueue(
                references: try StoredArray(references, in: fleet.store))
        }
        progress(quarters.count + 1, quarters.count + 1)
    }

    /// The results of the next device that has readings, one for each of its quarters, ascending.
    ///
    /// - Returns: nil after the last device.
    package mutating func nextDevice() throws -> [QuarterResult]? {
        remaining = remaining.drop { fleet.days(of: $0).isEmpty }
        guard let index = remaining.popFirst() else { return nil }
        let device: ScreenedDevice = try fleet.device(index)
        var own: OwnChecks = .init(device)
        var results: [QuarterResult] = []
        for quarter in Quarter.all(touching: device.spread.days) {
            let references: References? = try queues[quarter]?.next(from: fleet.store)
            var result: QuarterResult = .init(device: index, quarter: quarter)
            result.hasEnoughDays = device.daily[quarter.days].isEnough
            own.check(&result)
            if let references, result.question == nil { try compare(&result, device, references) }
            results.append(result)
        }
        return results
    }

    private func compare(
        _ result: inout QuarterResult, _ device: ScreenedDevice, _ references: References
    ) throws {
        let days: Range<Int> = result.quarter.days
        func series(of indices: [Int]) throws -> [DailySeries] {
            // The test for dates that are a day off looks beyond the quarter.
            try indices.map { try fleet.daily(of: $0, over: days.widened(by: 1)) }
        }
        result.neighbours = references.neighbours.all
        result.hasIrradiance = references.irradiance != nil
        let weather: WeatherChecks = .init(
            device, days, neighbours: try series(of: result.neighbours),
            irradiance: references.irradiance.map { irradiance[$0].daily })
        weather.check(&result)
        let mates: FleetChecks = .init(
            device: device, days: days, mates: try series(of: references.mates.all))
        mates.check(&result)
        copies.check(&result, isPlaced: !result.neighbours.isEmpty || result.hasIrradiance)
        result.findings = Detector.allCases.flatMap { detector in
            result.findings.filter { $0.detector == detector }
        }
    }
}
