import Client
import HTTPTypes
import PortalCore
import Primitives
import Synchronization
import Wire

/// Records an account's readings at once, and together those that arrive meanwhile. Scripts send
/// one reading per request, and would otherwise need a transaction for each.
final class ReadingBatcher: Sendable {
    /// The readings that may be queued for one account, and for all.
    private static let accountLimit: Int = 50_000
    private static let totalLimit: Int = 500_000
    /// Each account that is served holds its carry file open; others wait for their turn.
    private static let accountsAtOnce: Int = 64
    /// The pause after which a carry file is closed, unless many accounts are being served.
    private static let idleTime: Duration = .seconds(2)

    private struct Waiting {
        let readings: [PlatformReading]
        let key: SigningKey
        let reply: AsyncThrowingStream<[PlatformReading.Outcome], any Error>.Continuation
    }

    private struct Queues {
        /// An account has an entry for as long as it is served or waits for its turn.
        var requests: [AccountID: [Waiting]] = [:]
        var readings: Int = 0
        /// For the accounts that are served and have no request.
        var nextRequest: [AccountID: Latch] = [:]
    }

    private let context: PortalContext
    private let node: HostNode
    private let queues: Mutex<Queues> = Mutex(Queues())
    private let arrivals:
        (stream: AsyncStream<AccountID>, continuation: AsyncStream<AccountID>.Continuation) =
            AsyncStream.makeStream()

    init(_ context: PortalContext, node: HostNode) {
        self.context = context
        self.node = node
    }

    /// Returns when the readings are final. They stay queued if the caller is cancelled.
    func record(_ readings: [PlatformReading], of account: AccountID, with key: SigningKey)
        async throws -> [PlatformReading.Outcome]
    {
        let (replies, reply) = AsyncThrowingStream.makeStream(of: [PlatformReading.Outcome].self)
        try queues.withLock { queues in
            let own: Int = queues.requests[account]?.reduce(0) { $0 + $1.readings.count } ?? 0
            guard own + readings.count <= Self.accountLimit,
                queues.readings + readings.count <= Self.totalLimit
            else { throw PlatformError(.serviceUnavailable, "Too many readings are queued.") }
            if queues.requests[account] == nil { arrivals.continuation.yield(account) }
            queues.requests[account, default: []].append(
                Waiting(readings: readings, key: key, reply: reply))
            queues.readings += readings.count
            queues.nextRequest[account]?.open()
        }
        for try await outcomes in replies { return outcomes }
        throw CancellationError()
    }

    func run() async {
        await withTaskGroup(of: Void.self) { group in
            var started: Int = 0
            for await account in arrivals.stream {
                if started < Self.accountsAtOnce { started += 1 } else { await group.next() }
                group.addTask { await self.serve(account) }
            }
        }
    }

    private func serve(_ account: AccountID) async {
        var recorder: PlatformRecorder?
        while !Task.isCancelled, case let requests = take(account), !requests.isEmpty {
            for sameKey in Dictionary(grouping: requests, by: \.key.publicKey).values {
                for batch in sameKey.batched(
                    upTo: PlatformRecorder.batchSize, weight: \.readings.count)
                {
                    await record(batch, of: account, &recorder)
                }
            }
            let served: Int = queues.withLock { $0.requests.count }
            if served > Self.accountsAtOnce { break }
            if served <= Self.accountsAtOnce / 2 { await waitForRequest(of: account) }
        }
        // The journal has every fraction, so a failure to fold it loses none.
        try? recorder?.close()
        queues.withLock { queues in
            if queues.requests[account]?.isEmpty == false {
                arrivals.continuation.yield(account)
            } else {
                queues.requests[account] = nil
            }
        }
    }

    private func waitForRequest(of account: AccountID) async {
        let arrival: Latch? = queues.withLock { queues in
            if queues.requests[account]?.isEmpty == true { queues.nextRequest[account] = Latch() }
            return queues.nextRequest[account]
        }
        await arrival?.wait(atMost: Self.idleTime)
        queues.withLock { $0.nextRequest[account] = nil }
    }

    private func take(_ account: AccountID) -> [Waiting] {
        queues.withLock { queues in
            let requests: [Waiting] = queues.requests.updateValue([], forKey: account) ?? []
            queues.readings -= requests.reduce(0) { $0 + $1.readings.count }
            return requests
        }
    }

    private func record(
        _ batch: [Waiting], of account: AccountID, _ recorder: inout PlatformRecorder?
    )
        async
    {
        let signer: Signer = context.signer(account, batch[0].key)
        do {
            if recorder == nil {
                // On an old state a delta could pass for its device's first.
                try await node.waitUntilCaughtUp()
                // Uploads hold the account's other carry file for minutes.
                recorder = try await PlatformRecorder(
                    context, signer, carries: signer.path + ".api.carry", channel: .api)
            }
            var outcomes: ArraySlice<PlatformReading.Outcome> =
                try await recorder?.record(batch.flatMap(\.readings), by: signer)[...] ?? []
            for request in batch {
                request.reply.yield(Array(outcomes.prefix(request.readings.count)))
                outcomes = outcomes.dropFirst(request.readings.count)
            }
        } catch {
            for request in batch { request.reply.finish(throwing: error) }
        }
    }
}
