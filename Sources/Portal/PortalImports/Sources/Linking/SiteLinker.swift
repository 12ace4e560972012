import Client
import Foundation
import GRDB
package import Intake
package import Localization
import PortalCore
import Primitives
import Wire

/// Checks and stores the links between a connection's sites and devices.
package struct SiteLinker: Sendable {
    /// A link as the user has typed it.
    package struct Request: Sendable {
        package let site: Site
        /// The owner's name for it, or its number.
        package let device: String
        package let zone: String

        package init(site: Site, device: String, zone: String) {
            self.site = site
            self.device = device
            self.zone = zone
        }
    }

    /// The result of checking the requests so far.
    private struct Proposal {
        var sites: [Site] = []
        var problems: [Int64: Phrase] = [:]
        var zones: [DeviceID?: String] = [:]
    }

    /// A preview costs a request, so a large fleet gets one only for its first sites.
    package static let previewLimit: Int = 50
    /// The longest history that a network accepts by default.
    private static let historyDays: Int = 3_650

    package let connection: Connection
    package let matcher: DeviceMatcher
    package let portalKey: [UInt8]
    /// The unit of an inbox's series.
    package var scale: CounterScale?

    package init(connection: Connection, matcher: DeviceMatcher, portalKey: [UInt8]) {
        self.connection = connection
        self.matcher = matcher
        self.portalKey = portalKey
    }
    private var store: PortalStore { matcher.store }

    /// Stores the links for review, unless one of them has a problem.
    ///
    /// - Parameter first: nil to continue after each device's latest reading.
    /// - Returns: the problems by site.
    package func propose(_ requests: [Request], from first: LocalDay?) async throws -> [Int64:
        Phrase]
    {
        var ids: [String: DeviceID] = try await matcher.devices(
            named: requests.map(\.device).filter { DeviceNaming.number(in: $0) == nil })
        for request in requests where ids[request.device] == nil {
            ids[request.device] = DeviceNaming.number(in: request.device)
        }
        let namesakes: Namesakes = try await Namesakes(
            of: requests.lazy.map(\.site), in: connection, matcher)
        var proposal: Proposal = Proposal()
        try await WorkProgress.forEach(requests.batched(upTo: Site.batchSize)) { batch in
            try await check(batch, ids, namesakes, from: first, into: &proposal)
        }
        guard proposal.problems.isEmpty else { return proposal.problems }
        try await WorkProgress.forEach(Self.batches(of: proposal.sites)) { indices in
            try await store.save(indices.map { proposal.sites[$0] })
        }
        return [:]
    }

    private func check(
        _ requests: [Request], _ ids: [String: DeviceID], _ namesakes: Namesakes,
        from first: LocalDay?, into proposal: inout Proposal
    ) async throws {
        let named: [DeviceID] = requests.compactMap { ids[$0.device] }
        let devices: [DeviceID: V1.Device] = try await matcher.client.devices(named)
        let taken: [DeviceID: Int64] = try await store.connections(
            of: named, at: connection.account)
        let elsewhere: [String: DeviceID] = try await store.queue.read {
            try otherLinks(of: requests.map(\.site), $0)
        }
        let linked: [Site] = try await store.sites(
            of: connection.id, where: "deviceNumber IN \(list: taken.keys.map(\.rawValue))")
        for site in linked { proposal.zones[site.device?.id] = site.zoneName }
        var sites: [Site] = []
        for request in requests {
            var site: Site = request.site.unlinked
            guard let device = ids[request.device].flatMap({ devices[$0] }),
                matcher.owners.contains(device.owner), let hash = device.externalIdHash
            else {
                proposal.problems[site.id] = Phrase(
                    "Enter the name or number of one of your devices, such as D5.")
                continue
            }
            site.stage = .proposed
            site.zoneName = request.zone
            site.counter = scale.map(CounterLink.init)
            site.device = DeviceWindow.Device(device.id, owner: device.owner, nameHash: hash)
            site.due = proposal.sites.count + sites.count < Self.previewLimit ? 0 : nil
            let earlierZone: String? = proposal.zones[device.id]
            if Zone.cached(request.zone) != nil { proposal.zones[device.id] = request.zone }
            proposal.problems[site.id] =
                if Zone.cached(request.zone) == nil {
                    Phrase("Enter a time zone, such as Africa/Nairobi.")
                } else if let earlierZone, earlierZone != request.zone {
                    Phrase("All sites of a device need the same time zone.")
                } else if let other = taken[device.id], other != connection.id {
                    Phrase("This device already gets its readings from another source.")
                } else if let other = elsewhere[site.code], other != device.id {
                    Self.linkedElsewhere
                } else if namesakes.record(request.site, forOtherThan: device.id) {
                    Self.linkedElsewhere
                } else {
                    Self.problem(with: device)
                }
            sites.append(site)
        }
        guard proposal.problems.isEmpty else { return }
        proposal.sites += try await starting(sites, devices, from: first, namesakes)
    }

    /// Starts recording for all proposed sites. After an interruption the rest stay proposed.
    package func confirm() async throws {
        let sites: [Site] = try await store.sites(of: connection.id, in: .proposed)
        // Other links may have recorded since the proposal.
        let namesakes: Namesakes = try await Namesakes(of: sites, in: connection, matcher)
        let batches: [[Int]] = Self.batches(of: sites)
        // A conflict in a later batch must not leave the earlier ones linked.
        for indices in batches.dropFirst() {
            try await store.queue.read { try requireFree(indices.map { sites[$0] }, namesakes, $0) }
        }
        try await WorkProgress.forEach(batches) { indices in
            try await link(indices.map { sites[$0] }, namesakes)
        }
    }

    /// The indices of the sites. Those of one device stay together, since its readings are their
    /// sum.
    static func batches(of sites: [Site]) -> [[Int]] {
        Dictionary(grouping: sites.indices) { sites[$0].device?.number }.values
            .sorted { $0[0] < $1[0] }
            .batched(upTo: Site.batchSize, weight: \.count).map { Array($0.joined()) }
    }

    private func requireFree(_ sites: [Site], _ namesakes: Namesakes, _ db: Database) throws {
        let elsewhere: [String: DeviceID] = try otherLinks(of: sites, db)
        for site in sites {
            let other: DeviceID? = elsewhere[site.code]
            guard other == nil || other == site.device?.id,
                !namesakes.record(site, forOtherThan: site.device?.id)
            else { throw ClientFailure.refused(Self.linkedElsewhere) }
        }
    }

    private func link(_ proposed: [Site], _ namesakes: Namesakes) async throws {
        var sites: [Site] = proposed
        let earliest: [Int] = try await earliestDays(of: sites, namesakes)
        for index in sites.indices {
            let first: Int = max(sites[index].firstDay, earliest[index])
            sites[index].stage = .linked
            sites[index].due = 0
            sites[index].firstDay = first
            sites[index].cursor = first
            sites[index].failures = 0
            sites[index].problem = nil
        }
        try await store.queue.write { [sites] db in
            try requireFree(sites, namesakes, db)
            let insert: Statement = try db.cachedStatement(
                sql: "INSERT OR IGNORE INTO site_history VALUES (?, ?)")
            for site in sites {
                try site.saveLink(db)
                try insert.execute(arguments: [
                    connection.fingerprints(of: site, portalKey).lasting, site.device?.number,
                ])
            }
        }
    }

    private static var linkedElsewhere: Phrase {
        Phrase("Another source at this portal already records this site.")
    }

    private static func problem(with device: V1.Device) -> Phrase? {
        if device.status != .active { return Phrase("This device is closed.") }
        if device.dataSource == .paymentEvent {
            return Phrase("This device’s energy is derived from payments.")
        }
        return device.meterKey.map { _ in Phrase("This device’s meter has to sign its readings.") }
    }

    private func starting(
        _ sites: [Site], _ devices: [DeviceID: V1.Device], from first: LocalDay?,
        _ namesakes: Namesakes
    ) async throws -> [Site] {
        let ends: [DeviceID: Timestamp] =
            first == nil ? try await matcher.client.recordedUntil(Array(devices.keys)) : [:]
        let history: Int = scale == nil ? Self.historyDays : Int(CounterSample.keptDays)
        let oldest: Int = LocalDay(store.clock.now, in: .utc).number - history
        return zip(sites, try await earliestDays(of: sites, namesakes)).map { site, earliest in
            guard let device = site.device.flatMap({ devices[$0.id] }) else { return site }
            // A date without a zone was stored as midnight in UTC.
            let commissioned: [Int] = [site.zone, .utc].map {
                LocalDay(device.commissioned, in: $0).number
            }
            let claimed: [Int] = [device.countsFrom, ends[device.id]].map {
                site.firstDay(from: $0)
            }
            var site: Site = site
            site.firstDay = (commissioned + claimed).reduce(
                max(earliest, oldest, first?.number ?? 0), max)
            site.cursor = site.firstDay
            return site
        }
    }

    /// A site starts after the readings of other devices that it has fed, or its energy would be
    /// issued twice. It also starts after the days that its device's other sites have recorded.
    private func earliestDays(of sites: [Site], _ namesakes: Namesakes) async throws -> [Int] {
        let found: [(former: [DeviceID], cursor: Int?)] = try await store.queue.read { db in
            let history: Statement = try db.cachedStatement(
                sql: "SELECT device FROM site_history WHERE fingerprint IN (?, ?)")
            let cursor: Statement = try db.cachedStatement(
                sql: """
                    SELECT min(cursor) FROM site
                    WHERE deviceNumber = ? AND connection = ? AND stage = 'linked'
                    """)
            return try sites.map { site in
                let (lasting, local) = connection.fingerprints(of: site, portalKey)
                let fed: [DeviceID] = try UInt64.fetchAll(history, arguments: [lasting, local])
                    .map { DeviceID($0) }
                return (
                    namesakes.devices(fedBy: site, among: fed).filter { $0 != site.device?.id },
                    try Int.fetchOne(cursor, arguments: [site.device?.number, connection.id])
                )
            }
        }
        let ends: [DeviceID: Timestamp] = try await matcher.client.recordedUntil(
            Array(Set(found.flatMap(\.former))))
        return zip(sites, found).map { site, found in
            max(site.firstDay(from: found.former.compactMap { ends[$0] }.max()), found.cursor ?? 0)
        }
    }

    /// The devices that this vendor's sites feed in other connections. Two accounts may link a site
    /// to the same device, as when a client leaves an aggregator: the ledger takes each day once.
    private func otherLinks(of sites: [Site], _ db: Database) throws -> [String: DeviceID] {
        let request: SQLRequest<Row> = """
            SELECT other.code, other.deviceNumber
            FROM site AS own CROSS JOIN site AS other ON other.code = own.code
            WHERE own.id IN \(list: sites.map(\.id)) AND other.stage = 'linked'
                AND other.connection IN (
                    SELECT id FROM connection WHERE kind = \(connection.kind)
                        AND host = \(connection.host) AND id != \(connection.id))
            """
        return try request.fetchAll(db).reduce(into: [:]) {
            $0[$1["code"]] = DeviceID($1.unsigned("deviceNumber"))
        }
    }
}

extension Site {
    /// The first day that starts at or after a time.
    fileprivate func firstDay(from time: Timestamp?) -> Int {
        guard let time, time.rawValue > 0 else { return 0 }
        return LocalDay(Timestamp(time.rawValue - 1), in: zone).number + 1
    }
}
