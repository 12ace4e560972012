import Client
import Ledger
import Localization
package import PortalCore
package import Primitives
import Wire

/// Screens the network's devices for the reviewers who use this portal.
package struct ScreenFleet: Chore {
    private static let shortestPause: UInt64 = 600
    /// So a large fleet takes at most 2 % of one processor.
    private static let pauseFactor: UInt64 = 50

    package let schedule: Schedule = Schedule(
        "screen", every: .seconds(shortestPause), timeLimit: .seconds(4 * 3_600),
        pauses: Duration.seconds(60)...Duration.seconds(6 * 3_600))
    let context: PortalContext
    let children: ChildRunner

    package func run(at now: Timestamp) async throws {
        let store: PortalStore = context.store
        var last: ScreenRun = try await store.screenRun()
        guard try await isDue(after: last, at: now) else { return }
        // A request during a run may be about later readings.
        repeat {
            let begun: Timestamp = context.clock.now
            let logSize: UInt64 = try await context.client.get(.status).logSize
            try await runTask()
            try await store.finishScreen(
                begun: begun, seconds: max(context.clock.seconds, begun.rawValue) - begun.rawValue,
                logSize: logSize, requests: last.requests)
            last = try await store.screenRun()
        } while last.isRequested
    }

    /// Replaces the runner's description of a crash, which is about an uploaded file.
    private func runTask() async throws {
        let task: ScreenTask = .init()
        do {
            try await children.run(task)
        } catch let crash as ChildRunner.Crash {
            let cause: Phrase =
                crash.isOutOfTime
                ? Phrase(
                    "The screen did not finish within {minutes} minutes.",
                    ["minutes": task.processorSeconds / 60])
                : Phrase(
                    "The screen did not finish within {size} GB of memory.",
                    ["size": ChildRequest.memoryBytes >> 30])
            throw ClientFailure.failed(cause)
        }
    }

    private func isDue(after last: ScreenRun, at now: Timestamp) async throws -> Bool {
        guard !last.isRequested else { return true }
        let pause: UInt64 = max(Self.shortestPause, Self.pauseFactor * last.seconds)
        guard now.rawValue >= (last.time?.rawValue ?? 0) + pause else { return false }
        let users: Set<AccountID> = try await context.store.accountsInUse()
        guard try await context.client.accounts(users).values.contains(where: \.kind.mayReview)
        else { return false }
        return try await context.client.get(.status).logSize > last.logSize
    }
}
