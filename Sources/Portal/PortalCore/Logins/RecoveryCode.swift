import Primitives

/// The code of a recovery sheet, as people read and type it.
package enum RecoveryCode {
    /// Groups of four digits: `3f07 99ac …`.
    package static func text(of seed: [UInt8]) -> String {
        stride(from: 0, to: seed.count, by: 2)
            .map { Array(seed[$0..<min($0 + 2, seed.count)]).hex }.joined(separator: " ")
    }

    /// Ignores spaces, hyphens and case; nil if the text is not a code.
    package static func seed(of text: String) -> [UInt8]? {
        let digits = text.lowercased().filter { !$0.isWhitespace && $0 != "-" }
        return [UInt8](hex: digits).flatMap { $0.count == Seal.keyByteCount ? $0 : nil }
    }
}
