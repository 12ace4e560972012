import Ledger
import LedgerSchema
import OffChainStore
import Primitives
import Store
import Wire

extension DocumentVault {
    private static let orphanSeconds: UInt64 = 48 * 3_600
    private static let documentsPerRead: Int = 256

    /// Erases the stored versions that the chain has withdrawn or replaced.
    ///
    /// It works from the state only, so it also repairs a kill or a restored backup.
    ///
    /// - Parameters:
    ///   - numbers: nil checks every stored document.
    ///   - deletesOrphans: whether old uploads without an entry go too. Only a node that has
    ///     caught up can tell them from documents of blocks that it still lacks.
    func reconcile(_ numbers: [LogIndex]?, deletesOrphans: Bool = false) async throws {
        let all: [DocumentStore.Held] = try await store.held(of: numbers)
        let now: Timestamp = gateway.now
        for start in stride(from: 0, to: all.count, by: Self.documentsPerRead) {
            let batch: ArraySlice<DocumentStore.Held> = all[start...].prefix(Self.documentsPerRead)
            let (logSize, found) = try await gateway.store.read { access in
                (
                    try access.lastBlock()?.header.logSize ?? 0,
                    try batch.map {
                        try access.documents(of: $0.original.author, with: $0.original.commitment)
                    }
                )
            }
            var committed: [DocumentStore.Key: (number: UInt64, entry: UInt64)] = [:]
            var erased: [DocumentStore.Key] = []
            var expired: Set<DocumentStore.Key> = []
            for (held, records) in zip(batch, found) {
                if let live = records.first(where: { !$0.value.isErased(at: now) }) {
                    guard held.entry != live.value.entry else { continue }
                    committed[held.key] = (live.position, live.value.entry)
                } else if !records.isEmpty || held.entry ?? .max < logSize {
                    erased.append(held.key)
                    if records.contains(where: \.value.kind.isBusinessRecord) {
                        expired.insert(held.key)
                    }
                } else if deletesOrphans, held.stored.rawValue + Self.orphanSeconds < now.rawValue {
                    erased.append(held.key)
                }
            }
            try await store.update(committed: committed, erasing: erased, expired: expired)
            notes.forget(erased)
        }
    }
}
