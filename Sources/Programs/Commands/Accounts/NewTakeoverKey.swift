import Client
import Foundation
import Primitives

/// The takeover key that an account gets: the one that the user named, or else a new file.
enum NewTakeoverKey {
    /// - Parameters:
    ///   - accountKey: the account's new key, beside whose file the takeover key is saved.
    ///   - use: records the public key. If it is refused, the new file is deleted.
    static func provide<Value>(
        _ named: Data?, option: String, beside accountKey: String,
        use: (Data) async throws -> Value
    ) async throws -> Value {
        if let named { return try await use(named) }
        let path: String = try freePath(beside: accountKey)
        let key: SigningKey = try KeyFile.loadOrCreate(path, option: option)
        let advice: String = "takeover key: \(path). Store it offline, apart from the account's key"
        do {
            let value: Value = try await use(Data(key.publicKey.bytes))
            Output.note(advice)
            return value
        } catch let failure as ClientFailure {
            // After any other failure the ledger may have the key, although its response was lost.
            if failure.isRefusal { try? FileManager.default.removeItem(atPath: path) }
            if case .unsettled = failure { Output.note(advice) }
            throw failure
        }
    }

    /// An existing file may be another account's takeover key, so it is never used again.
    private static func freePath(beside accountKey: String) throws -> String {
        let name: String =
            TokenAddress.isOne(accountKey) ? try AccountKeys.stateFolder() + "/account" : accountKey
        let stem: String = (name.hasSuffix(".key") ? String(name.dropLast(4)) : name) + "-takeover"
        var path: String = stem + ".key"
        var number: Int = 1
        while FileManager.default.fileExists(atPath: path) {
            number += 1
            path = "\(stem)-\(number).key"
        }
        return path
    }
}
