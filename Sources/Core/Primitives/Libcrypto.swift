import CLibcrypto

/// The system's OpenSSL library.
package enum Libcrypto {
    /// The machine's configuration could disable an algorithm that the network needs, and a cleanup
    /// at exit would free memory that other threads still use.
    private static let isStarted: Bool =
        OPENSSL_init_crypto(UInt64(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_NO_ATEXIT), nil) == 1

    /// Must precede any use of the library except for plain hashes.
    package static func start() {
        precondition(isStarted, "libcrypto could not start")
    }

    /// Computes an HMAC (RFC 2104) with a hash function such as `EVP_sha256()`.
    static func hmac(_ hash: OpaquePointer?, key: [UInt8], over bytes: [UInt8]) -> [UInt8] {
        start()
        var code: [UInt8] = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var count: UInt32 = 0
        guard HMAC(hash, key, Int32(key.count), bytes, bytes.count, &code, &count) != nil else {
            preconditionFailure("libcrypto could not compute an HMAC")
        }
        return Array(code.prefix(Int(count)))
    }
}
