package import Client
import GRDB
import Intake
import PortalCore
import Primitives

/// The owner's decisions about a connection. Call them inside ``change(_:_:)``.
extension ConnectionService {
    /// Makes the listing, the linked sites and the findings due.
    package func fetchNow(_ id: Int64) async throws {
        try await store.change(
            eachOf: """
                SELECT id FROM site
                WHERE connection = \(id) AND stage = 'linked' AND due > \(context.clock.seconds)
                """
        ) { "UPDATE site SET due = 0 WHERE id IN \(list: $0)" }
        try await store.change(
            eachOf: "SELECT id FROM finding WHERE connection = \(id) AND NOT isFinal"
        ) { "UPDATE finding SET due = 0 WHERE id IN \(list: $0)" }
        try await store.write(
            "UPDATE connection SET listingDue = 0, recheckDue = 0 WHERE id = \(id)")
    }

    /// Starts a connection whose credentials have changed, with a new listing of its sites.
    package func restart(_ changed: Connection, by signer: Signer) async throws {
        var connection: Connection = changed
        connection.listing += 1
        connection.listingPage = 1
        connection.listingDue = 0
        try await start(connection, by: signer)
    }

    package func unlink(site: Int64?, of id: Int64) async throws {
        try await store.unlink(try await store.sites(of: id, where: "id = \(site)"))
    }

    /// - Parameter site: nil for all proposed links.
    package func discardProposals(site: Int64?, of id: Int64) async throws {
        if let site {
            return try await store.unlink(
                try await store.sites(of: id, where: "stage = 'proposed' AND id = \(site)"))
        }
        let proposed: [Site] = try await store.sites(of: id, in: .proposed)
        try await WorkProgress.forEach(proposed.batched(upTo: Site.batchSize), store.unlink)
    }

    package func acknowledgeFindings(through latest: Int64?, of id: Int64) async throws {
        try await store.deleteFindings(of: id, through: latest)
    }

    /// - Parameter replacing: whether the changed days replace the recorded ones.
    package func resume(_ paused: Connection, replacing: Bool) async throws {
        guard paused.state == .paused else { return }
        for devices in try await store.recheckedDevices(of: paused.id).batched(upTo: 1_000)
        where !replacing {
            let days: [SettledDay] = try await store.unhandledDays(of: devices, in: paused.id)
            try await store.markHandled(
                days.filter { $0.handled > 0 }, of: devices, in: paused.id,
                setting: "hasNewDays = 1")
        }
        var resumed: Connection = paused
        resumed.state = .active
        resumed.problem = nil
        resumed.acceptsChanges = replacing
        try await store.save(resumed, from: paused)
    }

    /// Deletes an inbox's series that have no device.
    package func forgetUnlinkedSeries(of id: Int64) async throws {
        try await store.change(
            eachOf: "SELECT id FROM site WHERE connection = \(id) AND stage = 'unlinked'"
        ) { PortalStore.forgettingSeries(where: "id IN \(list: $0)") }
    }

    package func setReportsDroppedSamples(_ isOn: Bool, of id: Int64) async throws {
        try await store.write(
            """
            UPDATE connection
            SET inbox = json_set(inbox, '$.reportsDroppedSamples', json(\(isOn.description)))
            WHERE id = \(id)
            """)
    }

    package func setIgnoredPurposes(_ purposes: String, of id: Int64) async throws {
        try await store.write(
            """
            UPDATE connection SET inbox = json_set(inbox, '$.ignoredPurposes', \(purposes))
            WHERE id = \(id)
            """)
    }

    /// Sets the days for the payments that state none and are not recorded yet.
    package func setUsualDays(_ days: Int, of id: Int64) async throws {
        try await store.write(
            "UPDATE connection SET inbox = json_set(inbox, '$.days', \(days)) WHERE id = \(id)",
            """
            UPDATE payment SET usualDays = \(days)
            WHERE site IN (SELECT id FROM site WHERE connection = \(id))
                AND NOT EXISTS (SELECT 1 FROM paid_time WHERE site = payment.site AND finish > paid)
            """,
            "UPDATE site SET due = 0 WHERE connection = \(id) AND due > 0")
    }
}
