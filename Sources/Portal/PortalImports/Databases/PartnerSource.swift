package import Client
import Foundation
import PortalCore
package import Primitives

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
    private(set) var publicKey: String = ""
    private(set) var seed: String = ""

    /// A source that has no key yet.
    package init(
        name: String, account: AccountID, command: [String], folder: String, everySeconds: UInt64,
        lateSeconds: UInt64, choices: ReadChoices
    ) {
        self.name = name
        owner = "\(account)"
        self.command = command
        self.folder = folder
        self.everySeconds = everySeconds
        self.lateSeconds = lateSeconds
        self.choices = choices
    }

    mutating func take(_ key: PersonKey) {
        publicKey = key.publicKey.hex
        seed = key.seed.hex
    }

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

    private let note: @Sendable (String) -> Void

    /// - Parameter note: is told of a wait for another process.
    package init(folder: String, note: @escaping @Sendable (String) -> Void = { _ in }) {
        path = folder + "/sources.json"
        self.note = note
    }

    package func load() throws -> [PartnerSource] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        let bytes = try KeyFile.readFile(path, limit: PartnerSourceFile.byteLimit)
        do {
            return try JSONDecoder().decode([PartnerSource].self, from: Data(bytes))
        } catch {
            throw ClientFailure.failed("\(path) is not a list of sources")
        }
    }

    /// Changes the list, which one process at a time does.
    func change(_ body: (inout [PartnerSource]) -> Void) async throws {
        let lock: FileLock = try await FileLock(
            waitingFor: path + ".lock", of: "change of sources", note: note)
        var sources: [PartnerSource] = try load()
        body(&sources)
        try write(sources)
        withExtendedLifetime(lock) {}
    }

    private func write(_ sources: [PartnerSource]) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try DurableFile.replace(path, with: Array(try encoder.encode(sources)), isSecret: true)
    }
}

extension Keyring {
    func open(_ source: PartnerSource) async throws -> SigningKey? {
        guard let key = source.key, let seed = [UInt8](hex: source.seed) else { return nil }
        return try await open(seed, at: PartnerSource.place(key))
    }
}
