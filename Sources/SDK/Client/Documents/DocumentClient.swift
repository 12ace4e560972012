package import Ledger
import LedgerSchema
import Localization
package import Primitives
import Synchronization
import Wire

/// A document with its contents, as far as they could be read.
package struct OpenedDocument: Sendable {
    /// The result of reading it.
    package enum Status: String, CaseIterable, Decodable, Sendable {
        case found, unknown, erased, forbidden, unavailable
    }

    package let header: V1.DocumentHeader
    package let status: Status
    /// Whether it is unavailable because no member has a copy.
    package fileprivate(set) var isLost: Bool = false
    /// Checked against the chain's commitment.
    package let contents: Document?
    /// Those of the contents, with references to earlier steps as their entries' numbers.
    package let fields: [String: String]

    /// Contents that do not match the commitment count as unavailable.
    package init(
        _ header: V1.DocumentHeader, _ json: CanonicalJSON?, network: Digest,
        status: Status = .found
    ) {
        let parsed: Document? = json.flatMap { Document(parsing: $0.canonicalBytes) }
        let isGenuine: Bool =
            parsed?.commitment(network: network, author: header.author) == header.commitment
        self.header = header
        self.status = status == .found && !isGenuine ? .unavailable : status
        contents = isGenuine ? parsed : nil
        fields = DocumentDraft.resolving(contents?.fields ?? [:], at: header.number)
    }
}

/// Uploads and reads the contents of documents, with requests that one key signs.
package final class DocumentClient: Sendable {
    private struct Node: V1.Response {
        let network: Digest
        let node: Digest
    }

    private struct Contents: V1.Response {
        struct Item: V1.Response {
            let status: OpenedDocument.Status
            let contents: CanonicalJSON?
            let lost: Bool?
        }

        let documents: [Item]
    }

    private struct Numbered: V1.Response {
        let messages: [LogIndex]
    }

    private let client: NodeClient
    private let key: any AccountKey
    private let known: Mutex<Node?> = Mutex(nil)

    package init(_ client: NodeClient, key: any AccountKey) {
        self.client = client
        self.key = key
    }

    package func network() async throws -> Digest { try await node().network }

    /// Stores a document durably at the node, which must precede the commitment to it.
    ///
    /// - Parameter files: in the order of the document's attachments.
    /// - Returns: the commitment.
    package func upload(_ document: Document, files: [[UInt8]], as author: AccountID) async throws
        -> Digest
    {
        try await client.requireWorkingRules()
        let commitment: Digest = document.commitment(network: try await network(), author: author)
        try await send(
            .put, MemberResource.contents + "?author=\(author)", document.bytes,
            signed: authorization(.documentUpload, commitment))
        for (attachment, bytes) in zip(document.attachments, files) {
            for offset in stride(from: 0, to: bytes.count, by: Document.chunkBytes) {
                try await send(
                    .put,
                    MemberResource.file(attachment.hash)
                        + "?author=\(author)&commitment=\(commitment)"
                        + "&offset=\(offset)", Array(bytes[offset...].prefix(Document.chunkBytes)),
                    type: "application/octet-stream",
                    signed: authorization(.documentUpload, commitment))
            }
        }
        return commitment
    }

    /// One result for each header.
    package func open(_ headers: [V1.DocumentHeader]) async throws -> [OpenedDocument] {
        let resource: Resource<Contents> = Resource(MemberResource.resolvedContents)
        var opened: [OpenedDocument] = []
        for batch in headers.batched(upTo: V1.pageLimit) {
            var wanted: [CanonicalJSON] = []
            for header in batch {
                let signed: String = try await authorization(.documentReading, header.commitment)
                wanted.append([
                    "number": .unsigned(header.number.rawValue), "authorization": .string(signed),
                ])
            }
            let body: CanonicalJSON = ["documents": .array(wanted)]
            let found: Contents = try await resource.decode(
                send(.post, resource.path, body.canonicalBytes))
            guard found.documents.count == batch.count else {
                throw ClientFailure.failed("the node returned another number of documents")
            }
            let network: Digest = try await network()
            opened += zip(batch, found.documents).map { header, item in
                var document: OpenedDocument = OpenedDocument(
                    header, item.contents, network: network, status: item.status)
                document.isLost = item.lost == true
                return document
            }
        }
        return opened
    }

    /// An author's messages that may have an invoice number.
    package func messages(numbered number: String, of author: AccountID) async throws
        -> [OpenedDocument]
    {
        let hash: Digest = Document.hash(ofInvoiceNumber: number)
        let resource: Resource<Numbered> = .init(MemberResource.invoiceNumber(hash))
        let bytes: [UInt8] = try await send(
            .get, resource.path + "?author=\(author)", signed: authorization(.documentReading, hash)
        )
        let found: Numbered = try resource.decode(bytes)
        var headers: [V1.DocumentHeader] = []
        if found.messages.count < V1.pageLimit {
            for number in found.messages { headers.append(try await client.get(.document(number))) }
        } else {
            // A node that is new to this author has read none of its messages.
            headers = try await client.all(.documents(author: author, kind: .message))
        }
        return try await open(headers)
    }

    package func file(_ file: Document.Attachment, of header: V1.DocumentHeader) async throws
        -> [UInt8]
    {
        let bytes: [UInt8] = try await send(
            .get, MemberResource.file(file.hash) + "?document=\(header.number.rawValue)",
            signed: authorization(.documentReading, header.commitment))
        guard Digest.sha256(bytes) == file.hash else {
            throw ClientFailure.failed("the node returned a file with another hash")
        }
        return bytes
    }

    private func node() async throws -> Node {
        if let node = known.withLock({ $0 }) { return node }
        let resource: Resource<Node> = Resource(MemberResource.contents)
        let node: Node = try await resource.decode(send(.get, resource.path))
        known.withLock { $0 = node }
        return node
    }

    private func authorization(_ purpose: HashTag, _ commitment: Digest) async throws -> String {
        let node: Node = try await node()
        return try ProfileRequest(
            root: Document.requestRoot(purpose, commitment, node: node.node),
            time: client.clock.now,
            network: node.network, signedBy: key
        ).authorization
    }

    @discardableResult
    private func send(
        _ method: NodeRequest.Method, _ path: String, _ body: [UInt8]? = nil,
        type: String = "application/json", signed: String? = nil
    ) async throws -> [UInt8] {
        let answer: NodeClient.Answer = try await client.send(
            method, client.memberURL + path, body: body, type: body == nil ? nil : type,
            authorization: signed)
        guard [200, 204].contains(answer.status) else { throw client.failure(answer, path) }
        return answer.bytes
    }
}
