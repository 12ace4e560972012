import Client
import Primitives

/// Which block the proofs of a directory are of at least, and whether they are all there.
struct ExportMark {
    private static let path = "/export.json"
    private static let format = "drec-export-1"
    private static let limit = 64 * 1_024

    private struct Saved: Decodable {
        let format: String
        let network: Digest
        let height: UInt64
        let complete: Bool
    }

    private let network: Digest
    private(set) var height: UInt64 = 0
    var isComplete = true

    /// As an earlier export left it.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` where the directory is of something else.
    init(in directory: ExportDirectory, network: Digest) throws {
        self.network = network
        guard let bytes = try directory.bytes(ExportMark.path, limit: ExportMark.limit) else {
            return
        }
        guard let value = try? CanonicalJSON(parsing: bytes, limit: ExportMark.limit),
            let saved = try? value.decoded(as: Saved.self), saved.format == ExportMark.format,
            saved.network == network
        else {
            throw ClientFailure.failed(
                "\(directory.place(of: ExportMark.path)) does not belong to this network")
        }
        height = saved.height
        isComplete = saved.complete
    }

    /// Resumes an interrupted export, or starts a new one at the node's last block.
    mutating func begin(_ client: NodeClient) async throws {
        guard isComplete else { return }
        let newest = try await client.awaitedValue(.status).height.rawValue
        guard newest >= height else {
            throw ClientFailure.failed("the node is behind what was exported, block \(height)")
        }
        height = newest
        isComplete = false
    }

    func save(in directory: ExportDirectory) throws {
        let value: CanonicalJSON = [
            "format": .string(ExportMark.format), "network": .string(network.hex),
            "height": .unsigned(height), "complete": .boolean(isComplete),
        ]
        try directory.write(value.canonicalBytes, to: ExportMark.path)
    }
}
