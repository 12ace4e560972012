import GRDB
package import PortalCore
import Primitives

/// Notifies the members' administrators when the network stalls, and when it resumes.
actor OutageWatch: Chore {
    /// A new state must last this long, so that a restart of a few nodes sends no mail.
    static let delaySeconds: UInt64 = 120

    nonisolated let schedule: Schedule = Schedule(
        "notifications", step: "outages", every: .seconds(1),
        pauses: Duration.seconds(1)...Duration.seconds(60), waitsForNode: false)
    private let store: PortalStore
    private let ledger: any HostLedger
    private var state: (isStalled: Bool, since: UInt64, isReported: Bool)?

    init(_ store: PortalStore, _ ledger: any HostLedger) {
        self.store = store
        self.ledger = ledger
    }

    func run(at time: Timestamp) async throws {
        let now: UInt64 = time.rawValue
        let isStalled: Bool = try await ledger.isStalled()
        if state?.isStalled != isStalled { state = (isStalled, now, false) }
        guard let (_, since, isReported) = state, !isReported, now >= since + Self.delaySeconds
        else { return }
        let kind: NoticeKind = isStalled ? .networkStalled : .networkResumed
        let members: Set<AccountID> = try await ledger.members().union([.initiative])
        // The notice for no account records the outage even if no member logs in here.
        for account in try await store.accountsInUse().intersection(members).union([AccountID(0)]) {
            guard try await lastReport(to: account) != kind else { continue }
            try await store.write(notifying: [
                Notice(kind: kind, account: account, source: "\(since)", time: time)
            ])
        }
        state?.isReported = true
    }

    /// Read from the file, because the node may restart during an outage.
    private func lastReport(to account: AccountID) async throws -> NoticeKind {
        let kinds: [NoticeKind] = [.networkStalled, .networkResumed]
        return try await store.read(
            """
            SELECT kind FROM notice WHERE account = \(account) AND kind IN \(kinds.map(\.rawValue))
            ORDER BY id DESC LIMIT 1
            """
        ) { NoticeKind(rawValue: $0["kind"]) }.first ?? .networkResumed
    }
}

extension PortalStore {
    /// Whether an outage has ended since a time.
    package func hadOutage(since time: UInt64) async throws -> Bool {
        let kind: String = NoticeKind.networkResumed.rawValue
        return try await !read(
            "SELECT 1 FROM notice WHERE kind = \(kind) AND time >= \(time) LIMIT 1"
        ) { _ in true }.isEmpty
    }
}
