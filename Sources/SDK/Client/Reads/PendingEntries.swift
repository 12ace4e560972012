import LedgerSchema
import Primitives
import Wire

/// The entries that waited for a review or for attestors when an import first asked. Each list is
/// read once: a fleet has as many entries as devices, and every batch needs them.
actor PendingEntries {
    private struct Key: Hashable {
        let account: AccountID
        let check: ReadReport.Check
    }

    private var lists: [Key: Result<Set<LogIndex>, any Error>] = [:]
    /// The batches that wait for a list which another one is reading.
    private var waiting: [Key: [CheckedContinuation<Set<LogIndex>, any Error>]] = [:]

    func entries(of account: AccountID, awaiting check: ReadReport.Check, _ client: NodeClient)
        async throws -> Set<LogIndex>
    {
        let key = Key(account: account, check: check)
        if let list = lists[key] { return try list.get() }
        guard waiting[key] == nil else {
            return try await withCheckedThrowingContinuation { waiting[key]?.append($0) }
        }
        waiting[key] = []
        let list: Result<Set<LogIndex>, any Error>
        do {
            list = .success(Set(try await read(key, client)))
        } catch {
            list = .failure(error)
        }
        lists[key] = list
        for batch in waiting.removeValue(forKey: key) ?? [] { batch.resume(with: list) }
        return try list.get()
    }

    private func read(_ key: Key, _ client: NodeClient) async throws -> [LogIndex] {
        switch key.check {
        case .review:
            try await client.all(.reviews(account: key.account, status: .held)).map(\.entry)
        case .attestors:
            try await client.all(.verifications(account: key.account, status: .open)).map(\.entry)
        }
    }
}
