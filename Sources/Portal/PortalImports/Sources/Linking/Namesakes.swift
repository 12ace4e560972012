import Client
import Foundation
import GRDB
import Intake
import PortalCore
import Primitives

/// The linked counters of an account's other inboxes that have the same names as some series.
///
/// A logger that is pointed to a new inbox keeps its names. But loggers of different plants may use
/// the same names too, and only their values tell them apart.
struct Namesakes: Sendable {
    private struct Link: Sendable {
        let device: DeviceID
        /// Nil if either counter shows no value.
        let isSameCounter: Bool?
    }

    /// By the id of the series.
    private var links: [Int64: [Link]] = [:]

    init(of sites: some Sequence<Site>, in connection: Connection, _ matcher: DeviceMatcher)
        async throws
    {
        guard connection.inboxKind == .counters else { return }
        let named: [String: [Site]] = Dictionary(grouping: sites, by: \.title)
        let others: [Site] = try await matcher.store.read(
            """
            SELECT * FROM site WHERE stage = 'linked' AND title != '' AND connection IN (
                SELECT id FROM connection WHERE accountNumber = \(connection.account)
                    AND kind = \(connection.kind) AND id != \(connection.id))
            """
        ) { row in named[row["title"] as String] == nil ? nil : try Site(row: row) }
        let devices: [DeviceID: V1.Device] = try await matcher.client.devices(
            others.compactMap(\.device?.id))
        for other in others {
            guard let device = other.device.flatMap({ devices[$0.id] }) else { continue }
            for site in named[other.title] ?? [] {
                let isSame: Bool? = other.mayShow(site.latest, Watts(device.capacityWatts))
                links[site.id, default: []].append(Link(device: device.id, isSameCounter: isSame))
            }
        }
    }

    /// Whether another inbox records this very counter for another device.
    func record(_ site: Site, forOtherThan device: DeviceID?) -> Bool {
        links[site.id, default: []].contains { $0.isSameCounter == true && $0.device != device }
    }

    /// - Parameter history: the devices that any counter of this name has fed.
    func devices(fedBy site: Site, among history: [DeviceID]) -> [DeviceID] {
        let own: [Link] = links[site.id] ?? []
        let unrelated: [DeviceID] = own.filter { $0.isSameCounter == false }.map(\.device)
        return (history + own.map(\.device)).filter { !unrelated.contains($0) }
    }
}

extension Site {
    /// Nil if there is nothing to compare, since a sleeping inverter shows zero.
    fileprivate func mayShow(_ sample: CounterSample?, _ capacity: Watts) -> Bool? {
        guard let sample, let latest, let counter, sample.value > .zero, latest.value > .zero
        else { return nil }
        return CounterSeries.mayShow(sample, and: latest, scale: counter.scale, capacity: capacity)
    }
}
