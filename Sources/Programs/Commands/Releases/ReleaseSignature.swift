import Client
import Foundation
import Primitives

/// A member's signature on the hash of a package, as it is kept in a file beside the package.
struct ReleaseSignature: Codable {
    private static let currentFormat: String = "drec-release-signature-1"
    private static let byteLimit: Int = 4_096

    let format: String
    let network: Digest
    let account: AccountID
    let sha256: Digest
    let publicKey: PublicKey
    private var signature: String

    init(signing sha256: Digest, on network: Digest, for account: AccountID, key: any AccountKey)
        throws
    {
        format = Self.currentFormat
        self.network = network
        self.account = account
        self.sha256 = sha256
        publicKey = key.publicKey
        signature = ""
        signature = try key.signature(.release, payload).bytes.hex
    }

    /// Reads a file, and checks that the key in it has signed the rest.
    static func load(_ path: String) throws -> ReleaseSignature {
        guard let status = FileStatus(path: path) else {
            throw ClientFailure.failed("there is no such file")
        }
        // A pipe would keep the command waiting for its writer.
        guard status.kind == .file else { throw ClientFailure.failed("it is not a file") }
        let bytes: [UInt8] = try KeyFile.readStart(of: path, count: byteLimit + 1)
        guard bytes.count <= byteLimit,
            let file = try? JSONDecoder().decode(ReleaseSignature.self, from: Data(bytes)),
            file.format == currentFormat
        else { throw ClientFailure.failed("it is damaged, or not from drec release sign") }
        guard let signed = [UInt8](hex: file.signature), let signature = Signature(bytes: signed),
            file.publicKey.verifies(signature, .release, file.payload)
        else { throw ClientFailure.failed("it was changed after it was signed") }
        return file
    }

    func write(to path: String) throws {
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
        try NewFile.write(Array(try encoder.encode(self)) + [UInt8(ascii: "\n")], to: path)
    }

    static func path(of account: AccountID, beside file: String) -> String {
        "\(file).\(account).sig"
    }

    /// The signatures that are named after a package, whoever made them.
    static func paths(beside file: String) throws -> [String] {
        let url: URL = URL(fileURLWithPath: file)
        let name: String = url.lastPathComponent
        let names: [String] = try FileManager.default.contentsOfDirectory(
            atPath: url.deletingLastPathComponent().path)
        return names.filter { $0.hasPrefix(name + ".") && $0.hasSuffix(".sig") }.sorted()
            .map { file + String($0.dropFirst(name.count)) }
    }

    private var payload: [UInt8] {
        var bytes: [UInt8] = network.bytes
        bytes.append(bigEndian: account.rawValue)
        return bytes + sha256.bytes
    }
}
