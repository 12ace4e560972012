import ArgumentParser
import Client
import Foundation
import Primitives

/// The key with which a command that signs nothing finds devices by their private names.
struct NameKeyOption: ParsableArguments {
    static let defaultKey: String = ProcessInfo.processInfo.environment["DREC_KEY"] ?? ""

    @Option(help: "Key file that may know the devices' names, or environment DREC_KEY.")
    var key: String = Self.defaultKey

    /// A client that finds the owner's devices as far as the key allows.
    func client(_ plain: NodeClient) throws -> NodeClient {
        try Self.client(plain, key: key)
    }

    static func client(_ plain: NodeClient, key: String) throws -> NodeClient {
        key.isEmpty ? plain : plain.findingNames(with: try AccountKeys.load(key, option: "--key"))
    }

    /// The advice for a name that was not found, if a key may find it.
    func advice(about owner: AccountID, _ client: NodeClient) async throws -> String? {
        guard key.isEmpty, try await client.hasHiddenNames(of: owner) else { return nil }
        return "The names of \(owner)'s devices are private. Add --key to find devices by name."
    }
}
