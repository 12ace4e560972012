import Catalogue
import Consensus
import Foundation
import Gateway
import Ledger
import Peering
import Primitives
import Registry
import Store
import Wire

/// Documents between members. A private one travels only with a reader's signed request.
extension DocumentVault {
    /// The connected peers that may hold documents for this node.
    var sources: [PublicKey] {
        (gateway.peering?.peers ?? []).filter { peer in
            guard acceptsUploads, case .connected = peer.connection else { return false }
            return peer.role == .authority
                ? gateway.audience.mayAsk(peer.key) : gateway.audience.readers.contains(peer.key)
        }.map(\.key)
    }

    /// The fields, from this node's store or else from a peer.
    func obtain(
        _ record: DocumentRecord, _ authorization: String, from peers: [PublicKey]
    ) async throws -> Document {
        // A key with one role could otherwise commit to another role's document, as a page.
        let kind: ProtoDocumentKind = record.value.kind
        if let document = try await stored(record.key) {
            guard document.kind == kind else { throw DocumentError.unavailable }
            return document
        }
        let found: Document? = await mailbox.ask(
            peers, fetch(record, authorization), by: gateway.peering
        ) { chunk in
            guard let document = Document(parsing: Array(chunk.data)), document.kind == kind,
                document.commitment(network: gateway.network.hash, author: record.author)
                    == record.commitment
            else { return nil }
            return document
        }
        guard let found else { throw DocumentError.unavailable }
        try await keep(found, as: record.key, isUpload: false)
        try await store.update(committed: [record.key: (record.position, record.value.entry)])
        // It may have been withdrawn while it travelled.
        try await reconcile([record.number])
        return found
    }

    /// Makes sure that the store has a file.
    ///
    /// - Returns: its part in the store.
    @discardableResult
    func obtain(
        _ hash: Digest, of record: DocumentRecord, _ authorization: String, from peers: [PublicKey]
    ) async throws -> Int {
        let (part, size) = try await obtain(record, authorization, from: peers).part(hash)
        guard try await store.size(part: part, of: record.key) != size else { return part }
        var request: ProtoFetchDocument = fetch(record, authorization)
        request.file = Data(hash.bytes)
        let chunks: [Int: [UInt8]]? = await mailbox.ask(peers, request, by: gateway.peering) {
            await download(request, size: size, startingWith: $0)
        }
        guard let chunks else { throw DocumentError.unavailable }
        try await gateway.registry {
            try await store.remove(part: part, of: record.key)
            try await store.add(chunks, part: part, of: record.key)
        }
        return part
    }

    /// Nil unless the peer sends the complete file with the right hash.
    private func download(
        _ request: ProtoFetchDocument, size: Int, startingWith first: DocumentMailbox.Chunk
    ) async -> [Int: [UInt8]]? {
        var request: ProtoFetchDocument = request
        var (chunks, whole): ([Int: [UInt8]], [UInt8]) = ([:], [])
        var next: Data? = first.data
        while let data = next, data.count == min(Document.chunkBytes, size - whole.count) {
            chunks[whole.count] = Array(data)
            whole += data
            if whole.count == size {
                return Digest.sha256(whole) == Digest(bytes: request.file) ? chunks : nil
            }
            request.offset = UInt64(whole.count)
            next = await mailbox.ask([first.peer], request, by: gateway.peering) { $0.data }
        }
        return nil
    }

    private func fetch(_ record: DocumentRecord, _ authorization: String) -> ProtoFetchDocument {
        var fetch: ProtoFetchDocument = ProtoFetchDocument()
        fetch.document = record.position
        fetch.commitment = record.value.commitment
        if record.value.kind != .page { fetch.authorization = authorization }
        return fetch
    }

    /// Responds to a member's request; with an empty chunk if it cannot be served.
    func respond(to request: DocumentMailbox.Request) async {
        var response: ProtoDocumentChunk = ProtoDocumentChunk()
        response.id = request.fetch.id
        response.data = Data((try? await chunk(request.fetch, for: request.peer)) ?? [])
        gateway.peering?.send(
            PeerMessage.documentChunk(response.canonicalBytes).bytes, to: request.peer, lane: .bulk)
    }

    /// An authority relays between its own observers and the other authorities, and never between
    /// two of those, so no third member sees a document.
    private func chunk(_ fetch: ProtoFetchDocument, for peer: PublicKey) async throws -> [UInt8] {
        let audience: ProfileAudience = gateway.audience
        let isOwnObserver: Bool = audience.readers.contains(peer)
        var nodes: [Digest] = [isOwnObserver ? node : peer.words]
        if audience.source == peer {
            nodes += try gateway.store.authorities().members.compactMap { Digest(bytes: $0.tlsKey) }
        }
        // The reader's node may have seen the document's block a moment earlier.
        let status: NodeStatus = gateway.presentStatus
        if status.logSize <= fetch.document {
            _ = await gateway.head(beyond: status.height, withinMilliseconds: 2_000)
        }
        let record: DocumentRecord = try await readable(
            LogIndex(fetch.document), fetch.authorization, at: nodes)
        guard record.value.commitment == fetch.commitment else { return [] }
        let relays: [PublicKey] = sources.filter {
            $0 != peer && (isOwnObserver || audience.readers.contains($0))
        }
        guard let hash = Digest(bytes: fetch.file) else {
            return try await obtain(record, fetch.authorization, from: relays).bytes
        }
        let part: Int = try await obtain(hash, of: record, fetch.authorization, from: relays)
        return try await store.read(part: part, of: record.key, at: Int(clamping: fetch.offset))
    }
}
