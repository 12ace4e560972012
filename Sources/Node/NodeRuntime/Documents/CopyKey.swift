import CSodium
import Ledger
import Primitives

/// Encrypts the second copy of a private document. One member stores the copy, another this key.
struct CopyKey: Sendable {
    static let byteCount: Int = 32
    /// The bytes that encryption adds to each chunk.
    static let overhead: Int = crypto_aead_xchacha20poly1305_ietf_abytes()

    let bytes: [UInt8]

    init(bytes: [UInt8]) { self.bytes = bytes }

    /// The salts of the fields make the key secret. It covers both holders, so a member that
    /// stores one copy and the key of another cannot read either.
    init(for document: Document, holders: [PublicKey]) {
        let purpose: [UInt8] = Array("drec/document-copy/v1".utf8)
        bytes = Digest.keyed(document.bytes, over: purpose + holders.flatMap(\.bytes)).bytes
    }

    /// Tells a stored key from the first part of a copy. Holders store both alike, but a document's
    /// encrypted fields are always longer: they have salts and the encryption's overhead.
    static func isKey(_ stored: [UInt8]) -> Bool { stored.count == byteCount }

    /// The names under which the holders store the copy and the key.
    var copyName: Digest { Digest.sha256([1] + bytes) }
    var keyName: Digest { Digest.sha256([2] + bytes) }

    func encrypt(_ chunk: [UInt8], part: Int, offset: Int) -> [UInt8] {
        var encrypted: [UInt8] = .zeros(chunk.count + Self.overhead)
        crypto_aead_xchacha20poly1305_ietf_encrypt(
            &encrypted, nil, chunk, UInt64(chunk.count), nil, 0, nil, nonce(part, offset), bytes)
        return encrypted
    }

    /// Nil if the chunk was changed, or belongs elsewhere.
    func decrypt(_ encrypted: [UInt8], part: Int, offset: Int) -> [UInt8]? {
        guard encrypted.count > Self.overhead, bytes.count == Self.byteCount else { return nil }
        var chunk: [UInt8] = Array(repeating: 0, count: encrypted.count - Self.overhead)
        let result: Int32 = crypto_aead_xchacha20poly1305_ietf_decrypt(
            &chunk, nil, nil, encrypted, UInt64(encrypted.count), nil, 0, nonce(part, offset), bytes
        )
        return result == 0 ? chunk : nil
    }

    /// The fields fix the contents of every chunk, so no nonce is used for two different ones.
    private func nonce(_ part: Int, _ offset: Int) -> [UInt8] {
        var nonce: [UInt8] = Array(repeating: 0, count: 8)
        nonce.append(bigEndian: UInt64(part))
        nonce.append(bigEndian: UInt64(offset))
        return nonce
    }
}
