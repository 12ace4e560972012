import Client
import Foundation
package import Intake
import Localization
import Subprocess
import SystemPackage

/// Runs ``ChildTask``s.
package struct ChildRunner: Sendable {
    /// The child ended without an answer, most likely at one of its limits.
    package struct Crash: Error {
        package let problem: ImportProblem
        /// False if it probably ran out of memory.
        package let isOutOfTime: Bool
    }

    private static let outputLimit: Int = 4 * 1_024 * 1_024

    private let context: PortalContext
    private let startsProcesses: Bool

    /// - Parameter startsProcesses: false for tests, whose program cannot act as the child.
    package init(_ context: PortalContext, startsProcesses: Bool = true) {
        self.context = context
        self.startsProcesses = startsProcesses
    }

    /// Reports a crash as a problem of the file.
    package func attempt<Work: ChildTask>(_ task: Work) async throws -> ChildOutcome<Work.Output> {
        do {
            return try await outcome(of: task)
        } catch let crash as Crash {
            return .problem(crash.problem)
        }
    }

    /// - Throws: ``Crash``, ``Intake/ImportProblem``, ``Client/ClientFailure``.
    package func run(_ task: some ChildTask) async throws { _ = try await outcome(of: task).get() }

    private func outcome<Work: ChildTask>(of task: Work) async throws -> ChildOutcome<Work.Output> {
        let result: (output: Data, status: TerminationStatus) = try await execute(task)
        if let reply = try? JSONDecoder().decode(ChildReply<Work.Output>.self, from: result.output)
        {
            RequestCounter.current?.add(reply.requests)
            return reply.outcome
        }
        try Task.checkCancellation()
        // A service manager or a terminal signals the whole group when it stops the node.
        guard result.status != .signaled(SIGTERM), result.status != .signaled(SIGINT) else {
            throw ClientFailure.failed("the portal's worker was stopped")
        }
        let isOutOfTime: Bool = result.status == .signaled(SIGXCPU)
        let cause: Phrase =
            isOutOfTime
            ? Phrase(
                "The file could not be read within {minutes} minutes.",
                ["minutes": task.processorSeconds / 60])
            : Phrase(
                "The file could not be read within {size} GB of memory.",
                ["size": ChildRequest.memoryBytes >> 30])
        throw Crash(
            problem: ImportProblem(cause, Phrase("Split it, or save it as CSV.")),
            isOutOfTime: isOutOfTime)
    }

    private func execute(_ task: some ChildTask) async throws -> (Data, TerminationStatus) {
        guard startsProcesses else {
            return (try await task.reply(in: context.folder, context.client), .exited(0))
        }
        let request: Data = try JSONEncoder().encode(ChildRequest(task, context))
        do {
            // This path runs the node's own version, even after an upgrade has replaced the file.
            let result = try await Subprocess.run(
                .path("/proc/self/exe"), arguments: [ChildRequest.argument],
                environment: .inherit.updating(["SWIFT_BACKTRACE": "enable=no"]),
                input: ChildInput(bytes: Array(request)), output: .bytes(limit: Self.outputLimit),
                error: .discarded)
            return (Data(result.standardOutput), result.terminationStatus)
        } catch let error as SubprocessError {
            try Task.checkCancellation()
            throw ClientFailure.failed("the portal's worker could not be run: \(error)")
        }
    }
}
