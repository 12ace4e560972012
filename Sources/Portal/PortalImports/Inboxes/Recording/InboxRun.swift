import Client
import GRDB
import Intake
import PortalCore
import Primitives

/// One run of an inbox: it records the data that has settled, and deletes expired data.
struct InboxRun: Sendable {
    static let devicesAtOnce: Int = 200
    private static let pauseSeconds: UInt64 = 3_600

    let recorder: WindowRecorder
    let now: Timestamp

    var connection: Connection { recorder.connection }
    var store: PortalStore { recorder.context.store }
    var client: NodeClient { recorder.context.client }
    var own: SQL { "connection = \(connection.id)" }
    /// As the cause of a notice, it allows one a day.
    var today: String { "\(now.rawValue / Timestamp.secondsPerDay)" }

    func perform() async throws {
        if connection.inboxKind == .payments {
            try await findPayersDevices()
            try await recordPayments()
        } else {
            try await previewCounters()
            try await recordCounters()
        }
        // Comes last, because a refused payment may have been reverted since.
        try await recorder.retryFindings()
        try await expire()
        try await announceNewSites()
        try await store.write(
            """
            UPDATE connection SET nextRun = iif(
                EXISTS (SELECT 1 FROM site WHERE \(own) AND due = 0),
                \(store.clock.seconds + 1), \(now.rawValue + Self.pauseSeconds))
            WHERE id = \(connection.id)
            """)
    }

    /// The linked sites of devices that are due, in batches.
    func forDueSites(_ work: ([Site]) async throws -> Void) async throws {
        let devices: [UInt64] = try await store.devices(
            of: connection.id, having: "min(due) <= \(now.rawValue)")
        for batch in devices.batched(upTo: Self.devicesAtOnce) {
            try await work(
                try await store.read(
                    "SELECT * FROM \(PortalStore.linkedSites(of: batch, in: connection.id))"
                ) { try Site(row: $0) })
        }
    }

    func expiringSamples(of sites: SQL) -> SQL {
        """
        DELETE FROM sample
        WHERE site IN \(sites) AND hour < \(CounterSample.oldestKept(at: now).rawValue / 3_600)
        """
    }

    private func expire() async throws {
        let oldest: UInt64 = now.rawValue - Inbox.unlinkedDays * Timestamp.secondsPerDay
        let unlinked: SQL =
            "(SELECT id FROM site WHERE \(own) AND stage IN ('unlinked', 'proposed'))"
        guard connection.inboxKind == .payments else {
            return try await store.write(
                expiringSamples(of: unlinked),
                PortalStore.forgettingSeries(
                    where: "\(own) AND latestTime < \(CounterSample.oldestKept(at: now).rawValue)"))
        }
        try await store.write(
            "DELETE FROM payment WHERE site IN \(unlinked) AND received < \(oldest)",
            "UPDATE connection SET payments = payments - changes() WHERE id = \(connection.id)",
            """
            DELETE FROM site
            WHERE id IN \(unlinked) AND NOT EXISTS (SELECT 1 FROM payment WHERE site = site.id)
            """)
    }

    /// The owner needs no notice of the series that arrive while the inbox is being set up.
    private func announceNewSites() async throws {
        let kind: NoticeKind =
            connection.inboxKind == .payments ? .sourceUnknownDevices : .sourceNewSites
        let isSetUp: Bool = try await store.siteCounts(of: connection.id).linked > 0
        try await store.queue.write { db in
            try db.execute(
                literal: """
                    UPDATE site SET firstListing = 1
                    WHERE \(own) AND stage = 'unlinked' AND firstListing = 0 AND due IS NULL
                    """)
            guard db.changesCount > 0, isSetUp || kind == .sourceUnknownDevices else { return }
            try PortalStore.add(
                connection.notice(kind, amount: db.changesCount, cause: today, at: now), db)
        }
    }
}
