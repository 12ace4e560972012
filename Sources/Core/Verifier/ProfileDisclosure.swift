import Merkle
package import Primitives

/// Some fields of an off-chain profile with the proof of the device or account that committed to
/// it: whoever is given it sees these fields, and that they are genuine, and no other.
package struct ProfileDisclosure: Sendable {
    /// One field, with the path to the profile's root.
    package struct Field: Equatable, Sendable {
        package let name: String
        package let value: String
        /// 16 random bytes, in hexadecimal digits, that hide the value of a field from guessing.
        let salt: String
        let position: UInt64
        let inclusion: [Digest]

        package init(
            name: String, value: String, salt: [UInt8], position: Int, inclusion: [Digest]
        ) {
            self.name = name
            self.value = value
            self.salt = salt.hex
            self.position = UInt64(position)
            self.inclusion = inclusion
        }

        fileprivate init(_ value: CanonicalJSON, _ path: String) throws(ProofFailure) {
            let members = try ProofMembers(
                value, path, ["inclusion", "name", "position", "salt", "value"])
            name = try members.string("name")
            self.value = try members.string("value")
            salt = try members.string("salt")
            position = try members.number("position")
            inclusion = try members.digests("inclusion")
        }

        fileprivate var json: CanonicalJSON {
            [
                "inclusion": .string(Base64.encode(inclusion.flatMap(\.bytes))),
                "name": .string(name), "position": .unsigned(position), "salt": .string(salt),
                "value": .string(value),
            ]
        }
    }

    private static let mediaType = "application/vnd.drec.disclosure.v1+json"
    /// What a file begins with, and no proof file does.
    private static let beginning = Array(#"{"count":"#.utf8)

    /// Of all fields of the profile.
    private let count: UInt64
    package let fields: [Field]
    /// The proof file.
    let proof: [UInt8]

    package init(_ fields: [Field], of count: Int, proof: [UInt8]) {
        self.count = UInt64(count)
        self.fields = fields
        self.proof = proof
    }

    package var bytes: [UInt8] {
        let json: CanonicalJSON = [
            "count": .unsigned(count), "fields": .array(fields.map(\.json)),
            "mediaType": .string(ProfileDisclosure.mediaType),
            "proof": .string(Base64.encode(proof)),
        ]
        return json.canonicalBytes
    }

    /// Nil for other files.
    ///
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/format``.
    init?(in bytes: [UInt8]) throws(ProofFailure) {
        guard bytes.starts(with: ProfileDisclosure.beginning) else { return nil }
        let value: CanonicalJSON
        do {
            value = try CanonicalJSON(parsing: bytes, limit: ProofFile.byteLimit)
        } catch {
            throw ProofFailure(.format, error.description)
        }
        guard value.canonicalBytes == bytes else {
            throw ProofFailure(.format, "not in canonical form")
        }
        let members = try ProofMembers(value, "", ["count", "fields", "mediaType", "proof"])
        guard try members.string("mediaType") == ProfileDisclosure.mediaType else {
            throw ProofFailure(.format, "mediaType: must be \(ProfileDisclosure.mediaType)")
        }
        count = try members.number("count")
        fields = try members.list("fields") { value, path throws(ProofFailure) in
            try Field(value, path)
        }
        guard !fields.isEmpty else { throw ProofFailure(.format, "fields: none") }
        proof = Array(try members.data("proof"))
    }

    /// Whether a root stands for all of the fields.
    func isCommitted(to root: Digest?) -> Bool {
        guard let root else { return false }
        return fields.allSatisfy { field in
            let entry: CanonicalJSON = [
                .string(field.salt), .string(field.name), .string(field.value),
            ]
            return LogProof.verifyInclusion(
                of: LogHash.leaf(entry.canonicalBytes), at: field.position, size: count,
                proof: field.inclusion, root: root)
        }
    }
}
