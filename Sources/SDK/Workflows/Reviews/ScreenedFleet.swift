package import Client
package import FraudScreen
package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
package import Wire

/// Collects the devices and readings that the screen checks.
package struct ScreenedFleet {
    /// The devices whose whole history is in memory at once.
    private static let devicesPerRequest: Int = 100

    package private(set) var names: [String] = []
    /// Empty unless the devices are a node's.
    package private(set) var ids: [DeviceID] = []
    private var devices: [DeviceReadings] = []

    package init() {}

    package mutating func finish() -> [ScreenedDevice] {
        devices.indices.map { devices[$0].finish() }
    }

    /// - Parameter revisions: the latest first.
    package mutating func add(
        _ name: String, _ details: ProtoDeviceDetails, owner: Int, revisions: [V1.Device] = []
    ) {
        var facts: ScreenedDevice.Facts = Self.facts(details, owner: owner)
        for (next, revision) in zip(revisions, revisions.dropFirst()).reversed() {
            guard let stated = revision.details else { continue }
            facts.earlier.append(
                (Double(next.effective.rawValue) / 86_400, Self.facts(stated, owner: owner)))
        }
        names.append(name)
        devices.append(DeviceReadings(facts))
    }

    private static func facts(_ details: ProtoDeviceDetails, owner: Int) -> ScreenedDevice.Facts {
        let watts: UInt64 = details.panelWatts > 0 ? details.panelWatts : details.capacityWatts
        return ScreenedDevice.Facts(
            position: Position(
                latitude: Double(details.latitudeE2) / 100,
                longitude: Double(details.longitudeE2) / 100),
            kilowatts: Double(max(watts, 1)) / 1_000,
            isOnGrid: [.captive, .exportAllowed].contains(details.grid), owner: owner)
    }

    package mutating func add(wattHours: UInt64, in seconds: Range<UInt64>, to index: Int) {
        devices[index].add(wattHours: wattHours, in: seconds)
    }

    /// Adds every device of a node that has readings, whether they are issued, waiting or held.
    ///
    /// - Parameter progress: gets the devices done, and all devices.
    package mutating func load(from client: NodeClient, progress: (Int, Int) -> Void = { _, _ in })
        async throws
    {
        try await client.forEach(.devices()) { device in
            guard let details = device.details, device.readCount > 0 else { return true }
            var revisions: [V1.Device] = []
            if device.effective > device.commissioned {
                revisions = try await client.all(.revisions(of: device.id))
            }
            add(
                device.id.description, details,
                owner: Int(truncatingIfNeeded: device.owner.rawValue), revisions: revisions)
            ids.append(device.id)
            return true
        }
        for batch in Array(ids.indices).batched(upTo: Self.devicesPerRequest) {
            let periods: [DevicePeriod] = batch.map {
                DevicePeriod(ids[$0], from: Timestamp(0), to: .maximum)
            }
            guard let found = try await client.resolve(periods) else {
                throw ClientFailure.failed(
                    "--member must be the member port of a node from 0.7.0 on.")
            }
            for (index, readings) in zip(batch, found) {
                for reading in readings.reversed() {
                    let row: ReadRow = reading.row
                    let seconds: Range<UInt64> = row.start.rawValue..<row.end.rawValue
                    devices[index].add(
                        wattHours: row.energy.rawValue, in: seconds, entry: reading.entry.rawValue)
                }
                progress(index + 1, ids.count)
            }
        }
    }
}

extension IrradiancePoint {
    /// - Parameter places: the kWh/m² of each day, counted from 1970-01-01.
    package static func all(_ places: [IrradianceFile.Place: [Int: Double]]) -> [IrradiancePoint] {
        places.sorted { ($0.key.latitude, $0.key.longitude) < ($1.key.latitude, $1.key.longitude) }
            .map { place, days in
                var series: DailySeries = DailySeries()
                for (day, energy) in days.sorted(by: { $0.key < $1.key }) {
                    series.add(energy, on: day)
                }
                return IrradiancePoint(
                    position: Position(latitude: place.latitude, longitude: place.longitude),
                    daily: series)
            }
    }
}
