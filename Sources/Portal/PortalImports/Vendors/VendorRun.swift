import Client
import Connectors
import GRDB
import Intake
import Localization
import PortalCore
import Primitives

/// One run of a connection to a vendor: it lists sites, fetches days for a while, and records them.
/// Each response is stored before the next request, so a run can end anywhere.
struct VendorRun {
    /// The vendor, and not only one site, has failed.
    struct Failure: Error {
        let reason: Phrase
        var retryAfterSeconds: UInt64?
    }

    static let weekSeconds: UInt64 = 7 * Timestamp.secondsPerDay

    var connection: Connection
    let connector: Connector
    /// Fetching stops at this time, so that a large fleet gets its first D-RECs early.
    let deadline: ContinuousClock.Instant = .now + .seconds(60)
    /// The number of all its sites, on which a quota may depend.
    var siteCount: Int = 0
    private var saved: Connection
    private var secrets: Connection.Secrets
    private let region: Connector.Region
    private let days: DayRecorder
    private let routine: RunConnections

    var store: PortalStore { routine.context.store }

    /// Nil if the operator's descriptions lack the connection's vendor or region.
    init?(_ connection: Connection, _ recorder: WindowRecorder, _ routine: RunConnections) {
        guard let connector = routine.service.connectors[connection.kind],
            let region = connector.regions.first(where: { $0.host == connection.host }),
            let secrets = connection.secrets(routine.context.keys.portalKey)
        else { return nil }
        self.connection = connection
        saved = connection
        self.secrets = secrets
        self.connector = connector
        self.region = region
        self.routine = routine
        days = DayRecorder(recorder: recorder)
    }

    mutating func perform() async throws {
        siteCount = try await store.siteCounts(of: connection.id).total
        if connection.acceptsChanges {
            try await days.recordRecheckedDays()
            connection.acceptsChanges = false
            return try await save()
        }
        var notices: [Notice] = []
        var isOver: Bool = true
        do {
            guard connection.quotaUntil <= store.clock.seconds else {
                throw VendorQuota.Exhausted(until: connection.quotaUntil)
            }
            try await listSites()
            try await startRecheck()
            isOver = try await fetchDays()
            connection.nextRun = isOver ? try await nextDue() : 0
        } catch let quota as VendorQuota.Exhausted {
            connection.quotaUntil = quota.until
            connection.nextRun = quota.until
        } catch let failure as Failure {
            notices = connection.fail(
                failure.reason, retryAfterSeconds: failure.retryAfterSeconds, at: store.clock.now)
        }
        // The run stays due until its days are recorded, but the vendor's pause holds already.
        let next: UInt64 = connection.nextRun
        connection.nextRun = saved.nextRun
        try await save(notifying: notices)
        try await days.recordNewDays()
        if isOver { try await days.recordRecheckedDays() }
        connection.nextRun = next
        try await save(notifying: isOver ? try await siteNotices() : [])
    }

    mutating func save(notifying notices: [Notice] = []) async throws {
        try await store.save(connection, from: saved, notifying: notices)
        saved = connection
    }

    /// - Throws: the ``Connectors/VendorFailure``s that may concern only one site.
    mutating func request<Value>(_ send: (inout VendorSession) async throws -> Value) async throws
        -> Value
    {
        let quota: VendorQuota = VendorQuota(connection, connector, sites: siteCount, store)
        // Waiting must not occupy one of the vendor's turns.
        try await quota.wait()
        var session: VendorSession = VendorSession(
            connector, region: region, answers: secrets.answers, captured: secrets.captured,
            beforeRequest: { try await quota.spend() })
        do {
            let value: Value = try await routine.vendorTurns.run(connector.name) {
                try await send(&session)
            }
            connection.failures = 0
            connection.problem = nil
            connection.lastSuccess = store.clock.seconds
            try await keepLogin(of: session)
            return value
        } catch {
            try await keepLogin(of: session)
            throw (error as? VendorFailure).map(classify) ?? error
        }
    }

    private func classify(_ failure: VendorFailure) -> any Error {
        switch failure {
        case .credentials: Connection.Stop(reason: failure.phrase)
        case .forbiddenAddress, .quota(nil): Failure(reason: failure.phrase)
        case .quota(let seconds?), .unavailable(_, let seconds?):
            Failure(reason: failure.phrase, retryAfterSeconds: seconds)
        default: failure
        }
    }

    private mutating func keepLogin(of session: VendorSession) async throws {
        guard session.captured != secrets.captured else { return }
        secrets.captured = session.captured
        try connection.seal(secrets, routine.context.keys.portalKey)
        try await save()
    }

    private mutating func startRecheck() async throws {
        guard connection.recheckDue <= store.clock.seconds else { return }
        let first: Int = store.firstRecheckedDay
        let start: SQL = "max(firstDay, min(\(first), coalesce(gapDay, \(first))))"
        try await store.write(
            """
            UPDATE site SET recheckDay = \(start), gapDay = NULL WHERE connection = \(connection.id)
                AND stage = 'linked' AND recheckDay IS NULL AND \(start) < cursor
            """)
        connection.recheckDue = store.clock.seconds + Self.weekSeconds
        try await save()
    }

    private func nextDue() async throws -> UInt64 {
        let site: Int? = try await store.number(
            "SELECT min(due) FROM site WHERE connection = \(connection.id)")
        return min(site.map { UInt64($0) } ?? .max, connection.listingDue, connection.recheckDue)
    }

    private func siteNotices() async throws -> [Notice] {
        guard connection.failures == 0 else { return [] }
        return try await store.siteNotices(.sourceSilent, of: connection, where: "isSilent")
            + store.siteNotices(
                .sourceFailed, of: connection, where: "failures >= \(Connection.failuresToReport)")
    }
}

extension VendorFailure {
    var phrase: Phrase {
        switch self {
        case .credentials(let code):
            Phrase("The vendor refused the credentials ({code}).", ["code": code])
        case .permission(let code):
            Phrase(
                """
                The login lacks a permission ({code}). At the vendor, check that the account and \
                each plant’s owner allow API access.
                """, ["code": code])
        case .quota: Phrase("The vendor allows no more requests for now.")
        case .unavailable(let code, _):
            Phrase("The vendor could not be reached ({code}).", ["code": code])
        case .site(let code):
            Phrase("The vendor does not know this site, or withholds it ({code}).", ["code": code])
        case .invalidResponse(let code):
            Phrase("The vendor’s response could not be used ({code}).", ["code": code])
        case .forbiddenAddress: Phrase("The vendor’s address is not a public one.")
        }
    }
}
