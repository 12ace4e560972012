import API
import ArgumentParser
import Client
import Foundation
import Hummingbird
import Ledger
import Logging
import NIOCore
import Node
import Pages
import Primitives
import Registry
import ServiceLifecycle
import Store
import Synchronization

@testable import Commands

/// Runs the commands' own code and a node inside the test process, without syncing to disk.
struct InProcessDriver: Driver {
    private typealias Job = @Sendable () async -> Void

    private let jobs: AsyncStream<Job>.Continuation

    /// Runs `body` on its own thread, and its commands and nodes as tasks.
    static func drive<Value: Sendable>(
        _ body: @escaping @Sendable (InProcessDriver) throws -> Value
    ) async throws -> Value {
        let (stream, jobs) = AsyncStream.makeStream(of: Job.self)
        async let value = onOwnThread {
            defer { jobs.finish() }
            return try body(InProcessDriver(jobs: jobs))
        }
        await withDiscardingTaskGroup { group in
            for await job in stream { group.addTask(operation: job) }
        }
        return try await value
    }

    func run(_ words: [String]) throws -> Outcome {
        try start { await Self.execute(words) }.wait()
    }

    func withNode<Value>(in folder: String, _ body: (Int) throws -> Value) throws -> Value {
        let listening = Promise<(port: Int, services: ServiceGroup)>()
        let ended = start {
            do {
                try await Self.serve(folder, listening)
            } catch {
                listening.resolve(.failure(error))
                throw error
            }
        }
        let (port, services) = try listening.wait()
        let result = Result { try body(port) }
        try start { await services.triggerGracefulShutdown() }.wait()
        try ended.wait()
        return try result.get()
    }

    private func start<Value: Sendable>(
        _ work: @escaping @Sendable () async throws -> Value
    ) -> Promise<Value> {
        let promise = Promise<Value>()
        jobs.yield {
            do {
                promise.resolve(.success(try await work()))
            } catch {
                promise.resolve(.failure(error))
            }
        }
        return promise
    }

    private static func execute(_ words: [String]) async -> Outcome {
        // Parsing from the root would validate every command of the program each time.
        var type: any ParsableCommand.Type = DRECCommand.self
        var rest = words[...]
        while let next = type.configuration.subcommands.first(where: {
            $0.configuration.commandName == rest.first
        }) {
            (type, rest) = (next, rest.dropFirst())
        }
        let outcome = Mutex(Outcome())
        let record: @Sendable ([UInt8], Bool) -> Void = { bytes, isError in
            outcome.withLock { if isError { $0.errors += bytes } else { $0.output += bytes } }
        }
        do {
            try await Output.$redirection.withValue(Output.Redirection(write: record)) {
                var command = try type.parseAsRoot(Array(rest))
                guard var verb = command as? any AsyncParsableCommand else {
                    return try command.run()
                }
                try await Output.run { try await verb.run() }
            }
        } catch let exit as ExitCode {
            outcome.withLock { $0.code = exit.rawValue }
        } catch {
            record(Array(type.message(for: error).utf8), true)
            outcome.withLock { $0.code = type.exitCode(for: error).rawValue }
        }
        return outcome.withLock { $0 }
    }

    private static func serve(
        _ folder: String, _ listening: Promise<(port: Int, services: ServiceGroup)>
    ) async throws {
        var logger = Logger(label: "world")
        logger.logLevel = .error
        let data = folder + "/node"
        let genesis = try GenesisFile.load(folder + "/genesis.json")
        let key = try KeyFile.load(folder + "/net/keys/node-0/vote.key")
        let store = try ChainStore(
            path: NodeFiles.chain(data), genesis: genesis, creating: false, durable: false)
        let profiles = try ProfileStore(path: NodeFiles.registry(data))
        let safety = try SafetyStore(
            path: NodeFiles.safety(data), network: genesis.hash, key: key.publicKey, creating: nil,
            durable: false)
        var node = try DRECNode(
            genesis: genesis, store: store, profiles: profiles,
            authority: DRECNode.Authority(voteKey: key, safety: safety),
            version: ProgramVersion.number, environment: SystemClock.environment, logger: logger)
        let documents = try DocumentStore(path: data + "/documents.sqlite")
        _ = node.addDocuments(DocumentSettings(store: documents) { _, _ in nil }, logger: logger)
        let router = NodeRunner.router(
            node, audience: .members, site: PublicSite(), events: EventFeed(gateway: node.gateway),
            metrics: PrometheusRegistry(), logger: logger)
        let (ports, found) = AsyncStream.makeStream(of: Int.self)
        let server = makePort(
            router, limits: ServerLimits(), address: .hostname("127.0.0.1", port: 0), logger: logger
        ) { found.yield($0.localAddress?.port ?? 0) }
        let services = ServiceGroup(services: [node.driver, server], logger: logger)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                defer { found.finish() }
                try await services.run()
            }
            for await port in ports { listening.resolve(.success((port, services))) }
            try await group.waitForAll()
        }
        try store.close()
        try profiles.close()
        try safety.close()
    }
}

/// A result that a task delivers to a waiting thread.
private final class Promise<Value: Sendable>: Sendable {
    private let result = Mutex<Result<Value, any Error>>(.failure(WorldError("no result")))
    private let resolved = DispatchSemaphore(value: 0)

    func resolve(_ value: Result<Value, any Error>) {
        result.withLock { $0 = value }
        resolved.signal()
    }

    func wait() throws -> Value {
        resolved.wait()
        return try result.withLock { $0 }.get()
    }
}
