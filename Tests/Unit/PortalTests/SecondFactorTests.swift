import Testing

@testable import PortalCore

/// Codes as authenticator apps make them.
@Suite struct SecondFactorTests {
    /// The secret of RFC 6238, appendix B, whose codes have eight digits: the last six are ours.
    private let secret = Array("12345678901234567890".utf8)

    @Test(
        "Codes are those of RFC 6238",
        arguments: [
            (59, "287082"), (1_111_111_109, "081804"), (1_111_111_111, "050471"),
            (1_234_567_890, "005924"), (2_000_000_000, "279037"), (20_000_000_000, "353130"),
        ] as [(UInt64, String)])
    func vectors(time: UInt64, code: String) {
        #expect(SecondFactor.code(secret, step: time / 30) == code)
    }

    @Test("A code holds half a minute longer than its time, and lets in once")
    func steps() {
        func step(_ code: String, at now: UInt64, after last: UInt64 = 0) -> UInt64? {
            SecondFactor.step(of: code, secret, at: now, after: last)
        }
        #expect(step("081 804", at: 1_111_111_109) == 37_037_036)
        #expect(step("081804", at: 1_111_111_139) == 37_037_036)
        #expect(step("081804", at: 1_111_111_171) == nil)
        #expect(step("081804", at: 1_111_111_109, after: 37_037_036) == nil)
        #expect(step("", at: 0) == nil)
    }

    @Test("Secrets are written as RFC 4648 has them")
    func text() {
        #expect(SecondFactor.text(of: secret) == "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")
    }
}
