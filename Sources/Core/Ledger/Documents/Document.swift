package import Primitives
package import Wire

/// The contents of a document: salted fields, which also state its kind and list its files.
package struct Document: Equatable, Sendable {
    /// A file that belongs to a document.
    package struct Attachment: Equatable, Sendable {
        package let name: String
        /// The purpose of the file, such as `ownership`; may be empty.
        package let slot: String
        package let size: Int
        package let hash: Digest

        package init(name: String, slot: String, size: Int, hash: Digest) {
            (self.name, self.slot, self.size, self.hash) = (name, slot, size, hash)
        }
    }

    /// Enough for a page's story and 10,000 devices with scattered numbers.
    package static let byteLimit: Int = 128 * 1_024
    /// Fits the frames that an observer may send.
    package static let chunkBytes: Int = 256 * 1_024
    package static let photos: (count: Int, bytes: Int) = (12, 350_000)
    package static let privateFiles: (count: Int, bytes: Int) = (20, 10_000_000)

    package let profile: Profile
    package let kind: ProtoDocumentKind
    package let attachments: [Attachment]
    /// The fields apart from the kind and the list of files.
    package let fields: [String: String]

    /// Nil if the kind or the list of files is invalid, or a limit is exceeded.
    package init?(parsing bytes: [UInt8]) {
        guard bytes.count <= Self.byteLimit, let profile = Profile(parsing: bytes) else {
            return nil
        }
        var fields: [String: String] = [:]
        for field in profile.fields { fields[field.name] = field.value }
        let name: String? = fields.removeValue(forKey: "kind")
        guard let kind = ProtoDocumentKind.allCases.dropFirst().first(where: { "\($0)" == name })
        else { return nil }
        let limit: (count: Int, bytes: Int) = kind == .page ? Self.photos : Self.privateFiles
        var attachments: [Attachment] = []
        while let text = fields.removeValue(forKey: "file.\(attachments.count)") {
            let parts: [Substring] = text.split(
                separator: ";", maxSplits: 3, omittingEmptySubsequences: false)
            guard attachments.count < limit.count, parts.count == 4,
                let hash = Digest(hex: String(parts[0])), let size = Int(parts[1]),
                (1...limit.bytes).contains(size)
            else { return nil }
            attachments.append(
                Attachment(name: String(parts[3]), slot: String(parts[2]), size: size, hash: hash))
        }
        self.profile = profile
        self.kind = kind
        self.attachments = attachments
        self.fields = fields
    }

    /// Empty fields are left out.
    package init?(
        _ kind: ProtoDocumentKind, fields: [String: String], attachments: [Attachment],
        salt: () -> [UInt8]
    ) {
        var all: [String: String] = fields.filter { !$0.value.isEmpty }
        all["kind"] = "\(kind)"
        for (index, file) in attachments.enumerated() {
            all["file.\(index)"] = "\(file.hash.hex);\(file.size);\(file.slot);\(file.name)"
        }
        guard let profile = Profile(fields: all.map { .init(name: $0, value: $1, salt: salt()) })
        else { return nil }
        self.init(parsing: profile.json.canonicalBytes)
    }

    package var bytes: [UInt8] { profile.json.canonicalBytes }

    /// Covers the author, so that copying another account's commitment opens nothing.
    package func commitment(network: Digest, author: AccountID) -> Digest {
        var payload: [UInt8] = network.bytes
        payload.append(bigEndian: author.rawValue)
        return Digest.tagged(.document, payload + profile.root.bytes)
    }

    /// Numbers that differ only in case are the same.
    package static func hash(ofInvoiceNumber number: String) -> Digest {
        Digest.sha256(Array(number.lowercased().utf8))
    }

    /// The root of a ``ProfileRequest`` that reads or uploads a document.
    ///
    /// It covers the TLS key of the user's node, so no other member can reuse the request.
    package static func requestRoot(_ purpose: HashTag, _ commitment: Digest, node: Digest)
        -> Digest
    {
        Digest.tagged(purpose, commitment.bytes + node.bytes)
    }
}
