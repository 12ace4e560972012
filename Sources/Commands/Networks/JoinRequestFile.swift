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
    /// `keys/vote.key`, `keys/tls.key`, `keys/log.key`, which stay there, and `join.json`, which
    /// is for the initiative.
    ///
    /// Nothing is left behind where the request is wrong.
    package static func create(
        in directory: String, network: String, name: String, isInitiative: Bool,
        legalName: String, country: CountryCode, address: String
    ) throws -> JoinRequest {
        try NewFile.requireFree(directory)
        let keys = try JoinRequest.Keys.random()
        let request = JoinRequest(
            network: network, name: name, isInitiative: isInitiative, legalName: legalName,
            country: country, address: address, keys: keys)
        if let violation = request.violation { throw ClientFailure.failed("\(violation)") }
        try keys.write(in: directory + "/keys", account: directory + "/keys/account.key")
        try Data(request.json.canonicalBytes + [UInt8(ascii: "\n")])
            .write(to: URL(fileURLWithPath: directory + "/join.json"))
        return request
    }
}

extension JoinRequest.Keys {
    static func random() throws -> Self {
        try Self(
            account: KeyFile.random(), vote: KeyFile.random(), tls: KeyFile.random(),
            log: KeyFile.random())
    }

    /// Writes the node's keys into a private folder, and the account's to a path of its own.
    func write(in folder: String, account path: String) throws {
        try NewFile.makePrivateDirectory(folder)
        try KeyFile.write(account, to: path)
        try KeyFile.write(vote, to: folder + "/vote.key")
        try KeyFile.write(tls, to: folder + "/tls.key")
        try KeyFile.write(log, to: folder + "/log.key")
    }
}
