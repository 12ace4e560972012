package import Client
package import Primitives

extension NodeClient {
    /// Nil if the key is unknown or was removed.
    package func validKey(_ key: PublicKey) async throws -> V1.Key? {
        try await find(.key(key)).flatMap { $0.validUntilEntry == nil ? $0 : nil }
    }

    /// The records of up to 200 keys, including removed ones, in one request.
    package func keys(_ keys: [PublicKey]) async throws -> [PublicKey: V1.Key] {
        guard !keys.isEmpty else { return [:] }
        return Dictionary(try await all(.keys(keys)).map { ($0.publicKey, $0) }) { $1 }
    }
}
