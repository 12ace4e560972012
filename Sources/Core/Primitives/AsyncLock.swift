/// Runs asynchronous work one at a time, in the order of arrival.
package actor AsyncLock {
    private var isLocked: Bool = false
    private var waiting: [CheckedContinuation<Void, Never>] = []

    package init() {}

    package nonisolated(nonsending) func run<Value>(
        _ work: nonisolated(nonsending) () async throws -> Value
    ) async throws -> Value {
        await lock()
        do {
            try Task.checkCancellation()
            let value: Value = try await work()
            await unlock()
            return value
        } catch {
            await unlock()
            throw error
        }
    }

    private func lock() async {
        if isLocked { await withCheckedContinuation { waiting.append($0) } }
        isLocked = true
    }

    private func unlock() {
        if waiting.isEmpty { isLocked = false } else { waiting.removeFirst().resume() }
    }
}
