import Ledger
import Primitives

/// The documents that one run has stored at the node, so that a new plan uploads only changed ones.
struct Uploads {
    private var roots: Set<Digest> = []
    private var clients: [PublicKey: DocumentClient] = [:]

    mutating func upload(_ steps: [Plan.Content]) async throws {
        for step in steps {
            guard let (draft, contents) = step.document, !roots.contains(contents.profile.root)
            else { continue }
            let key: any AccountKey = step.signer.keys[0]
            let client: DocumentClient =
                clients[key.publicKey] ?? DocumentClient(step.signer.client, key: key)
            clients[key.publicKey] = client
            _ = try await client.upload(
                contents, files: draft.files.map(\.bytes), as: step.signer.account)
            roots.insert(contents.profile.root)
        }
    }
}
