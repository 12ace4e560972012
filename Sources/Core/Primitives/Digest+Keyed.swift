import CLibcrypto

extension Digest {
    /// Computes HMAC-SHA256 (RFC 2104), which only holders of the key can do.
    package static func keyed(_ key: [UInt8], over bytes: [UInt8]) -> Digest {
        Libcrypto.hmac(EVP_sha256(), key: key, over: bytes).withUnsafeBytes { Digest(loading: $0) }
    }
}
