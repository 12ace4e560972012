import CSodium
import Primitives

/// Encryption of secrets in the portal's database, by libsodium's XChaCha20-Poly1305.
package enum Seal {
    static let keyByteCount = 32

    /// The row that holds a secret. It is authenticated, so a copy in another row does not decrypt.
    package struct Place {
        package let table: String
        package let id: String

        package init(table: String, id: String) {
            self.table = table
            self.id = id
        }

        fileprivate var bytes: [UInt8] {
            Array("drec/portal/v1".utf8) + [0] + Array(table.utf8) + [0] + Array(id.utf8)
        }
    }

    package static func random(_ count: Int = keyByteCount) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: count)
        randombytes_buf(&bytes, count)
        return bytes
    }

    /// Returns a nonce followed by the ciphertext.
    package static func encrypt(_ bytes: [UInt8], _ key: [UInt8], at place: Place) -> [UInt8] {
        let nonce = random(crypto_aead_xchacha20poly1305_ietf_npubbytes())
        var ciphertext = [UInt8](
            repeating: 0, count: bytes.count + crypto_aead_xchacha20poly1305_ietf_abytes())
        let data = place.bytes
        // No input makes this fail.
        crypto_aead_xchacha20poly1305_ietf_encrypt(
            &ciphertext, nil, bytes, UInt64(bytes.count), data, UInt64(data.count), nil, nonce, key)
        return nonce + ciphertext
    }

    /// Nil if the key is wrong, or the bytes were changed or moved.
    package static func decrypt(_ sealed: [UInt8], _ key: [UInt8], at place: Place) -> [UInt8]? {
        let nonceCount = crypto_aead_xchacha20poly1305_ietf_npubbytes()
        let overhead = nonceCount + crypto_aead_xchacha20poly1305_ietf_abytes()
        guard sealed.count >= overhead, key.count == keyByteCount else { return nil }
        let nonce = Array(sealed.prefix(nonceCount))
        let ciphertext = Array(sealed.dropFirst(nonceCount))
        var plaintext = [UInt8](repeating: 0, count: sealed.count - overhead)
        let data = place.bytes
        let result = crypto_aead_xchacha20poly1305_ietf_decrypt(
            &plaintext, nil, nil, ciphertext, UInt64(ciphertext.count), data, UInt64(data.count),
            nonce, key)
        return result == 0 ? plaintext : nil
    }
}

/// The Argon2id parameters that derive a key from a password, in about 0.1 s and 64 MiB.
struct PasswordCost: Equatable {
    let salt: [UInt8]
    let passes: UInt64
    let memoryBytes: Int

    static let passes: UInt64 = 3
    static let memoryBytes = 64 * 1_024 * 1_024

    init(salt: [UInt8], passes: UInt64, memoryBytes: Int) {
        self.salt = salt
        self.passes = passes
        self.memoryBytes = memoryBytes
    }

    /// For a new password.
    init() {
        self.init(
            salt: Seal.random(crypto_pwhash_saltbytes()), passes: PasswordCost.passes,
            memoryBytes: PasswordCost.memoryBytes)
    }

    /// Nil if memory is short. It blocks, so call it through ``PasswordHasher``.
    func key(of password: String) -> [UInt8]? {
        guard salt.count == crypto_pwhash_saltbytes() else { return nil }
        var key = [UInt8](repeating: 0, count: Seal.keyByteCount)
        let text = password.utf8.map { CChar(bitPattern: $0) }
        let result = crypto_pwhash(
            &key, UInt64(key.count), text, UInt64(text.count), salt, passes, memoryBytes,
            crypto_pwhash_alg_argon2id13())
        return result == 0 ? key : nil
    }
}
