package import Client
package import Connectors
import Foundation
import GRDB
import Ledger
import Localization
import Logging
package import PortalCore
import Primitives

/// Owns the states of connections: it starts, changes and deletes them for their users.
package struct ConnectionService: Sendable {
    let context: PortalContext
    package let connectors: ConnectorCatalogue
    private let scheduler: Scheduler

    var store: PortalStore { context.store }

    package init(_ context: PortalContext, _ scheduler: Scheduler) {
        self.context = context
        self.scheduler = scheduler
        connectors = ConnectorCatalogue(folder: context.folder + "/connectors")
        for problem in connectors.problems {
            context.logger.error("connector", metadata: ["error": "\(problem)"])
        }
    }

    /// Interrupts a connection's run, which is as harmless as a kill, and lets a user change it. It
    /// runs right afterwards.
    package func change<Value>(_ id: Int64, _ work: () async throws -> Value) async throws -> Value
    {
        try await scheduler.interrupt(id, of: RunConnections.self) {
            try await store.write("UPDATE connection SET nextRun = 0 WHERE id = \(id)")
            return try await work()
        }
    }

    /// Stores a connection and starts it with a new metering key, which replaces its earlier one.
    ///
    /// The user who enters credentials or creates an inbox's secret can feed the connection from
    /// outside. The new key puts that on the ledger under the user's name, so administrators are
    /// notified, and the connection ends with the user's access.
    package func start(_ connection: Connection, by signer: Signer) async throws {
        let stored: Connection? = try await store.connection(connection.id)
        let earlier: [PublicKey] = try await context.client.get(.account(connection.account)).keys
            .filter { connection.keys.contains($0.hex) }
        try await store.rememberNames(of: earlier, in: connection.account)
        var started: Connection = connection
        started.state = .active
        started.problem = nil
        started.failures = 0
        started.nextRun = 0
        let place: (PublicKey) -> Seal.Place = { _ in connection.keyPlace }
        do {
            _ = try await context.keys.issue(
                .metering, at: place, replacing: earlier, by: signer
            ) { key in
                started.publicKey = Data(key.publicKey.bytes)
                started.sealedSeed = Data(key.seed)
                started.keys.append(key.publicKey.hex)
                started.keyCreated = context.clock.seconds
                try await save(started)
            }
        } catch let failure as ClientFailure {
            // The key was refused or never sent, so the earlier one still holds.
            if let stored {
                try await save(stored)
            } else if failure.isRefusal {
                try await store.write("DELETE FROM connection WHERE id = \(connection.id)")
            }
            throw failure
        }
        if let key = try await context.keys.open(Array(started.sealedSeed), at: started.keyPlace) {
            // Also from keys that were removed before, such as by End access.
            let all: [PublicKey] = connection.keys.compactMap { PublicKey(hex: $0) }
            try await context.handOverHeldReads(from: Set(all), to: key)
        }
    }

    /// Revokes a connection's key, and erases its secrets and sites.
    package func delete(_ connection: Connection, by signer: Signer) async throws {
        if let key = connection.key {
            try await context.keys.revoke(key, by: signer)
            try await store.retire([key], of: connection.account)
        }
        try await store.keepHistory(of: connection, context.keys.portalKey)
        try await store.deleteFindings(of: connection.id, through: .max)
        try await store.deleteSites(of: connection.id)
        try await store.write("DELETE FROM connection WHERE id = \(connection.id)")
    }

    private func save(_ connection: Connection) async throws {
        try await store.queue.write { try connection.save($0) }
    }
}
