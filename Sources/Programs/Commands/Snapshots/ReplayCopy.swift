import Client
import Foundation
import Store

/// The file that a chain is executed into again: as large as the chain, so it is beside it and not
/// among the system's temporary files, which are in memory on some systems and may not be written
/// in a container. `TMPDIR` names another directory.
struct ReplayCopy {
    let path: String
    private let directory: String

    /// What an inspection that was killed has left behind goes: the data directory is locked, so
    /// nobody uses it.
    init(of chain: String) {
        let chosen = ProcessInfo.processInfo.environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 }
        directory = chosen ?? URL(fileURLWithPath: chain).deletingLastPathComponent().path
        path = chosen.map { "\($0)/drec-replay-\(UUID().uuidString).sqlite" } ?? chain + ".replay"
        remove()
    }

    func remove() {
        for suffix in ["", "-wal", "-shm", ".founding", ".founding-journal"] {
            try? FileManager.default.removeItem(atPath: path + suffix)
        }
    }

    /// Runs a body that writes the file; where there is no room, says where.
    func writing<Result>(_ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch StoreError.full {
            throw ClientFailure.failed(
                "the disk of \(directory) is full: a replay needs as much space there as the chain "
                    + "has; TMPDIR names another directory")
        }
    }
}
