import Foundation
import Testing

@testable import Verifier

struct Base64Tests {
    @Test("Bytes of every length are written as Foundation writes them, and read back")
    func lengths() {
        for count in 0...256 {
            let bytes = (0..<count).map { UInt8(255 - $0) }
            let text = Data(bytes).base64EncodedString()
            #expect(Base64.encode(bytes) == text)
            #expect(Base64.decode(text) == bytes)
        }
    }

    @Test(
        "Other spellings are refused",
        arguments: [
            "AA", "AA=", "AB==", "AAB=", "AA=A", "A===", "====", "AA==AAAA", "AAA ", "AA-_", "AAé",
        ])
    func otherSpellings(text: String) {
        #expect(Base64.decode(text) == nil)
    }
}
