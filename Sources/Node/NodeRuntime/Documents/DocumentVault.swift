import FairShares
import Foundation
import Gateway
import Ledger
import LedgerSchema
import OffChainStore
import Primitives
import Store
import Wire

/// Stores and serves documents. Every read is checked against the chain's present state.
struct DocumentVault: DocumentGateway {
    typealias Part = DocumentNotes.Part

    /// Re-encoded photos are cached as further parts of their page.
    private static let cachedParts: (large: Int, small: Int) = (
        DocumentStore.firstCachedPart, 2 * DocumentStore.firstCachedPart
    )

    let gateway: NodeGateway
    let settings: DocumentSettings
    let mailbox: DocumentMailbox
    let notes: DocumentNotes
    /// An observer uses its member's key, since the other authorities answer only that one.
    let node: Digest
    /// False for an observer without a member, from which no reader could fetch.
    let acceptsUploads: Bool

    var store: DocumentStore { settings.store }

    // MARK: Uploads

    func upload(_ document: Document, of author: AccountID, authorization: String) async throws {
        let key: DocumentStore.Key = DocumentStore.Key(
            author, document.commitment(network: gateway.network.hash, author: author))
        try await authorise(authorization, .documentUpload, key, document.kind, for: [author])
        guard acceptsUploads else {
            throw DocumentError.refused("This observer has no member: set profilesFrom.")
        }
        guard document.kind != .page || ProjectPresentation(document.fields) != nil else {
            throw DocumentError.refused("A field of the page is missing or beyond its limit.")
        }
        try await keep(document, as: key, isUpload: true)
    }

    func keep(_ document: Document, as key: DocumentStore.Key, isUpload: Bool) async throws {
        do {
            try await gateway.registry {
                try await store.add(
                    document.bytes, as: key,
                    fileBytes: document.distinctAttachments.reduce(0) { $0 + $1.size },
                    isPublic: document.kind == .page, isUpload: isUpload, at: gateway.now)
            }
        } catch let exceeded as ShareExceeded {
            // The API documents 422 for a refused upload, also if a share is the reason.
            throw DocumentError.refused(exceeded.description)
        }
    }

    func upload(_ chunk: FileChunk, authorization: String) async throws {
        let key: DocumentStore.Key = DocumentStore.Key(chunk.author, chunk.commitment)
        guard let document = try await stored(key) else { throw DocumentError.forbidden }
        try await authorise(authorization, .documentUpload, key, document.kind, for: [key.author])
        let (part, size) = try document.part(chunk.file)
        guard chunk.offset < size, chunk.offset.isMultiple(of: Document.chunkBytes),
            chunk.bytes.count == min(Document.chunkBytes, size - chunk.offset)
        else { throw DocumentError.refused("Send the file in chunks of 256 KiB.") }
        try await gateway.registry {
            try await store.add([chunk.offset: chunk.bytes], part: part, of: key)
            guard try await store.size(part: part, of: key) == size,
                try await Digest.sha256(store.read(part: part, of: key)) != chunk.file
            else { return }
            try await store.replace(part: part, of: key, by: [:])
            throw DocumentError.refused("The file does not match its hash.")
        }
    }

    // MARK: Reads

    func contents(of number: LogIndex, authorization: String) async throws -> Document {
        let record: DocumentRecord = try await readable(number, authorization)
        let document: Document = try await obtain(record, authorization, from: sources)
        if !document.attachments.isEmpty, try await !store.isComplete(record.key) {
            notes.download(record, authorization)
        }
        return document
    }

    func file(_ hash: Digest, of number: LogIndex, authorization: String) async throws -> [UInt8] {
        let record: DocumentRecord = try await readable(number, authorization)
        // The second attempt replaces a damaged file.
        for _ in 0..<2 {
            let part: Int = try await obtain(hash, of: record, authorization, from: sources)
            if let bytes = try await intactFile(hash, part: part, of: record) { return bytes }
        }
        throw DocumentError.unavailable
    }

    func messages(numbered number: Digest, of author: AccountID, authorization: String) async throws
        -> (messages: [LogIndex], checkedBefore: UInt64)
    {
        try await authorise(
            authorization, .documentReading, .init(author, number), .message, for: [author])
        return try await search(invoiceNumber: number, of: author)
    }

    func heldContents(of number: LogIndex) async throws -> Document? {
        try await gateway.awaitErasures()
        guard let record: DocumentRecord = try await gateway.item(number.rawValue),
            !record.value.isErased(at: gateway.now)
        else { return nil }
        return try await stored(record.key)
    }

    func photo(_ hash: Digest, of page: LogIndex, isSmall: Bool) async throws -> [UInt8] {
        let record: DocumentRecord = try await readable(page, "")
        // Anybody may ask, so a missing photo causes no requests to other members.
        let part: Int = try await obtain(hash, of: record, "", from: [])
        let cache: Int = part + (isSmall ? Self.cachedParts.small : Self.cachedParts.large)
        var photo: [UInt8] = try await store.read(part: cache, of: record.key)
        if photo.isEmpty {
            // One byte records that it is invalid, so that it is decoded only once.
            photo =
                try await settings.encodePhoto(store.read(part: part, of: record.key), isSmall) ?? [
                    0
                ]
            try await gateway.registry {
                try await store.add([0: photo], part: cache, of: record.key)
            }
        }
        guard photo.count > 1 else { throw DocumentError.unknown }
        return photo
    }

    func stored(_ key: DocumentStore.Key) async throws -> Document? {
        try await gateway.registry {
            Document(parsing: try await store.read(part: DocumentStore.fieldsPart, of: key))
        }
    }

    func matches(_ document: Document, _ record: DocumentRecord) -> Bool {
        document.commitment(network: gateway.network.hash, author: record.author)
            == record.commitment
    }

    /// Nil if this node lacks the fields, or they are damaged.
    func intactFields(of record: DocumentRecord) async throws -> Document? {
        let bytes: [UInt8] = try await gateway.registry {
            try await store.read(part: DocumentStore.fieldsPart, of: record.key)
        }
        if let document = Document(parsing: bytes), matches(document, record) { return document }
        if !bytes.isEmpty {
            notes.noteDamaged(Part(key: record.key, number: DocumentStore.fieldsPart), of: record)
        }
        return nil
    }

    /// Nil if a stored file is damaged, or was erased just now.
    func intactFile(_ hash: Digest, part: Int, of record: DocumentRecord) async throws -> [UInt8]? {
        let bytes: [UInt8] = try await store.read(part: part, of: record.key)
        if Digest.sha256(bytes) == hash { return bytes }
        if !bytes.isEmpty { notes.noteDamaged(Part(key: record.key, number: part), of: record) }
        return nil
    }

    /// - Parameters:
    ///   - authorization: nil for a member that needs none.
    ///   - requester: the key that the request must name; nil for this node's.
    func readable(
        _ number: LogIndex, _ authorization: String?, at requester: Digest? = nil
    ) async throws -> DocumentRecord {
        try await gateway.awaitErasures()
        guard let record: DocumentRecord = try await gateway.item(number.rawValue) else {
            throw DocumentError.unknown
        }
        if record.value.kind != .page, let authorization {
            try await authorise(
                authorization, .documentReading, record.key, record.value.kind,
                for: record.value.parties, at: requester)
        }
        guard !record.value.isErased(at: gateway.now) else { throw DocumentError.erased }
        return record
    }

    private func authorise(
        _ authorization: String, _ purpose: HashTag, _ key: DocumentStore.Key,
        _ kind: ProtoDocumentKind, for accounts: [AccountID], at requester: Digest? = nil
    ) async throws {
        let root: Digest = Document.requestRoot(purpose, key.commitment, node: requester ?? node)
        guard let request = ProfileRequest(authorization: authorization, root: root),
            request.isValid(network: gateway.network.hash, at: gateway.now),
            try await gateway.read({ try $0.permits(request.key, kind, forAnyOf: accounts) })
        else { throw DocumentError.forbidden }
    }
}

extension DocumentRecord {
    var key: DocumentStore.Key { DocumentStore.Key(author, commitment) }
}

extension Document {
    /// A file that is attached twice is stored once.
    var distinctAttachments: [Attachment] {
        var seen: Set<Digest> = []
        return attachments.filter { seen.insert($0.hash).inserted }
    }

    /// The number under which a file is stored, and its size.
    func part(_ hash: Digest) throws -> (part: Int, size: Int) {
        guard let index = attachments.firstIndex(where: { $0.hash == hash }) else {
            throw DocumentError.unknown
        }
        return (DocumentStore.fieldsPart + 1 + index, attachments[index].size)
    }
}
