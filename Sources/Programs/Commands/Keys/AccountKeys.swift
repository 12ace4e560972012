import Client
import Foundation
import Primitives

/// Opens an account's key, which an option names by its file or by a PKCS#11 URI.
enum AccountKeys {
    static func load(_ name: String, option: String) throws -> any AccountKey {
        guard TokenAddress.isOne(name) else { return try KeyFile.load(name, option: option) }
        return try token(name, .never, option: option)
    }

    static func loadOrCreate(_ name: String, option: String) throws -> any AccountKey {
        guard TokenAddress.isOne(name) else {
            return try KeyFile.loadOrCreate(name, option: option)
        }
        return try token(name, .ifMissing, option: option)
    }

    /// The path beside which commands keep a key's carried fractions and unsent profiles.
    static func path(of name: String, _ key: PublicKey) throws -> String {
        TokenAddress.isOne(name) ? "\(try stateFolder())/\(key.hex)" : name
    }

    /// The folder for the files of keys that are on a token.
    static func stateFolder() throws -> String {
        let environment: [String: String] = ProcessInfo.processInfo.environment
        let home: String = environment["HOME"] ?? NSHomeDirectory()
        let folder: String = (environment["XDG_STATE_HOME"] ?? home + "/.local/state") + "/drec"
        try NewFile.makePrivateDirectory(folder)
        return folder
    }

    private static func token(_ uri: String, _ creation: TokenKey.Creation, option: String) throws
        -> TokenKey
    {
        do {
            return try TokenKey.open(uri, creating: creation)
        } catch let failure as ClientFailure {
            throw ClientFailure.failed("\(option): \(failure)")
        }
    }
}
