import Ledger
package import OffChainStore
package import Primitives

extension DocumentStore {
    /// The numbers of the documents whose fields or files do not match their hashes.
    ///
    /// Second copies are encrypted, so only a member that recovers one can check it.
    package func damagedDocuments(network: Digest) async throws -> [UInt64] {
        var damaged: [UInt64] = []
        for held in try await held(of: nil) where held.key == held.original {
            guard let number = held.number else { continue }
            if try await !isIntact(held.key, network: network) { damaged.append(number) }
        }
        return damaged.sorted()
    }

    private func isIntact(_ key: Key, network: Digest) async throws -> Bool {
        guard let document = Document(parsing: try await read(part: Self.fieldsPart, of: key)),
            document.commitment(network: network, author: key.author) == key.commitment
        else { return false }
        for file in document.distinctAttachments {
            let bytes: [UInt8] = try await read(part: document.part(file.hash).part, of: key)
            // A shorter one has not arrived yet.
            if bytes.count >= file.size, Digest.sha256(bytes) != file.hash { return false }
        }
        return true
    }
}
