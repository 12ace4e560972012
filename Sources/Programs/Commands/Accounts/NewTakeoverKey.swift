import Client
import Foundation
import Primitives

/// The takeover key that an account gets: the one that the user named, or else a new file.
enum NewTakeoverKey {
    /// - Parameters:
    ///   - accountKey: the account's new key, beside whose file the takeover key is saved.
    ///   - use: records the public key. If it is refused, the new file is deleted.
    ///   - recorded: returns the key that the ledger has. An earlier run may have made it.
    static func provide<Value>(
        _ named: Data?, option: String, beside accountKey: String,
        use: (Data) async throws -> Value, recorded: ((Value) async throws -> PublicKey?)? = nil
    ) async throws -> Value {
        if let named { return try await use(named) }
        let path: String = try paths(beside: accountKey).free
        let key: SigningKey = try KeyFile.loadOrCreate(path, option: option)
        let value: Value
        do {
            value = try await use(Data(key.publicKey.bytes))
        } catch let failure as ClientFailure {
            // After any other failure the ledger may have the key, although its response was lost.
            if failure.isRefusal { try? FileManager.default.removeItem(atPath: path) }
            if case .unsettled = failure { advise(path) }
            throw failure
        } catch let other as KeyOfOtherRequest {
            try? FileManager.default.removeItem(atPath: path)
            throw other
        }
        guard let inForce = try await recorded?(value), inForce != key.publicKey else {
            advise(path)
            return value
        }
        try? FileManager.default.removeItem(atPath: path)
        if let earlier = try file(of: inForce, beside: accountKey) { advise(earlier) }
        return value
    }

    /// The file in which an earlier run has saved a takeover key.
    static func file(of key: PublicKey, beside accountKey: String) throws -> String? {
        try paths(beside: accountKey).taken.first {
            (try? KeyFile.load($0, option: ""))?.publicKey == key
        }
    }

    private static func advise(_ path: String) {
        Output.note("takeover key: \(path). Store it offline, apart from the account's key")
    }

    /// An existing file may be another account's takeover key, so it is never used again.
    private static func paths(beside accountKey: String) throws -> (taken: [String], free: String) {
        let name: String =
            TokenAddress.isOne(accountKey) ? try AccountKeys.stateFolder() + "/account" : accountKey
        let stem: String = (name.hasSuffix(".key") ? String(name.dropLast(4)) : name) + "-takeover"
        var taken: [String] = []
        var path: String = stem + ".key"
        while FileManager.default.fileExists(atPath: path) {
            taken.append(path)
            path = "\(stem)-\(taken.count + 1).key"
        }
        return (taken, path)
    }
}
