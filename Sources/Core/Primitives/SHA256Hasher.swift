import CLibcrypto
package import Foundation

/// Computes SHA-256 (FIPS 180-4) of data that arrives in chunks.
package struct SHA256Hasher: Sendable {
    private var context: SHA256_CTX = SHA256_CTX()

    package init() { SHA256_Init(&context) }

    package mutating func update(buffer: UnsafeRawBufferPointer) {
        SHA256_Update(&context, buffer.baseAddress, buffer.count)
    }

    package mutating func update(_ chunk: some ContiguousBytes) {
        chunk.withUnsafeBytes { update(buffer: $0) }
    }

    /// Returns the hash of all chunks so far.
    package func finalize() -> Digest {
        var copy: SHA256_CTX = context
        return withUnsafeTemporaryAllocation(byteCount: Digest.byteCount, alignment: 8) { bytes in
            SHA256_Final(bytes.baseAddress?.assumingMemoryBound(to: UInt8.self), &copy)
            return Digest(loading: UnsafeRawBufferPointer(bytes))
        }
    }
}
