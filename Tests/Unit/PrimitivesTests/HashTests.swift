import Foundation
import Primitives
import Testing

/// The vectors are those of FIPS 180-4 and of RFCs 1321, 2202 and 4231.
@Suite struct HashTests {
    private let message = Array("what do ya want for nothing?".utf8)

    @Test func `a hash in chunks equals the hash of all bytes, also after an interim result`() {
        var hasher = SHA256Hasher()
        let empty = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
        #expect(hasher.finalize().hex == empty)
        hasher.update(Array("a".utf8))
        hasher.update(Data())
        hasher.update(Data("bc".utf8))
        let expected = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        #expect(hasher.finalize().hex == expected)
        #expect(Digest.sha256(Array("abc".utf8)).hex == expected)
    }

    @Test func `keyed hashes match the standard, also with an empty key`() {
        #expect(
            Digest.keyed(Array("Jefe".utf8), over: message).hex
                == "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843")
        // HMAC pads its key with zeros.
        #expect(Digest.keyed([], over: []) == Digest.keyed([0], over: []))
    }

    @Test func `legacy hashes match the standards`() {
        #expect(LegacyHash.md5([]).hex == "d41d8cd98f00b204e9800998ecf8427e")
        #expect(LegacyHash.md5(Array("abc".utf8)).hex == "900150983cd24fb0d6963f7d28e17f72")
        #expect(
            LegacyHash.keyedSHA1(Array("Jefe".utf8), over: message).hex
                == "effcdf6ae5eb2fa2d27416d5f184df9c259a7c79")
    }
}
