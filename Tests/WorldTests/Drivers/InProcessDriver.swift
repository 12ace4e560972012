import ArgumentParser
import Client
import Foundation
import PortalAutomation
import PortalCore
import Primitives
import Synchronization

@testable import Commands

/// Runs the commands' own code and a member inside the test process, without syncing to disk.
struct InProcessDriver: Driver {
    private typealias Job = @Sendable () async -> Void

    private let jobs: AsyncStream<Job>.Continuation
    private let clock = MovableClock()

    var now: Date { Date(timeIntervalSince1970: Double(clock.wall.milliseconds) / 1_000) }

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

    func setClock(to time: Date) { clock.set(to: Timestamp(UInt64(time.timeIntervalSince1970))) }

    func run(_ words: [String]) throws -> Outcome {
        try start {
            await WallClock.$command.withValue(clock.wall) { await Self.execute(words) }
        }.wait()
    }

    func withMember<Value>(in folder: String, _ body: (RunningMember) throws -> Value) throws
        -> Value
    {
        let session = Session(folder: folder, driver: self)
        let member = try session.start()
        let result = Result { try body(member) }
        try session.stop()
        return try result.get()
    }

    /// Runs all authorities of the network in `folder` while `body` runs.
    func withConsortium<Value>(in folder: String, _ body: (_ port: Int) throws -> Value) throws
        -> Value
    {
        let listening = Promise<Int>()
        let (untilStopped, stop) = AsyncStream.makeStream(of: Never.self)
        let ended = start {
            do {
                try await InProcessConsortium.run(in: folder, clock: clock.wall) { port in
                    listening.resolve(.success(port))
                    for await _ in untilStopped {}
                }
            } catch {
                listening.resolve(.failure(error))
                throw error
            }
        }
        let result = Result { try body(listening.wait()) }
        stop.finish()
        try ended.wait()
        return try result.get()
    }

    /// A member that can be stopped and started again.
    private final class Session {
        private let folder: String
        private let driver: InProcessDriver
        private var running: (stop: AsyncStream<Never>.Continuation, ended: Promise<Void>)?

        init(folder: String, driver: InProcessDriver) {
            self.folder = folder
            self.driver = driver
        }

        func start() throws -> RunningMember {
            let listening = Promise<InProcessMember>()
            let (untilStopped, stop) = AsyncStream.makeStream(of: Never.self)
            let ended = driver.start { [folder, clock = driver.clock] in
                do {
                    try await InProcessMember.run(in: folder, clock: clock.wall) { member in
                        listening.resolve(.success(member))
                        for await _ in untilStopped {}
                    }
                } catch {
                    listening.resolve(.failure(error))
                    throw error
                }
            }
            let member = try listening.wait()
            running = (stop, ended)
            let portal = RunningMember.Portal(port: member.portalPort) { [driver] in
                try driver.start { try await member.services.scheduler.runUntilIdle() }.wait()
            } restart: { whileStopped in
                try self.stop()
                try whileStopped()
                return try self.start()
            }
            return RunningMember(port: member.port, portal: portal)
        }

        func stop() throws {
            guard let (stop, ended) = running else { return }
            running = nil
            stop.finish()
            try ended.wait()
        }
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
        let (type, rest) = DRECCommand.command(for: words)
        let outcome = Mutex(Outcome())
        let record: @Sendable ([UInt8], Bool) -> Void = { bytes, isError in
            outcome.withLock { if isError { $0.errors += bytes } else { $0.output += bytes } }
        }
        do {
            try await Output.$redirection.withValue(Output.Redirection(write: record)) {
                var command = try type.parseAsRoot(rest)
                guard var verb = command as? any AsyncParsableCommand else {
                    return try command.run()
                }
                try await Output.run(words) { try await verb.run() }
            }
        } catch let exit as ExitCode {
            outcome.withLock { $0.code = exit.rawValue }
        } catch {
            record(Array(type.message(for: error).utf8), true)
            outcome.withLock { $0.code = type.exitCode(for: error).rawValue }
        }
        return outcome.withLock { $0 }
    }
}

/// A result that a task delivers to a waiting thread.
final class Promise<Value: Sendable>: Sendable {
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
