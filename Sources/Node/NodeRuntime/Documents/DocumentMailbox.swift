import Consensus
import Foundation
import Peering
import Primitives
import SwiftProtobuf
import Synchronization
import Wire

/// Members' requests for chunks of documents, and their responses to this node's requests.
final class DocumentMailbox: Sendable {
    /// A member's request, with its sender.
    enum Request: Sendable {
        case fetch(ProtoFetchDocument, PublicKey)
        case copy(ProtoCopyRequest, PublicKey)
    }

    typealias Chunk = (data: Data, peer: PublicKey)

    /// Further requests are dropped, and their senders time out.
    private static let queueLimit: Int = 256
    private static let timeout: Duration = .seconds(10)

    let requests: AsyncStream<Request>
    private let queue: AsyncStream<Request>.Continuation
    private let lastID: Atomic<UInt64> = Atomic(0)
    private let open: Mutex<[UInt64: (peers: Set<PublicKey>, AsyncStream<Chunk>.Continuation)]> =
        Mutex([:])

    init() {
        (requests, queue) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingOldest(Self.queueLimit))
    }

    /// - Returns: false if the message is malformed.
    func take(_ message: PeerMessage, from peer: PublicKey) -> Bool {
        switch message {
        case .documentRequest(let bytes):
            guard let fetch = try? ProtoFetchDocument(canonical: bytes, limit: 1_024), fetch.id > 0
            else { return false }
            queue.yield(.fetch(fetch, peer))
        case .documentCopy(let bytes):
            guard let copy = try? ProtoCopyRequest(canonical: bytes, limit: bytes.count),
                copy.id > 0
            else { return false }
            queue.yield(.copy(copy, peer))
        case .documentChunk(let bytes):
            guard let chunk = try? ProtoDocumentChunk(canonical: bytes, limit: bytes.count) else {
                return false
            }
            open.withLock { open in
                guard open[chunk.id]?.peers.remove(peer) != nil else { return }
                open[chunk.id]?.1.yield((chunk.data, peer))
            }
        default: return false
        }
        return true
    }

    /// Sends a request to several peers, and returns the first result that a response leads to.
    func ask<Result: Sendable>(
        _ peers: [PublicKey], _ fetch: ProtoFetchDocument, by peering: PeeringService?,
        accept: (Chunk) async -> Result?
    ) async -> Result? {
        var fetch: ProtoFetchDocument = fetch
        fetch.id = lastID.add(1, ordering: .relaxed).newValue
        return await send(
            .documentRequest(fetch.canonicalBytes), fetch.id, to: peers, peering, accept)
    }

    /// The responses of the peers that neither refuse the request nor time out.
    func ask(_ peers: [PublicKey], _ request: ProtoCopyRequest, by peering: PeeringService?) async
        -> [PublicKey: ProtoCopyResponse]
    {
        var request: ProtoCopyRequest = request
        request.id = lastID.add(1, ordering: .relaxed).newValue
        var responses: [PublicKey: ProtoCopyResponse] = [:]
        _ = await send(.documentCopy(request.canonicalBytes), request.id, to: peers, peering) {
            chunk -> Bool? in
            responses[chunk.peer] = try? ProtoCopyResponse(
                canonical: chunk.data, limit: chunk.data.count)
            return nil
        }
        return responses
    }

    private func send<Result: Sendable>(
        _ message: PeerMessage, _ id: UInt64, to peers: [PublicKey], _ peering: PeeringService?,
        _ accept: (Chunk) async -> Result?
    ) async -> Result? {
        guard !peers.isEmpty else { return nil }
        let (stream, continuation) = AsyncStream<Chunk>.makeStream()
        open.withLock { $0[id] = (Set(peers), continuation) }
        defer { open.withLock { $0[id] = nil } }
        for peer in peers { peering?.send(message.bytes, to: peer, lane: .bulk) }
        return await withDiscardingTaskGroup { group in
            group.addTask {
                try? await Task.sleep(for: Self.timeout)
                continuation.finish()
            }
            defer { group.cancelAll() }
            for await chunk in stream.prefix(peers.count) where !chunk.data.isEmpty {
                if let result = await accept(chunk) { return result }
            }
            return nil
        }
    }
}
