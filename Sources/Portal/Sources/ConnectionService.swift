import Client
import Connectors
import Foundation
import GRDB
import Ledger
import Logging
import Primitives

/// Owns the states of connections: it starts, changes and deletes them for their users.
struct ConnectionService: Sendable {
    let context: PortalContext
    let connectors: ConnectorCatalogue
    private let scheduler: Scheduler

    var store: PortalStore { context.store }

    init(_ context: PortalContext, _ scheduler: Scheduler) {
        self.context = context
        self.scheduler = scheduler
        connectors = ConnectorCatalogue(folder: context.folder + "/connectors")
        for problem in connectors.problems {
            context.logger.error("connector", metadata: ["error": "\(problem)"])
        }
    }

    /// Interrupts a connection's run, which is as harmless as a kill, and lets a user change it. It
    /// runs right afterwards.
    func change<Value>(_ id: Int64, _ work: () async throws -> Value) async throws -> Value {
        try await scheduler.interrupt(id, of: RunConnections.self) {
            try await store.write("UPDATE connection SET nextRun = 0 WHERE id = \(id)")
            return try await work()
        }
    }

    /// Stores a connection and starts it. It gets a metering key unless it has a valid one.
    func start(_ connection: Connection, by signer: Signer) async throws {
        var started: Connection = connection
        started.state = .active
        started.problem = nil
        started.failures = 0
        started.nextRun = 0
        if let key = connection.key, !connection.sealedSeed.isEmpty,
            try await context.client.validKey(key) != nil
        {
            return try await save(started)
        }
        do {
            _ = try await context.keys.issue(
                .metering, at: { _ in connection.keyPlace }, by: signer
            ) { key in
                started.publicKey = Data(key.publicKey.bytes)
                started.sealedSeed = Data(key.seed)
                started.keys.append(key.publicKey.hex)
                started.keyCreated = context.clock.seconds
                try await save(started)
            }
        } catch let failure as ClientFailure where failure.isRefusal && connection.keys.isEmpty {
            try await store.write("DELETE FROM connection WHERE id = \(connection.id)")
            throw failure
        }
    }

    /// Revokes a connection's key, and erases its secrets and sites.
    func delete(_ connection: Connection, by signer: Signer) async throws {
        if let key = connection.key {
            try await context.keys.revoke(key, by: signer)
            try await store.retire([key], of: connection.account)
        }
        try await store.write("DELETE FROM connection WHERE id = \(connection.id)")
    }

    private func save(_ connection: Connection) async throws {
        try await store.queue.write { try connection.save($0) }
    }
}
