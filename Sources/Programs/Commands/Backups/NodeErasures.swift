import Client
import Foundation
import Gateway
import OffChainStore
import PortalAutomation
import PortalCore
import Primitives

/// A node's list of erasures, and the files that it applies to.
struct NodeErasures: Sendable {
    let list: ErasureList
    private let data: String

    /// The list has a copy beside the backups that `last-backup.json` names.
    init(data: String, network: Digest) {
        let name: String = ErasureFile.name(network: network)
        self.data = data
        list = ErasureList(path: "\(data)/\(name)") {
            (LastBackup(in: data)?.folders ?? []).map { "\($0)/\(ErasureFile.folderName)/\(name)" }
        }
    }

    /// Erases again whatever the list names. A restore does so, and so does every start, since a
    /// file may have been put back by hand.
    func apply() async throws {
        try await use(NodeFiles.registry(data)) { path in
            let profiles: ProfileStore = try .init(path: path)
            try await profiles.repeatErasures(list.entries)
            list.add(try await profiles.erasureEntries())
            try profiles.close()
        }
        guard !list.entries.isEmpty else { return }
        try await use(NodeFiles.documents(data)) { path in
            let documents: DocumentStore = try .init(path: path)
            try await documents.repeatErasures(list.entries)
            try documents.close()
        }
        try await use(PortalFiles.folder(data) + "/portal.sqlite") { path in
            let portal: PortalStore = try .init(path: path, clock: .command)
            try await portal.repeatErasures(list.entries, in: PortalFiles.folder(data))
            try portal.close()
        }
    }

    /// A damaged file must not keep the node from starting. The ``FileWatch`` reports it.
    private func use(_ path: String, _ body: (String) async throws -> Void) async throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        do { try await body(path) } catch  where DatabaseCopy.damage(of: path) == nil {
            throw ClientFailure.failed("\(path): \(error)")
        } catch {
            Output.note("drec: \(path) is damaged, so it may hold erased data")
        }
    }

    /// Retries the copies, and reports erasures that the loss of this disk would undo.
    func troubles() -> [NodeTrouble] {
        let failures: [ErasureList.Failure] = list.add([])
        guard let last = LastBackup(in: data), let folder = last.folders?.last else { return [] }
        let place: String = "\(folder)/\(ErasureFile.folderName)"
        let count: Int = list.entries.count - (last.erasures ?? 0)
        guard count > 0, let failure = failures.first(where: { $0.path.hasPrefix(place + "/") })
        else { return [] }
        return [
            NodeTrouble(
                .backup,
                "a restore would undo \(count.counted("erasure")), since the node cannot write to "
                    + "\(place): \(SystemReason.of(failure.error))",
                advice: "Make a backup now, and give the node access to that directory: "
                    + "read 'drec help back-up-and-restore'.")
        ]
    }
}
