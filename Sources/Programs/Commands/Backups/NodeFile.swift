import Client
import Foundation
import Intake
import NodeAPI
import Primitives

/// What a backup knows about each of a node's files, by its path in a restored directory.
enum NodeFile {
    /// Decodes from any well-formed JSON.
    private struct AnyJSON: Decodable {
        init(from decoder: any Decoder) {}
    }

    private static let portalKeyBytes: Int = 32

    /// Reads a file that is not a database as the node would.
    ///
    /// - Throws: if the node could not use it.
    static func check(_ source: String, as path: String) throws {
        switch path {
        case "genesis.json": _ = try GenesisFile.load(source)
        case "peers.json": _ = try PeersFile.load(source)
        case "members.json": _ = try MembersFile.load(source)
        case "observers": _ = try AdmittedObservers.list(in: source, "observers")
        case "profile-readers": _ = try AdmittedObservers.list(in: source, "profileReaders")
        case "webhooks.json": _ = try webhooks(above: source, path).loadTargets()
        case "webhook.key",
            _ where path.hasPrefix("keys/"):
            _ = try KeyFile.load(source)
        case "portal/portal.key":
            guard try KeyFile.readFile(source).count == portalKeyBytes else {
                throw ClientFailure.failed("it is not the portal's key")
            }
        case _ where path.hasPrefix("factors"): _ = try FactorTable(TableFile(path: source))
        case _ where path.hasPrefix("webhooks/"):
            let id: String = URL(filePath: path).deletingPathExtension().lastPathComponent
            let files: WebhookFiles = webhooks(above: source, path)
            if path.hasSuffix(".secret") {
                _ = try files.loadSecrets(id)
            } else {
                _ = try files.loadState(id)
            }
        case _ where path.hasSuffix(".json"):
            let bytes: Data = try Data(contentsOf: URL(filePath: source))
            guard (try? JSONDecoder().decode(AnyJSON.self, from: bytes)) != nil else {
                throw ClientFailure.failed("it is not JSON")
            }
        default: try BackupFile.read(source)
        }
    }

    private static func webhooks(above source: String, _ path: String) -> WebhookFiles {
        WebhookFiles(data: String(source.dropLast(path.count + 1)))
    }

    /// How a file comes back that no backup has, or its changes since an earlier backup.
    static func remedy(for path: String, isOnlyAuthority: Bool) -> String {
        switch path {
        case "chain.sqlite":
            isOnlyAuthority
                ? "Later blocks come back only from an observer that has them."
                : "The node fetches the blocks from the other members."
        case "registry.sqlite", "documents.sqlite":
            isOnlyAuthority
                ? "Missing contents come back only from your observer, or from their owners."
                : "Missing contents come back from the other members."
        case "portal/portal.sqlite": "Users who are missing need a new invitation."
        case "portal/portal.key":
            "Without it, logins and tokens still work, but orders, sources and unfinished "
                + "uploads must be made again."
        case "genesis.json", "peers.json", "members.json":
            "Every member has this file: copy it into the restored directory."
        case "node.json": "Write your settings into it again."
        case "observers", "profile-readers": "Write your observers' TLS keys into it again."
        case _ where path.hasPrefix("keys/"):
            "Put your own copy there, or change the key: read 'drec help authority-keys'."
        case _ where path.hasPrefix("factors"): "Put your table of emission factors there."
        case _ where path.hasPrefix("webhook"): "Check drec node webhook list, and add them again."
        case _ where path.hasPrefix("portal/"): "Its owner must upload or enter it again."
        default: "The node runs without it."
        }
    }
}
