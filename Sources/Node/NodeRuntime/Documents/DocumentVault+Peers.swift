import Consensus
import Foundation
import Gateway
import Ledger
import LedgerSchema
import OffChainStore
import Peering
import Primitives
import Store
import Wire

/// Documents between members. A private one travels only with a reader's signed request.
extension DocumentVault {
    /// The connected peers that may hold documents for this node.
    var sources: [PublicKey] { connections.map(\.peer) }

    /// The current connections with ``sources``.
    var connections: [PeerConnection] {
        (gateway.peering?.peers ?? []).filter { acceptsUploads && gateway.audience.mayAsk($0) }
            .map(PeerConnection.init)
    }

    /// The fields, from this node's store or else from a peer.
    func obtain(
        _ record: DocumentRecord, _ authorization: String, from peers: [PublicKey]
    ) async throws -> Document {
        if let document = try await intactFields(of: record) {
            // A key with one role could otherwise commit to another role's document, as a page.
            guard document.kind == record.value.kind else { throw DocumentError.unavailable }
            return document
        }
        let part: Part = Part(key: record.key, number: DocumentStore.fieldsPart)
        guard !notes.isLost(part) else { throw DocumentError.lost }
        func genuine(_ bytes: [UInt8]) -> Document? {
            Document(parsing: bytes).flatMap {
                $0.kind == record.value.kind && matches($0, record) ? $0 : nil
            }
        }
        let copied: Document? = await mailbox.ask(
            peers, fetch(record, authorization), by: gateway.peering
        ) { genuine(Array($0.data)) }
        let found: Document =
            if let copied { copied } else {
                try await recover(part, of: record, authorization, from: peers) { read in
                    await read(0).flatMap(genuine)
                }
            }
        try await keep(found, as: record.key, isUpload: false)
        if notes.isDamaged(part) { try await repair(part, with: [0: found.bytes]) }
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
        let (number, size) = try await obtain(record, authorization, from: peers).part(hash)
        let part: Part = Part(key: record.key, number: number)
        if try await store.size(part: number, of: record.key) == size, !notes.isDamaged(part) {
            return number
        }
        guard !notes.isLost(part) else { throw DocumentError.lost }
        var request: ProtoFetchDocument = fetch(record, authorization)
        request.file = Data(hash.bytes)
        let copied: [Int: [UInt8]]? = await mailbox.ask(peers, request, by: gateway.peering) {
            first in
            await Self.download(hash, size: size) { offset in
                guard offset > 0 else { return Array(first.data) }
                var next: ProtoFetchDocument = request
                next.offset = UInt64(offset)
                return await mailbox.ask([first.peer], next, by: gateway.peering) { Array($0.data) }
            }
        }
        let chunks: [Int: [UInt8]] =
            if let copied { copied } else {
                try await recover(part, of: record, authorization, from: peers) { read in
                    await Self.download(hash, size: size, read)
                }
            }
        try await repair(part, with: chunks)
        return number
    }

    /// Fetches the files that this node lacks. One that no peer has is left out.
    func obtainFiles(of record: DocumentRecord, _ authorization: String) async throws {
        guard try await !store.isComplete(record.key) else { return }
        for file in try await obtain(record, authorization, from: sources).attachments {
            do {
                try await obtain(file.hash, of: record, authorization, from: sources)
            } catch is DocumentError {
                continue
            }
        }
    }

    private func repair(_ part: Part, with chunks: [Int: [UInt8]]) async throws {
        try await gateway.registry {
            try await store.replace(part: part.number, of: part.key, by: chunks)
        }
        notes.noteIntact(part)
    }

    /// Nil unless the chunks make the complete file with the right hash.
    private static func download(_ hash: Digest, size: Int, _ read: (Int) async -> [UInt8]?) async
        -> [Int: [UInt8]]?
    {
        var chunks: [Int: [UInt8]] = [:]
        var hasher: SHA256Hasher = SHA256Hasher()
        for offset in stride(from: 0, to: size, by: Document.chunkBytes) {
            guard let chunk = await read(offset),
                chunk.count == min(Document.chunkBytes, size - offset)
            else { return nil }
            chunks[offset] = chunk
            hasher.update(Data(chunk))
        }
        return hasher.finalize() == hash ? chunks : nil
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
        let receiver: PublicKey
        switch request {
        case .fetch(let fetch, let peer):
            receiver = peer
            response.id = fetch.id
            response.data = Data((try? await chunk(fetch, for: peer)) ?? [])
        case .copy(let copy, let peer):
            receiver = peer
            response.id = copy.id
            response.data = (try? await answer(copy, of: peer))?.canonicalBytes ?? Data()
        }
        // The peer may have lost its seat while the response was prepared.
        let isSeated: Bool =
            gateway.peering?.peers.contains { $0.key == receiver && $0.role == .authority } == true
        guard isSeated || gateway.audience.readers.contains(receiver) else { return }
        gateway.peering?.send(
            PeerMessage.documentChunk(response.canonicalBytes).bytes, to: receiver, lane: .bulk)
    }

    /// The version of a document that a peer asks about.
    ///
    /// - Parameter authorization: a reader's request at that peer; nil if none is needed.
    func record(_ number: UInt64, _ commitment: Data, _ authorization: String?, for peer: PublicKey)
        async throws -> DocumentRecord
    {
        // The peer may have seen the document's block a moment earlier.
        let status: NodeStatus = gateway.presentStatus
        if status.logSize <= number {
            _ = await gateway.head(beyond: status.height, withinMilliseconds: 2_000)
        }
        let record: DocumentRecord = try await readable(
            LogIndex(number), authorization,
            at: gateway.audience.readers.contains(peer) ? node : peer.words)
        guard record.value.commitment == commitment else { throw DocumentError.unknown }
        return record
    }

    /// An authority relays between its own observers and the other authorities, and never between
    /// two of those, so no third member sees a document.
    private func chunk(_ fetch: ProtoFetchDocument, for peer: PublicKey) async throws -> [UInt8] {
        let audience: ProfileAudience = gateway.audience
        let isOwnObserver: Bool = audience.readers.contains(peer)
        // An observer's own authority has checked the reader, or makes the second copy.
        let record: DocumentRecord = try await record(
            fetch.document, fetch.commitment, audience.source == peer ? nil : fetch.authorization,
            for: peer)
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
