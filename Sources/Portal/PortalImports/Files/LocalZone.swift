package import Client
import Intake
import Ledger
package import Primitives
import Workflows

/// Finds the devices' time zone for files and days that state none.
package enum LocalZone {
    /// A proposal must hold for all devices of a file, so larger fleets get none.
    private static let deviceLimit: Int = 1_000

    /// The zone of a file's devices, where the file is read in another.
    package struct Proposal: Codable, Sendable {
        /// Nil if the devices' clocks differ.
        package let name: String?
        /// Whether the devices have no readings, or their latest ones cover its whole days. After
        /// other readings, a change of zone may leave a gap or an overlap.
        package let fitsReadings: Bool
    }

    /// Nil if the file is read in its devices' zone, or if it or a choice of UTC settles the zone.
    ///
    /// - Parameter chosen: the zone among the user's choices.
    static func proposal(for forecast: ReadForecast, chosen: String?, _ client: NodeClient)
        async throws -> Proposal?
    {
        guard let applied = Zone(chosen ?? "UTC"), chosen != "UTC",
            forecast.file.assumesZone || chosen != nil && forecast.file.zones == [applied.name],
            !forecast.file.isDerived,
            forecast.counts[.unchecked] == nil, forecast.series.count <= deviceLimit
        else { return nil }
        let ids: [DeviceID] = forecast.series.values.map(\.device.id)
        let devices: [DeviceID: V1.Device] = try await client.devices(ids)
        let names: Set<String?> = Set(devices.values.map(zoneName))
        let zones: [Zone] = names.compactMap { $0.flatMap { Zone($0) } }
        let clocks: Set<[Int]> = Set(zones.map { offsets(of: $0, from: client.clock.now) })
        guard clocks.count <= 1 else { return Proposal(name: nil, fitsReadings: false) }
        guard zones.count == names.count,
            !clocks.contains(offsets(of: applied, from: client.clock.now)),
            let zone = zones.min(by: { $0.name < $1.name })
        else { return nil }
        var recorded: RecordedReads = forecast.recorded
        let latest: [ExternalID: ReadRow] = try await recorded.latest(
            of: Array(forecast.series.keys))
        return Proposal(
            name: zone.name, fitsReadings: latest.values.allSatisfy { hasWholeDays($0, in: zone) })
    }

    /// A typed day begins as ``start(of:at:_:)`` says; a typed time stays as it is.
    package static func start(
        typed text: String, as time: Timestamp, at device: V1.Device, _ client: NodeClient
    ) async throws -> Timestamp {
        let day: CivilDay = .init(time)
        return text == day.text ? try await start(of: day, at: device, client) : time
    }

    /// The device's own midnight, unless its zone is unknown or its readings follow UTC days.
    private static func start(of day: CivilDay, at device: V1.Device, _ client: NodeClient)
        async throws -> Timestamp
    {
        guard let name = zoneName(of: device), let zone = Zone(name) else { return day.start }
        let latest: V1.Reading? = try await client.first(.readings(of: device.id))
        if let end = latest?.end, CivilDay(end).start == end { return day.start }
        return LocalDay(day).start(in: zone)
    }

    private static func zoneName(of device: V1.Device) -> String? {
        Zone.name(
            in: device.country.description,
            near: (device.latitudeHundredths, device.longitudeHundredths))
    }

    /// One for each season, since many zones of a country differ only in name.
    private static func offsets(of zone: Zone, from now: Timestamp) -> [Int] {
        let season: Int = 91 * Int(Timestamp.secondsPerDay)
        return (0..<4).map { zone.offset(at: Int(now.rawValue) + $0 * season) }
    }

    private static func hasWholeDays(_ row: ReadRow, in zone: Zone) -> Bool {
        [row.start, row.end].allSatisfy { LocalDay($0, in: zone).start(in: zone) == $0 }
    }
}
