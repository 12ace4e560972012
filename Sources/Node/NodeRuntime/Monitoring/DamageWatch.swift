package import Logging
import ServiceLifecycle
import Store

/// Looks through the chain's file beside all else, over and over, and says that the node is not
/// ready when something in it is not what it was.
///
/// A look takes about a millisecond, and a long rest follows: what is served and what becomes final
/// are not slower for it. A small chain is looked through within seconds of the start, one of
/// millions of entries within a day.
package struct DamageWatch: Service {
    /// The rest after a look, as a multiple of its time. After the first looks it is longer, so
    /// that an idle node with a large chain stays below 1 % of a core.
    private static let (firstRestFactor, restFactor) = (100, 300)
    private static let firstLooks = 200
    private static let shortestRest = Duration.milliseconds(10)
    /// Between two times that all is looked through.
    private static let pause = Duration.seconds(600)
    /// A check that takes longer goes on after a restart.
    private static let saveInterval: Duration = .seconds(60)
    private static let nameInterval = Duration.seconds(10)

    private let store: ChainStore
    private let health: NodeHealth
    private let logger: Logger

    package init(_ node: DRECNode, logger: Logger) {
        store = node.gateway.store
        health = node.health
        self.logger = logger
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await lookThrough() }
                group.addTask { await watchName() }
            }
        }
        try? await gracefulShutdown()
    }

    /// A file that was renamed or deleted takes all in, and is gone with the process.
    private func watchName() async {
        while !Task.isCancelled {
            if (try? store.hasMoved()) == true {
                health.foundMoved()
                return logger.critical("chain.sqlite was moved or deleted")
            }
            try? await Task.sleep(for: DamageWatch.nameInterval)
        }
    }

    private func lookThrough() async {
        var check: ChainCheck = (try? await store.savedCheck()) ?? ChainCheck()
        var isSaved: Bool = check != ChainCheck()
        var nextSave: ContinuousClock.Instant = .now + Self.saveInterval
        var looks = 0
        while !Task.isCancelled {
            let started = ContinuousClock.now
            do {
                check = try await next(check)
            } catch let error as StoreError where error.disposition == .stop {
                health.found(damage: error.description)
                // Only a start can mend it.
                return logger.critical("the chain is damaged", metadata: ["reason": "\(error)"])
            } catch {
                // The store cannot answer now: the same piece is looked at again.
            }
            looks += 1
            let factor =
                looks < DamageWatch.firstLooks
                ? DamageWatch.firstRestFactor : DamageWatch.restFactor
            let rest = (ContinuousClock.now - started) * factor
            if check.isOver ? isSaved : started >= nextSave {
                // A failure only repeats some work after a restart.
                try? await store.save(check)
                isSaved = !check.isOver
                nextSave = .now + Self.saveInterval
            }
            try? await Task.sleep(
                for: check.isOver ? DamageWatch.pause : max(rest, DamageWatch.shortestRest))
            if check.isOver {
                check = ChainCheck()
                nextSave = .now + Self.saveInterval
            }
        }
    }

    private func next(_ check: ChainCheck) async throws -> ChainCheck {
        try await store.read { access in
            var next = check
            try next.step(access)
            return next
        }
    }
}

extension DamageWatch: CustomStringConvertible {
    package var description: String { "damage watch" }
}
