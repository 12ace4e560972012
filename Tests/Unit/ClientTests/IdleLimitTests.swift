import Client
import Synchronization
import Testing

/// Reading what comes in parts, at its own pace.
@Suite(.timeLimit(.minutes(10))) struct IdleLimitTests {
    @Test("what comes to its end is read whole")
    func whole() async throws {
        let (parts, part) = AsyncStream.makeStream(of: Int.self)
        for number in 1...3 { part.yield(number) }
        part.finish()
        let sum = try await IdleLimit.read(parts, waitingAtMost: .seconds(60), into: 0) { $0 += $1 }
        #expect(sum == 6)
    }

    @Test("what stops in its middle is given up, and what came before was handed on")
    func stopped() async throws {
        let (parts, part) = AsyncStream.makeStream(of: Int.self)
        part.yield(7)
        let taken = Mutex<[Int]>([])
        await #expect(throws: IdleLimit.Stopped.self) {
            try await IdleLimit.read(parts, waitingAtMost: .seconds(1), into: ()) {
                _, part in taken.withLock { $0.append(part) }
            }
        }
        #expect(taken.withLock { $0 } == [7])
        part.finish()
    }

    @Test("time in which a part is used is not counted")
    func slowReader() async throws {
        let (parts, part) = AsyncStream.makeStream(of: Int.self)
        part.yield(1)
        part.finish()
        let watch = IdleLimit.Watch()
        let wasWaiting = try await IdleLimit.read(
            parts, waitingAtMost: .seconds(60), into: true, watchedBy: watch
        ) { isWaiting, _ in isWaiting = watch.isWaiting }
        #expect(!wasWaiting && watch.isWaiting)
    }

    @Test("what the reader throws ends the reading")
    func thrown() async throws {
        struct Enough: Error {}
        let (parts, part) = AsyncStream.makeStream(of: Int.self)
        part.yield(1)
        await #expect(throws: Enough.self) {
            try await IdleLimit.read(parts, waitingAtMost: .seconds(60), into: ()) { _, _ in
                throw Enough()
            }
        }
        part.finish()
    }
}
