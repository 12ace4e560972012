import Client
import LedgerSchema
import Primitives
import Synchronization

/// Caches the devices that match recent filters, so that paging through a fleet scans it once.
final class DeviceMatches: Sendable {
    private static let listLimit: Int = 16
    /// Reservations also end without a transaction.
    private static let seconds: UInt64 = 60

    private struct Matches {
        let filter: DeviceFilter
        let change: [UInt64]
        let time: Timestamp
        let devices: [DeviceID]
    }

    private let lists: Mutex<[Matches]> = Mutex([])

    func devices(matching filter: DeviceFilter, in pages: any NumberedPages, at now: Timestamp)
        throws -> [DeviceID]
    {
        let change: [UInt64] = try pages.devicesVersion()
        if let known = lists.withLock({ $0.first { $0.filter == filter } }), known.change == change,
            !filter.isUnreserved || now.rawValue < known.time.rawValue + Self.seconds
        {
            return known.devices
        }
        let devices: [DeviceID] = try pages.devices(matching: filter, at: now)
        lists.withLock { lists in
            lists =
                lists.filter { $0.filter != filter }.suffix(Self.listLimit - 1)
                + [Matches(filter: filter, change: change, time: now, devices: devices)]
        }
        return devices
    }
}
