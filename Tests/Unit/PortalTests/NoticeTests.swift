import Client
import Foundation
import GRDB
import Ledger
import LedgerSchema
import Localization
import Primitives
import Synchronization
import Testing
import Wire

@testable import PortalAutomation
@testable import PortalCore
@testable import PortalSamples

private final class SwitchedLedger: HostLedger {
    let stalled = Mutex(false)

    func entries(from index: UInt64) -> [TransactionRecord] { [] }
    func holdings(of range: DRECRange) -> [AccountID: UInt64] { [:] }
    func accountsAffected(by subject: OversightSubject, isLifted: Bool) -> [AccountID: UInt64] {
        [:]
    }
    func accounts(relyingOn ranges: [DRECRange]) -> [AccountID: UInt64] { [:] }
    func members() -> Set<AccountID> { [AccountID(2)] }
    func search(_ query: MarketQuery) -> MarketResults { MarketResults() }
    func page(_ number: LogIndex) -> MarketListing? { nil }
    func isStalled() -> Bool { stalled.withLock { $0 } }
}

private struct FailingServer: WebhookTransport {
    func permittedURL(_ text: String) -> String? { text }
    func post(_ json: String, id: String, to url: String, secret: [UInt8]) -> Int { 503 }
}

@Suite("Notices")
final class NoticeTests {
    private let folder = NSTemporaryDirectory() + "drec-notices-\(UUID().uuidString)"
    private let (account, day) = (AccountID(2), Timestamp.secondsPerDay)
    /// The start of 2027.
    private let newYear: UInt64 = 1_798_761_600
    private let client = NodeClient(transport: CannedNode { _, _ in #"{"items":[]}"# })
    private let key: PublicKey
    private let store: PortalStore

    /// Starts from a file of 0.6.0 with one user.
    init() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        key = try AccessSamples.signingKey(1).publicKey
        let old = try DatabaseQueue(path: folder + "/portal.sqlite")
        try PortalSchema.migrator.migrate(old, upTo: "8: attestors' own readings")
        try old.write { [key] in
            try $0.execute(
                sql: """
                    INSERT INTO person (id, login, name, salt, passes, memory, box, created, seen)
                    VALUES (1, 'ann@hill.example', 'Ann', x'', 1, 1, x'', 1, 1);
                    INSERT INTO person_key VALUES (x'\(key.hex)', 1, 2, x'');
                    """)
        }
        try old.close()
        store = try PortalStore(path: folder + "/portal.sqlite", clock: .system)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private func notice(_ kind: NoticeKind, _ amount: UInt64, at time: UInt64) -> Notice {
        Notice(
            kind: kind, account: account, source: "\(time)", time: Timestamp(time), amount: amount)
    }

    private func send(at time: UInt64) async throws -> [Notice] {
        let due = try await store.notices(dueAt: time)
        try await store.markSent(due.map { ($0.row, []) }, at: time)
        return due.map(\.notice)
    }

    @Test func `every kind has a sentence of its own`() {
        let sentences = NoticeKind.allCases.map {
            $0.sentence(amount: 2, name: Phrase(verbatim: "X")).description
        }
        #expect(sentences.allSatisfy { $0.contains(" ") && !$0.contains("{") })
        #expect(Set(sentences).count == sentences.count)
    }

    @Test(arguments: [ProtoVisitOutcome.confirmed, .smaller, .missing, .unreachable])
    func `an owner hears of each visit that does not confirm its device`(outcome: ProtoVisitOutcome)
    {
        var finding: ProtoInspectionFinding = .init()
        (finding.device, finding.outcome, finding.document) = (5, outcome, 41)
        var body: ProtoTransactionBody = .init()
        body.inspect.findings = [finding]
        var change: ProtoInspectionChanged = .init()
        change.step = .findings
        let news: [LedgerNews] = LedgerNews.inspections(.inspectionChanged(change), body)
        #expect(news.map(\.kind) == (outcome == .confirmed ? [] : [.deviceUnconfirmed]))
        #expect(news.allSatisfy { $0.page == .caseThread(LogIndex(40)) })
        change.step = .reveal
        #expect(LedgerNews.inspections(.inspectionChanged(change), body).isEmpty)
    }

    @Test func `issuance is summed by day, also over New Year`() async throws {
        try await store.write(notifying: [
            notice(.issued, 1, at: newYear - day), notice(.issued, 2, at: newYear - 1),
            notice(.issued, 4, at: newYear),
        ])
        #expect(try await send(at: newYear - 1).isEmpty)
        #expect(try await send(at: newYear).map(\.amount) == [3])
        #expect(try await send(at: newYear + day).map(\.amount) == [4])
    }

    @Test func `a burst is one notice immediately and one sum after the pause`() async throws {
        try await store.write(notifying: [notice(.readingsAttested, 1, at: newYear)])
        #expect(try await send(at: newYear).map(\.amount) == [1])
        try await store.write(
            notifying: (1...500).map { notice(.readingsAttested, 1, at: newYear + $0) })
        #expect(try await send(at: newYear + 599).isEmpty)
        #expect(try await send(at: newYear + 600).map(\.amount) == [500])
    }

    @Test func `pages hold every notice once, and none of another user`() async throws {
        var other = notice(.passwordChanged, 9, at: 9)
        other.user = try AccessSamples.signingKey(2).publicKey
        try await store.write(notifying: (1...3).map { notice(.orderDone, $0, at: $0) } + [other])
        var query = NoticeQuery(account: account, key: key, roles: .all)
        let first = try await store.notices(query, limit: 2)
        query.before = try #require(first.next)
        let second = try await store.notices(query, limit: 2)
        #expect((first.page + second.page).map(\.amount) == [3, 2, 1] && second.next == nil)
    }

    @Test func `an outage is reported once across a restart, and a short one never`() async throws {
        let ledger = SwitchedLedger()
        var watch = OutageWatch(store, ledger)
        func reports(stalled: Bool, _ times: UInt64...) async throws -> [NoticeKind] {
            ledger.stalled.withLock { $0 = stalled }
            for time in times { try await watch.run(at: Timestamp(time)) }
            return try await send(at: newYear).filter { $0.account.rawValue > 0 }.map(\.kind)
        }
        #expect(try await reports(stalled: true, 0, 119) == [])
        #expect(try await reports(stalled: false, 120, 300) == [])
        #expect(try await reports(stalled: true, 400, 520, 900) == [.networkStalled])
        watch = OutageWatch(store, ledger)
        #expect(try await reports(stalled: true, 1_000, 2_000) == [])
        #expect(try await reports(stalled: false, 3_000, 3_120) == [.networkResumed])
        #expect(try await store.hadOutage(since: 3_000))
        #expect(try await !store.hadOutage(since: 3_121))
    }

    @Test func `a token is reported once, a week before it expires`() async throws {
        let own = PersonKey(publicKey: key, account: account, seed: [1])
        try await store.add(Token(id: [1], key: own, name: "Meter", ends: newYear), at: 1)
        var counts: [Int] = []
        for days: UInt64 in [8, 7, 6] {
            try await Reminders(store: store, client: client, heldDocument: { _ in nil }).run(
                at: Timestamp(newYear - days * day))
            counts.append(try await send(at: newYear).count)
        }
        #expect(counts == [0, 1, 0])
    }

    @Test func `a failing webhook is retried ever later, and stops after three days`() async throws
    {
        let seconds = Atomic<UInt64>(0)
        let clock = WallClock { seconds.load(ordering: .relaxed) * 1_000 }
        let context = try PortalContext(
            folder: folder, client: NodeClient(transport: CannedNode { _, _ in "" }, clock: clock))
        let url = "https://hill.example/in"
        let secret = Seal.encrypt([1], context.keys.portalKey, at: AccountWebhook.place(url))
        let webhook = AccountWebhook(
            id: 1, account: account, url: url, encryptedSecret: secret, maker: key)
        #expect(try await store.add(webhook, at: 0))
        try await store.restart(
            webhook, by: key,
            test: webhook.message(id: "1", type: "test", time: Timestamp(0), .null, at: 0))
        let channels = NotificationChannels(address: "", mailer: nil, webhooks: FailingServer())
        let queue = DeliveryQueue(.webhooks, context, channels)
        var attempts: [UInt64] = []
        for time in [0, 4, 5, 24, 25, 3 * day, 4 * day] {
            seconds.store(time, ordering: .relaxed)
            for recipient in try await queue.due(at: clock.now) {
                attempts.append(time)
                try await queue.run(recipient, at: clock.now)
            }
        }
        #expect(attempts == [0, 5, 25, 3 * day])
        #expect(try await store.webhook(1)?.failure == "HTTP 503")
        #expect(try await send(at: newYear).map(\.kind) == [.webhookAdded, .webhookStopped])
    }

    @Test func `queued mail waits and is reported while no mail program is set`() async throws {
        let clock = WallClock { [newYear] in newYear * 1_000 }
        let context = try PortalContext(
            folder: folder, client: NodeClient(transport: CannedNode { _, _ in "" }, clock: clock))
        let text = Phrase(verbatim: "Hello")
        let mail = Delivery(
            recipient: .mail("ann@hill.example"), id: "1",
            content: .mail(subject: text, text: text, path: "/my", language: "en"), made: 0)
        try await store.queue.write { try PortalStore.add(mail, $0) }
        let channels = NotificationChannels(address: "", mailer: nil, webhooks: nil)
        try await DeliveryQueue(.mail, context, channels).run(mail.recipient, at: clock.now)
        let waiting = try await store.waitingMail()
        #expect(waiting.oldest == 0 && waiting.hasFailed)
    }

    @Test func `an earlier login keeps its mail until a day after its access ends`() async throws {
        try await store.forget(key)
        try await store.forgetOldMailboxes(at: newYear)
        #expect(try await store.mailboxes(of: account).map(\.address) == ["ann@hill.example"])
        try await store.forgetOldMailboxes(at: newYear + day)
        #expect(try await store.mailboxes(of: account).isEmpty)
    }

    @Test func `a user gets five confirmation links a day`() async throws {
        var results: [Bool] = []
        for time in Array(repeating: newYear - 1, count: 6) + [newYear] {
            results.append(try await store.requestConfirmation(of: "a@b.c", for: key, at: time))
        }
        #expect(results == [true, true, true, true, true, false, true])
    }
}
