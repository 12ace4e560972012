package import Client
import Foundation
import Ledger
package import Primitives
import SwiftProtobuf
import Wire

/// A partner's database that a node asks for readings, through that database's own client.
package struct PartnerSource: Codable, Equatable, Sendable {
    package let name: String
    /// Whose devices the readings are of: `A5`.
    let owner: String
    /// The program and its arguments; no shell reads them.
    package let command: [String]
    /// Where it runs: names of files in it are as its operator typed them.
    package let folder: String
    package let everySeconds: UInt64
    /// How long readings may be on their way: they are asked for again for so long.
    package let lateSeconds: UInt64
    package let choices: ReadChoices
    /// A key of its own that may send readings and nothing else, closed by the portal's.
    let publicKey: String
    let seed: String

    package var account: AccountID { AccountID(argument: owner) ?? AccountID(0) }
    package var key: PublicKey? { PublicKey(hex: publicKey) }

    static func place(_ key: PublicKey) -> Seal.Place { Seal.Place(table: "source", id: key.hex) }

    /// What is wrong with a name; nil for a good one.
    package static func problem(inName name: String) -> String? {
        let known = name.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"),
                UInt8(ascii: "-"):
                true
            default: false
            }
        }
        return known && (1...40).contains(name.utf8.count)
            ? nil : "1 to 40 small letters, digits and hyphens, not \(name)"
    }
}

/// The list of sources. Verbs of the operator alone write it: no page and no request can name a
/// program that a node runs.
package struct PartnerSourceFile: Sendable {
    private static let byteLimit = 1_024 * 1_024

    package let path: String

    package init(folder: String) { path = folder + "/sources.json" }

    package func load() throws -> [PartnerSource] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        let bytes = try KeyFile.readFile(path, limit: PartnerSourceFile.byteLimit)
        do {
            return try JSONDecoder().decode([PartnerSource].self, from: Data(bytes))
        } catch {
            throw ClientFailure.failed("\(path) is not a list of sources")
        }
    }

    package func write(_ sources: [PartnerSource]) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try DurableFile.replace(path, with: Array(try encoder.encode(sources)), isSecret: true)
    }
}

extension Authenticator {
    /// Makes a source with a metering key of its own, which the ledger gets.
    package func makeSource(
        _ name: String, command: [String], folder: String, everySeconds: UInt64,
        lateSeconds: UInt64, _ choices: ReadChoices, by signer: Signer
    ) async throws -> PartnerSource {
        let key = try KeyFile.random()
        try await grant(key, .metering, by: signer, channel: .cli)
        let seed = Seal.encrypt(key.seed, nodeKey, at: PartnerSource.place(key.publicKey))
        return PartnerSource(
            name: name, owner: "\(signer.account)", command: command, folder: folder,
            everySeconds: everySeconds, lateSeconds: lateSeconds, choices: choices,
            publicKey: key.publicKey.hex, seed: seed.hex)
    }

    /// Takes a source's key from the ledger, where it still is.
    package func end(_ source: PartnerSource, by signer: Signer) async throws {
        guard let key = source.key, try await client.validKey(key) != nil else { return }
        _ = try await signer.submit(
            .changeKeys(.with { $0.remove = [Data(key.bytes)] }), channel: .cli)
    }

    func signingKey(of source: PartnerSource) -> SigningKey? {
        guard let key = source.key, let seed = [UInt8](hex: source.seed) else { return nil }
        return signingKey(seed, at: PartnerSource.place(key))
    }
}
