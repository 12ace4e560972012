import CLibcrypto

/// Outdated hash functions, only for other parties' protocols that prescribe them.
package enum LegacyHash {
    /// Computes MD5 (RFC 1321).
    package static func md5(_ bytes: [UInt8]) -> [UInt8] {
        var hash: [UInt8] = [UInt8](repeating: 0, count: Int(MD5_DIGEST_LENGTH))
        var context: MD5_CTX = MD5_CTX()
        MD5_Init(&context)
        MD5_Update(&context, bytes, bytes.count)
        MD5_Final(&hash, &context)
        return hash
    }

    /// Computes HMAC-SHA1 (RFC 2104).
    package static func keyedSHA1(_ key: [UInt8], over bytes: [UInt8]) -> [UInt8] {
        Libcrypto.hmac(EVP_sha1(), key: key, over: bytes)
    }
}
