import Client
package import PortalCore
package import PortalImports
import Primitives
import ServiceLifecycle

/// A member's portal without its pages and endpoints: the services, and all their routines.
package struct PortalServices: Service {
    /// How routines and child tasks are started.
    package enum Mode: Sendable {
        case node
        /// Routines run only when they are woken, and files are read without a child process.
        case test
    }

    package let context: PortalContext
    package let scheduler: Scheduler
    package let node: HostNode
    package let channels: NotificationChannels
    package let authenticator: Authenticator
    package let jobs: JobService
    package let connections: ConnectionService
    package let claims: ClaimService
    package let restoration: Restoration
    private let erasures: FollowErasures

    /// - Parameters:
    ///   - factors: the path of the operator's emission factors.
    ///   - otherTask: returns the task for a job that an endpoint records by its own rules.
    package init(
        _ context: PortalContext, node: HostNode, channels: NotificationChannels, factors: String?,
        mode: Mode = .node,
        otherTask: @escaping @Sendable (_ job: Int64) async throws -> (any ChildTask)?
    ) {
        let children: ChildRunner = ChildRunner(context, startsProcesses: mode == .node)
        self.context = context
        self.node = node
        self.channels = channels
        scheduler = Scheduler(
            clock: context.clock, logger: context.logger, hasTimers: mode == .node,
            waitForNode: node.waitUntilCaughtUp)
        authenticator = Authenticator(context)
        jobs = JobService(context, scheduler, children)
        connections = ConnectionService(context, scheduler)
        claims = ClaimService(context, scheduler, children, factors: factors)
        erasures = FollowErasures(jobs, node)
        restoration = Restoration(authenticator, erasures, node)
        scheduler.add(restoration)
        addRoutines(children, otherTask: otherTask)
    }

    private func addRoutines(
        _ children: ChildRunner,
        otherTask: @escaping @Sendable (_ job: Int64) async throws -> (any ChildTask)?
    ) {
        // A backup may hold orders and sources that were ended since.
        func add(_ routine: some Routine) {
            scheduler.add(routine) { [restoration] in try await restoration.finish() }
        }
        for size in RecordUploads.Size.allCases {
            add(RecordUploads(size, jobs, children, otherTask: otherTask))
        }
        add(PullDatabases(jobs))
        add(RunConnections(connections))
        add(IssueReleased(context))
        add(FinishRequests(context: context))
        add(RunOrders(context))
        add(ApproveProductLines(context))
        add(RecordPayments(jobs))
        add(claims)
        add(ScreenFleet(context: context, children: children))
        add(erasures)
        add(DeleteExpired(jobs: jobs))
        add(DeliverProfiles(jobs: jobs))
        add(LedgerFollower(context, node))
        add(
            Reminders(store: context.store, client: context.client, heldDocument: node.heldDocument)
        )
        add(OutageWatch(context.store, node.ledger))
        add(
            NoticeDispatcher(
                store: context.store, client: context.client, node: node, channels: channels))
        for medium in DeliveryQueue.Medium.allCases {
            add(DeliveryQueue(medium, context, channels))
        }
    }

    /// Finishes what a kill has left undone. It must run before the portal takes requests.
    package func prepare() async {
        jobs.files.removeTemporary()
        for source in (try? PartnerSourceFile(folder: context.folder).load()) ?? [] {
            try? await context.store.noteKey(of: source)
        }
        // The scheduler repeats these, and logs a failure then.
        try? await restoration.begin()
        try? await erasures.run(at: context.clock.now)
    }

    package func run() async throws {
        async let requests: Void = context.longRequests.run()
        await scheduler.run()
        await requests
        try await authenticator.hasher.stop()
    }
}
