import Client
import FairShares
import Foundation
import Intake
import LedgerSchema
import Localization
package import PortalCore
package import Primitives
import Synchronization
import Workflows

/// Runs the steps of claims in the background: one for each account, and two at a time.
///
/// It stores no key, so after a kill the user continues an interrupted step.
package final class ClaimService: Routine {
    /// The raw values are published.
    package enum Stage: String, CaseIterable, Sendable {
        case working, planned, reported, interrupted, failed
    }

    private static let answerTime: Duration = .seconds(10)

    package let schedule: Schedule = Schedule(
        "report", every: .seconds(10), atOnce: 2, timeLimit: .seconds(6 * 3_600))
    package let context: PortalContext
    private let scheduler: Scheduler
    private let children: ChildRunner
    private let factors: String?
    /// The steps that wait for their turn, the oldest first.
    private let queue: Mutex<[ClaimTask]> = Mutex([])
    /// The id of the claim that each account works on.
    private let busy: Mutex<[AccountID: String]> = Mutex([:])

    /// - Parameter factors: the path of the operator's emission factors.
    init(
        _ context: PortalContext, _ scheduler: Scheduler, _ children: ChildRunner, factors: String?
    ) {
        self.context = context
        self.scheduler = scheduler
        self.children = children
        self.factors = factors
    }

    package var folder: String { context.folder }
    package var hasFactors: Bool { factors != nil }

    /// The account's claims with their stages.
    package func all(of account: AccountID) throws -> [(claim: StoredClaim, stage: Stage)] {
        // Read before and after the files, or a step that just ends or starts looks interrupted.
        let working: String? = busy.withLock { $0[account] }
        return try StoredClaim.all(of: account, in: folder).map { claim in
            let record: StoredClaim.Record = claim.record
            let ended: Stage =
                record.isDone
                ? (record.step == .plan ? .planned : .reported)
                : record.problem == nil ? .interrupted : .failed
            return (
                claim,
                [working, busy.withLock { $0[account] }].contains(claim.id) ? .working : ended
            )
        }
    }

    package func find(_ id: String, of account: AccountID) throws -> (
        claim: StoredClaim, stage: Stage
    ) {
        guard let found = try all(of: account).first(where: { $0.claim.id == id }) else {
            throw UnreadableDocument(.unknown)
        }
        return found
    }

    /// Starts a claim's step, and waits a while for its end.
    ///
    /// - Parameter store: writes the step's files, once no other step can be running.
    package func start(
        _ claim: StoredClaim, key: SigningKey, isFromToken: Bool, store: () throws -> Void
    )
        async throws
    {
        try reserve(claim)
        do { try store() } catch {
            release(claim)
            throw error
        }
        let secret: Digest = Digest.sha256(
            Array("claim salt \(claim.account) ".utf8) + context.keys.portalKey)
        let task: ClaimTask = ClaimTask(
            claim: claim, factors: factors, secret: secret.bytes,
            seed: claim.record.step == .redeem ? key.seed : nil, isFromToken: isFromToken)
        queue.withLock { $0.append(task) }
        scheduler.wake(ClaimService.self)
        let deadline: ContinuousClock.Instant = .now + Self.answerTime
        try await Turn.waiting {
            while .now < deadline, busy.withLock({ $0[claim.account] == claim.id }) {
                try await Task.sleep(for: .milliseconds(20))
            }
        }
    }

    package func due(at now: Timestamp) -> [AccountID] {
        queue.withLock { $0.map(\.claim.account) }
    }

    package func run(_ account: AccountID, at now: Timestamp) async {
        let next: ClaimTask? = queue.withLock { queue in
            guard let index = queue.firstIndex(where: { $0.claim.account == account }) else {
                return nil
            }
            return queue.remove(at: index)
        }
        guard let task = next else { return }
        var claim: StoredClaim = task.claim
        defer { release(claim) }
        do {
            _ = try await children.attempt(task).get()
            claim.record.isDone = true
        } catch {
            claim.record.problem =
                error as? ImportProblem
                ?? (error as? ClientFailure).map { ImportProblem($0.reason) }
        }
        // If this fails, the step shows as interrupted and can be repeated.
        try? claim.save()
    }

    func reserve(_ claim: StoredClaim) throws {
        try busy.withLock { busy in
            guard busy[claim.account] == nil else {
                throw ClientFailure.refused(
                    Phrase("A step of one of your reports is still running. Wait for its end."))
            }
            busy[claim.account] = claim.id
        }
    }

    func release(_ claim: StoredClaim) { busy.withLock { $0[claim.account] = nil } }
}
