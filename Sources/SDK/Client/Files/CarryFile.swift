import Foundation
import Intake
import Ledger
import Primitives
import Synchronization

/// What devices' reads left over below one watt-hour, kept between runs.
///
/// One import at a time holds the file, because another one would go on from fractions that the
/// first has used already. Its batches share the file, and no two of them have the same device.
final class CarryFile: Sendable {
    private struct State {
        var store: CarryStore
        var lock: FileLock?
    }

    private let state: Mutex<State>

    /// Opens the file, or stands for one that is made at the first ``save(_:refused:)``.
    init(path: String, network: Digest, _ client: NodeClient) async throws {
        let lock = try await FileLock(waitingFor: path + ".lock", note: client.note)
        state = Mutex(State(store: try CarryStore(path: path, network: network), lock: lock))
        try await settle(client) { _ in true }
    }

    /// Leaves all fractions in the file itself, and lets other imports have it.
    func close() throws {
        try state.withLock { state in
            guard state.lock != nil else { return }
            defer { state.lock = nil }
            try state.store.foldJournal()
        }
    }

    func carries(of devices: [DeviceID]) -> [FractionCarry?] {
        state.withLock { state in devices.map { state.store.carries[$0] } }
    }

    /// Finds out what became of these devices' submissions whose end is not known, and takes over
    /// what those left that are final. One that the node still works on is waited for.
    func settle(_ devices: Set<DeviceID>, _ client: NodeClient) async throws {
        try await settle(client) { $0.carries.keys.contains(where: devices.contains) }
    }

    private func settle(
        _ client: NodeClient, where isWanted: (CarryStore.Submission) -> Bool
    ) async throws {
        var change = CarryStore.Change()
        for one in state.withLock({ $0.store.pending }) where isWanted(one) {
            let end = try await client.end(of: one.transaction)
            if end == .final { change.carries.merge(one.carries) { $1 } }
            if end != .unknown || one.until < client.clock.now.rawValue {
                change.ended.insert(one.transaction)
            }
        }
        try state.withLock { try $0.store.record(change) }
    }

    /// Notes what some devices will have left over if transactions become final.
    ///
    /// - Parameter sent: each one's bytes, before they are sent.
    func expect(_ sent: [(bytes: Data, changed: [DeviceID: FractionCarry])]) throws {
        var change = CarryStore.Change()
        for (bytes, changed) in sent where state.withLock({ $0.store.differs(from: changed) }) {
            let signed: SignedBytes = try .init(bytes)
            change.sent.append(
                .init(transaction: signed.id, until: signed.notAfter, carries: changed))
        }
        try state.withLock { try $0.store.record(change) }
    }

    /// Keeps what some devices have left over now; the others' stay as they are.
    ///
    /// - Parameter refused: transactions that were expected, and that the node passed to nobody.
    func save(_ changed: [DeviceID: FractionCarry], refused: [Data] = []) throws {
        let refused = Set(try refused.map { try SignedBytes($0).id })
        try state.withLock { state in
            // What else was on its way for them has the same rows and cannot become final any more.
            let ended = state.store.pending.filter { one in
                refused.contains(one.transaction)
                    || one.carries.keys.contains { changed[$0] != nil }
            }
            let new = changed.filter { state.store.carries[$0.key, default: .zero] != $0.value }
            try state.store.record(
                CarryStore.Change(carries: new, ended: Set(ended.map(\.transaction))))
        }
    }
}
