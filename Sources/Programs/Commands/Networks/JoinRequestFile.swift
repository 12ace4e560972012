import Client
import Foundation
package import Ledger
package import Primitives

/// Join requests on disk.
package enum JoinRequestFile {
    /// Reads a request and checks its signatures.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` naming the file.
    package static func load(_ path: String) throws -> JoinRequest {
        do {
            return try JoinRequest(
                parsing: try KeyFile.readFile(path, limit: JoinRequest.byteLimit))
        } catch let error as JoinRequestError {
            throw ClientFailure.failed("\(path): \(error)")
        }
    }

    /// Makes a member's keys and its request in a new directory: `keys/account.key`,
    /// `keys/takeover.key`, `keys/vote.key`, `keys/tls.key` and `keys/log.key`, which are secret,
    /// and `join.json`, which is for the initiative.
    ///
    /// Nothing is left behind where the request is wrong.
    package static func create(
        in directory: String, network: String, name: String, isInitiative: Bool,
        legalName: String, country: CountryCode, address: String, accountKey: String? = nil
    ) throws -> JoinRequest {
        try NewFile.requireFree(directory)
        let keys = try JoinRequest.Keys.random()
        var request = JoinRequest(
            network: network, name: name, isInitiative: isInitiative, legalName: legalName,
            country: country, address: address, keys: keys)
        if let violation = request.violation { throw ClientFailure.failed("\(violation)") }
        if let accountKey {
            try request.replaceAccountKey(
                with: AccountKeys.loadOrCreate(accountKey, option: "--account-key"), keys)
        }
        // The directory gets its name last, so a kill leaves no half of it.
        let draft: String = URL(fileURLWithPath: directory).standardizedFileURL.path + ".unfinished"
        try? FileManager.default.removeItem(atPath: draft)
        let folder: String = draft + "/keys"
        try keys.write(
            in: folder, account: accountKey == nil ? folder + "/account.key" : nil,
            takeover: folder + "/takeover.key")
        try Data(request.json.canonicalBytes + [UInt8(ascii: "\n")])
            .write(to: URL(fileURLWithPath: draft + "/join.json"))
        try FileManager.default.moveItem(atPath: draft, toPath: directory)
        try DurableFile.keepName(of: directory)
        return request
    }
}

extension JoinRequest.Keys {
    static func random() throws -> Self {
        var keys: Self = try Self(
            account: KeyFile.random(), vote: KeyFile.random(), tls: KeyFile.random(),
            log: KeyFile.random())
        keys.takeover = try KeyFile.random()
        return keys
    }

    /// Writes the node's keys into a private folder, and the account's to paths of their own.
    func write(in folder: String, account path: String?, takeover takeoverPath: String) throws {
        try NewFile.makePrivateDirectory(folder)
        if let path { try KeyFile.write(account, to: path) }
        if let takeover { try KeyFile.write(takeover, to: takeoverPath) }
        try KeyFile.write(vote, to: folder + "/vote.key")
        try KeyFile.write(tls, to: folder + "/tls.key")
        try KeyFile.write(log, to: folder + "/log.key")
    }
}
