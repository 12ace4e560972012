import Client
import Foundation
import Localization
import PortalCore
import Primitives

/// Fetches from each vendor, and records each inbox's data, when its connection is due.
package struct RunConnections: Routine {
    /// A key that the ledger still lacks after this time was never sent.
    private static let keyTimeoutSeconds: UInt64 = 600

    /// Most runs wait for a vendor, so many may be in progress.
    let schedule: Schedule = Schedule(
        "connection", every: .milliseconds(250), atOnce: 1_024, timeLimit: .seconds(3_600),
        pauses: Duration.seconds(1)...Duration.seconds(120))
    let service: ConnectionService
    /// By the connector's name.
    let vendorTurns: TurnQueue<String> = TurnQueue(width: 4)

    var context: PortalContext { service.context }

    package init(_ service: ConnectionService) { self.service = service }

    func due(at now: Timestamp) async throws -> [Int64] {
        try await context.store.dueConnections(at: now.rawValue)
    }

    func run(_ id: Int64, at now: Timestamp) async throws {
        guard let connection = try await context.store.connection(id), connection.state == .active,
            connection.nextRun <= now.rawValue
        else { return }
        do {
            guard let key = try await signingKey(of: connection, at: now) else { return }
            try await record(WindowRecorder(connection, key: key, context), at: now)
        } catch let stop as Connection.Stop {
            var stopped: Connection = connection
            stopped.state = stop.state
            stopped.problem = stop.reason
            let notice: Notice = connection.notice(
                .sourceStopped, cause: "\(context.clock.milliseconds)", at: context.clock.now)
            try await context.store.save(stopped, from: connection, notifying: [notice])
        }
    }

    private func record(_ recorder: WindowRecorder, at now: Timestamp) async throws {
        let connection: Connection = recorder.connection
        guard connection.inbox == nil else {
            return try await InboxRun(recorder: recorder, now: now).perform()
        }
        try await recorder.retryFindings()
        guard var run = VendorRun(connection, recorder, self) else {
            // The operator may mend a description, so the credentials stay in force.
            var waiting: Connection = connection
            waiting.listingDue = 0
            let notices: [Notice] = waiting.fail(
                Phrase("This portal no longer offers the vendor at the same address."), at: now)
            return try await context.store.save(waiting, from: connection, notifying: notices)
        }
        try await run.perform()
    }

    /// Nil while the ledger has yet to confirm it.
    ///
    /// - Throws: ``Connection/Stop`` if it was revoked.
    private func signingKey(of connection: Connection, at now: Timestamp) async throws
        -> SigningKey?
    {
        if let key = try await context.keys.open(
            Array(connection.sealedSeed), at: connection.keyPlace)
        {
            if let record = try await context.client.find(.key(key.publicKey)) {
                if record.validUntilEntry == nil { return key }
            } else if now.rawValue < connection.keyCreated + Self.keyTimeoutSeconds {
                return nil
            }
        }
        throw Connection.Stop(reason: Phrase("This source’s key was removed from your account."))
    }
}
