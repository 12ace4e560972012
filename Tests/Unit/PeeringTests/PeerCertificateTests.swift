import Peering
import Primitives
import Testing

@Suite struct PeerCertificateTests {
    private func encoded(organization: String) throws -> [UInt8] {
        let key = try #require(SigningKey(seed: [UInt8](repeating: 1, count: 32)))
        var certificate = PeerCertificate(commonName: key.publicKey.hex)
        certificate.organization = organization
        return try certificate.signed(by: key)
    }

    @Test func `a certificate has the bytes that released programs write`() throws {
        let bytes = try encoded(organization: "drec 0.10.0 rules 8")
        #expect(
            Digest.sha256(bytes).hex
                == "73c2ba6899eb8a8061ded7e3452d440e33a63b8e4e67bd4914eb147543206aa8")
        #expect(PeerCertificate.organization(in: bytes) == "drec 0.10.0 rules 8")
    }

    @Test func `a certificate without an organization, or a truncated one, names none`() throws {
        #expect(PeerCertificate.organization(in: try encoded(organization: "")) == nil)
        let bytes = try encoded(organization: "drec")
        for count in 0..<bytes.count {
            #expect(PeerCertificate.organization(in: Array(bytes.prefix(count))) == nil)
        }
    }
}
