import Client
import Ledger
import Localization
import Primitives
import Synchronization
import Testing

@testable import PortalCore

@Suite final class LongRequestsTests: Sendable {
    private struct Failure: Error {}

    private static let long: Duration = .seconds(600)

    private let seconds: Atomic<UInt64> = Atomic(1_000)

    private func sender(key: UInt8 = 1, account: UInt64 = 2, roles: KeyRoles = .all) throws
        -> LongRequest.Sender
    {
        let signing: SigningKey = try #require(SigningKey(seed: Array(repeating: key, count: 32)))
        return .user(
            key: signing.publicKey, own: AccountID(2), actingFor: AccountID(account), roles: roles)
    }

    private func serving(_ body: (LongRequests) async throws -> Void) async throws {
        let requests: LongRequests = LongRequests(
            WallClock { 1_000 * self.seconds.load(ordering: .relaxed) })
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { await requests.run() }
            try await body(requests)
            group.cancelAll()
        }
    }

    /// Nil if the sender had to wait for the result.
    private func start(
        in requests: LongRequests, waiting limit: Duration = .zero,
        _ work: @escaping @Sendable () async throws -> String
    ) async throws -> LongRequest? {
        switch try await requests.perform(for: sender(), waiting: limit, work) {
        case .finished: nil
        case .continuing(let request): request
        }
    }

    @Test func `quick work returns or throws directly`() async throws {
        try await serving { requests in
            let request = try await start(in: requests, waiting: Self.long) { "done" }
            #expect(request == nil)
            await #expect(throws: Failure.self) {
                try await self.start(in: requests, waiting: Self.long) { throw Failure() }
            }
        }
    }

    @Test func `a stop lets work end, and serves later requests directly`() async throws {
        try await serving { requests in
            let release: Latch = Latch()
            let request: LongRequest? = try await start(in: requests) {
                await release.wait(atMost: Self.long)
                try Task.checkCancellation()
                return "done"
            }
            async let stopped: Void = requests.stop(within: Self.long)
            release.open()
            await stopped
            #expect(try request?.result() == "done")
            let later: LongRequest? = try await start(in: requests) { "later" }
            #expect(later == nil)
        }
    }

    @Test func `work that outlasts a stop is cancelled, and its result says so`() async throws {
        try await serving { requests in
            let ended: Latch = Latch()
            let request: LongRequest? = try await start(in: requests) {
                defer { ended.open() }
                try await Task.sleep(for: Self.long)
                return "done"
            }
            await requests.stop(within: .zero)
            await ended.wait(atMost: Self.long)
            #expect(throws: ClientFailure.self) { try request?.result() as String? }
            #expect(requests.hasResult(ofLast: 0))
        }
    }

    @Test func `a reader gets a slow page once, and never an old one`() async throws {
        try await serving { requests in
            let reader: LongRequest.Sender = .reader(nil, page: ["/"])
            var shown: [String?] = []
            shown.append(try await requests.poll(for: reader, waiting: .zero) { "first" })
            shown.append(try await requests.poll(for: reader, waiting: Self.long) { "second" })
            shown.append(try await requests.poll(for: reader, waiting: .zero) { "third" })
            await requests.stop(within: Self.long)
            seconds.add(reader.keptSeconds, ordering: .relaxed)
            shown.append(try await requests.poll(for: reader, waiting: Self.long) { "fourth" })
            #expect(shown == [nil, "first", nil, "fourth"])
        }
    }

    @Test func `slow work shows its outer loop, and continues in its sender's language`()
        async throws
    {
        try await serving { requests in
            let halfway: Latch = Latch()
            let release: Latch = Latch()
            let french = LanguageChoice(query: "lang=fr", cookies: [], acceptLanguage: nil)
            let started: LongRequest? = try await french.apply {
                try await start(in: requests, waiting: .milliseconds(1)) {
                    try await WorkProgress.forEach([0, 1, 2]) { step in
                        try await WorkProgress.forEach([0, 1]) { _ in }
                        guard step == 1 else { return }
                        halfway.open()
                        await release.wait(atMost: Self.long)
                    }
                    return Language.current.code
                }
            }
            let request: LongRequest = try #require(started)
            await halfway.wait(atMost: Self.long)
            #expect(request.progress.stage.map { [$0.done, $0.total] } == [1, 3])
            let early: String? = try await request.result(within: .zero)
            #expect(early == nil)
            release.open()
            let result: String? = try await request.result(within: Self.long)
            #expect(result == "fr")
        }
    }

    @Test(arguments: [false, true])
    func `a result is only for the same access, until it expires or data is erased`(erases: Bool)
        async throws
    {
        try await serving { requests in
            let started: LongRequest? = try await start(in: requests) { "private" }
            let request: LongRequest = try #require(started)
            await request.wait(atMost: Self.long)
            for other in try [sender(key: 2), sender(account: 3), sender(roles: .metering)] {
                #expect(requests.find(request.id, of: other) == nil)
            }
            let own: LongRequest.Sender = try sender()
            #expect(requests.find(request.id, of: own) != nil)
            if erases {
                requests.forgetResults(of: AccountID(2))
            } else {
                seconds.add(own.keptSeconds, ordering: .relaxed)
            }
            #expect(requests.find(request.id, of: own) == nil)
        }
    }

    @Test func `an account at its limit waits for further work, until a result can make room`()
        async throws
    {
        try await serving { requests in
            let release: Latch = Latch()
            var running: [LongRequest] = []
            for _ in 0..<LongRequests.accountLimit {
                let request: LongRequest? = try await start(in: requests) {
                    await release.wait(atMost: Self.long)
                    return "slow"
                }
                running.append(try #require(request))
            }
            let beyond: LongRequest? = try await start(in: requests) { "beyond" }
            #expect(beyond == nil)
            release.open()
            await running[0].wait(atMost: Self.long)
            let later: LongRequest? = try await start(in: requests) { "later" }
            #expect(later != nil)
            #expect(requests.find(running[0].id, of: running[0].sender) == nil)
        }
    }
}
