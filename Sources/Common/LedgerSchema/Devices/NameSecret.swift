package import Primitives

/// An owner's secret for hashing the names of its devices, so that strangers cannot test a guess.
///
/// A hash ends with the secret's ``suffix``. The ledger therefore shows which secret each device
/// needs, and a node that lacks one cannot mistake a registered name for a free one.
package struct NameSecret: Equatable, Sendable {
    /// The root that a request for secrets signs, as if they were a profile.
    package static let requestRoot: Digest = .sha256(Array("drec/name-secrets/v1".utf8))
    /// The last eight bytes of every hash with a secret: "drecname".
    private static let marker: UInt64 = 0x6472_6563_6E61_6D65

    /// The id of the members' seed from which the secret is derived.
    package let seedID: UInt64
    package let value: Digest

    package init(seed: Digest, owner: AccountID) {
        var payload: [UInt8] = Array("\0drec/name-secret/v1\0".utf8) + seed.bytes
        payload.append(bigEndian: owner.rawValue)
        seedID = Self.id(ofSeed: seed)
        value = .sha256(payload)
    }

    /// Nil unless the suffix is one that ``suffix`` returns.
    package init?(value: Digest, suffix: [UInt8]) {
        guard let hash = Digest(bytes: [UInt8](repeating: 0, count: 16) + suffix),
            let id = Self.seedID(in: hash)
        else { return nil }
        seedID = id
        self.value = value
    }

    package static func id(ofSeed seed: Digest) -> UInt64 {
        Digest.sha256(Array("\0drec/name-seed-id/v1\0".utf8) + seed.bytes).word0
    }

    /// Nil for a plain hash, which anybody can compute from the name.
    package static func seedID(in hash: Digest) -> UInt64? {
        hash.word3 == marker ? hash.word2 : nil
    }

    /// The last 16 bytes of every hash with this secret.
    package var suffix: [UInt8] {
        Array(Digest(words: (0, 0, seedID, Self.marker)).bytes.suffix(16))
    }

    /// The first 16 bytes of SHA-256(0x00 ‖ "drec/external-id/v1" ‖ 0x00 ‖ secret ‖ name), and then
    /// the suffix.
    package func hash(of name: [UInt8]) -> Digest {
        let full: Digest = .tagged(.externalID, value.bytes + name)
        return Digest(words: (full.word0, full.word1, seedID, Self.marker))
    }
}
