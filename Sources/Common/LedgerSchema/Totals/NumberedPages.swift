package import Ledger
package import Primitives
package import Wire

/// Queries for lists that have page numbers and totals, which the public lists lack.
package protocol NumberedPages: StateReader {
    /// The account first, then its clients if they are wanted.
    func accounts(in scope: TotalsQuery) throws -> [AccountID]
    /// The matching devices, newest first.
    func devices(matching filter: DeviceFilter, at time: Timestamp) throws -> [DeviceID]
    /// Differs whenever the matches of a filter may have changed.
    func devicesVersion() throws -> [UInt64]
    func deviceRecord(_ id: DeviceID, at time: Timestamp) throws -> DeviceRecord?
    func promises(of device: DeviceID, at time: Timestamp) throws -> [DevicePromise]
    /// The devices that are closed, suspended, attested or reserved in a period.
    func unavailable(_ devices: [DeviceID], in period: Range<Timestamp>, at time: Timestamp) throws
        -> [DeviceID]
    func yearlyYield(of country: CountryCode?, at time: Timestamp) throws -> UInt64

    func reads(of device: DeviceID, before: Timestamp?, limit: Int) throws -> [ReadRecord]
    /// The readings that end between two times, oldest first.
    func reads(of device: DeviceID, ending period: ClosedRange<Timestamp>, rows: Range<Int>) throws
        -> (items: [ReadRecord], total: Int)
    /// Whether the readings of an entry have become D-RECs.
    func isIssued(_ read: ReadRecord) throws -> Bool
    /// The recorded watt-hours without D-RECs, by device.
    func unissuedEnergy(of scope: TotalsQuery) throws -> [DeviceID: UInt64]

    /// The reservations that the accounts made or were asked for, newest first.
    func reservations(of scope: TotalsQuery, rows: Range<Int>) throws
        -> (items: [LogIndex], total: Int)
    func reservedMonths(of projects: [PoolID]) throws -> [ReservedMonth]
    /// The entries that issued energy to projects, newest first, with one window for each device.
    func deliveries(to projects: [PoolID], rows: Range<Int>) throws
        -> (items: [(entry: LogIndex, devices: [ReadWindow])], total: Int)
}

/// Conditions on a device's latest revision. Empty lists and nil match every device.
package struct DeviceFilter: Equatable, Sendable {
    package var scope: TotalsQuery?
    package var country: CountryCode?
    package var fuelCodes: [UInt32] = []
    package var typeCodes: [UInt32] = []
    package var offTakers: [ProtoOffTaker] = []
    package var isOnGrid: Bool?
    package var mostWatts: UInt64?
    package var commissioned: ClosedRange<Timestamp>?
    /// Whether a device must be free for a reservation from now on.
    package var isUnreserved: Bool = false

    package init() {}
}
