import Foundation

/// Base64 of RFC 4648 §4 with its padding, of which each sequence of bytes has one spelling.
enum Base64 {
    private static let letters = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
    private static let padding = UInt8(ascii: "=")
    private static let values: [UInt8] = {
        var values = [UInt8](repeating: 0xff, count: 256)
        for (value, letter) in letters.enumerated() { values[Int(letter)] = UInt8(value) }
        return values
    }()

    static func encode(_ bytes: some ContiguousBytes) -> String {
        bytes.withUnsafeBytes { encode(buffer: $0) }
    }

    private static func encode(buffer bytes: UnsafeRawBufferPointer) -> String {
        let letters: [UInt8] = letters
        let count: Int = bytes.count
        let groups: Int = (count + 2) / 3
        return String(unsafeUninitializedCapacity: 4 * groups) { text in
            var end: Int = 0
            var index: Int = 0
            while index < count {
                var bits: Int = Int(bytes[index]) << 16
                if index + 1 < count { bits |= Int(bytes[index + 1]) << 8 }
                if index + 2 < count { bits |= Int(bytes[index + 2]) }
                text[end] = letters[bits >> 18]
                text[end + 1] = letters[bits >> 12 & 63]
                text[end + 2] = letters[bits >> 6 & 63]
                text[end + 3] = letters[bits & 63]
                index += 3
                end += 4
            }
            for unused in end - (index - count)..<end { text[unused] = padding }
            return end
        }
    }

    /// Nil for anything but the one spelling: other letters, blanks, a padding that is missing or
    /// too long, bits behind the last byte.
    static func decode(_ text: String) -> [UInt8]? {
        var text: String = text
        return text.withUTF8(decode(digits:))
    }

    private static func decode(digits: UnsafeBufferPointer<UInt8>) -> [UInt8]? {
        guard digits.count.isMultiple(of: 4) else { return nil }
        let values: [UInt8] = values
        let tail: Int = digits.suffix(2).count { $0 == padding }
        let end: Int = digits.count - tail
        var bytes: [UInt8] = Array(repeating: 0, count: digits.count / 4 * 3)
        let hasOnlyLetters: Bool = bytes.withUnsafeMutableBufferPointer { bytes in
            for group in 0..<digits.count / 4 {
                let index: Int = 4 * group
                let first: UInt8 = values[Int(digits[index])]
                let second: UInt8 = values[Int(digits[index + 1])]
                let third: UInt8 = index + 2 < end ? values[Int(digits[index + 2])] : 0
                let fourth: UInt8 = index + 3 < end ? values[Int(digits[index + 3])] : 0
                guard first | second | third | fourth < 64 else { return false }
                bytes[3 * group] = first << 2 | second >> 4
                bytes[3 * group + 1] = second << 4 | third >> 2
                bytes[3 * group + 2] = third << 6 | fourth
            }
            return true
        }
        guard hasOnlyLetters, bytes.suffix(tail).allSatisfy({ $0 == 0 }) else { return nil }
        bytes.removeLast(tail)
        return bytes
    }
}
