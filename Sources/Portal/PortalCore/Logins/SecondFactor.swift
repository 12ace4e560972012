import Foundation
import Primitives

/// Codes of an authenticator app: RFC 6238 with SHA-1, six digits and half a minute, which is what
/// all of them know.
package enum SecondFactor {
    package static let byteCount = 20
    private static let period: UInt64 = 30

    static func code(_ secret: [UInt8], step: UInt64) -> String {
        let bytes = withUnsafeBytes(of: step.bigEndian) { Array($0) }
        let mac: [UInt8] = LegacyHash.keyedSHA1(secret, over: bytes)
        let offset = Int((mac.last ?? 0) & 0x0F)
        let number = mac[offset..<offset + 4].reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
        let digits = String((number & 0x7FFF_FFFF) % 1_000_000)
        return String(repeating: "0", count: 6 - digits.count) + digits
    }

    /// The half minute whose code it is; nil for a wrong one.
    ///
    /// Allows one step of clock drift, and each code only once.
    static func step(
        of code: String, _ secret: [UInt8], at now: UInt64, after last: UInt64
    ) -> UInt64? {
        let typed = code.filter { !$0.isWhitespace }
        let present = now / period
        return (max(present, 1) - 1...present + 1)
            .first { $0 > last && SecondFactor.code(secret, step: $0) == typed }
    }

    /// As people type it into an app that reads no QR codes (RFC 4648).
    package static func text(of secret: [UInt8]) -> String {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
        var text = ""
        var bits = UInt32(0)
        var count = 0
        for byte in secret {
            bits = bits << 8 | UInt32(byte)
            count += 8
            while count >= 5 {
                count -= 5
                text.append(letters[Int(bits >> UInt32(count) & 31)])
            }
        }
        return text
    }

    /// The content of the QR code.
    package static func link(_ secret: [UInt8], login: String) -> String {
        let name = login.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
        return "otpauth://totp/D-REC:\(name)?secret=\(text(of: secret))&issuer=D-REC"
    }
}
