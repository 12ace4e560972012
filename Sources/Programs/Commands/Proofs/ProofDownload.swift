import Client
import Foundation
import Primitives
import Verifier

/// Fetches a proof from a node into a file.
struct ProofDownload {
    let client: NodeClient
    private let subject: Resource<V1.Document>

    /// Nil unless the text is the id of something that can be proved.
    init?(of id: String, from client: NodeClient) {
        self.client = client
        switch Identifier(id) {
        case .drecs(let range): subject = .init(.holding(range))
        case .logEntry(let entry): subject = .init(.redemption(entry))
        case .account(let id): subject = .init(.account(id))
        case .device(let id): subject = .init(.device(id))
        default: return nil
        }
    }

    /// - Parameter earlier: the file of a checkpoint that the log is shown to go on from.
    /// - Throws: ``ClientFailure``.
    func bytes(
        goingOnFrom earlier: String? = nil, depth: ProofDepth? = nil, withCountry: Bool? = nil
    ) async throws -> [UInt8] {
        let size = try earlier.map { try CheckpointFile.load($0).size }
        return try await client.bytes(
            .proof(of: subject, after: size, depth: depth?.rawValue, withCountry: withCountry))
    }

    /// - Throws: ``ClientFailure``, also where there is such a file already.
    static func write(_ bytes: [UInt8], to file: String) throws {
        try NewFile.requireFree(file)
        do {
            try Data(bytes).write(to: URL(fileURLWithPath: file))
        } catch {
            throw ClientFailure.failed("cannot write \(file): \(SystemReason.of(error))")
        }
        Output.line("\(file), \(bytes.count) bytes; drec verify checks it")
    }
}
