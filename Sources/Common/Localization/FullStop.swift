/// Prevents a second full stop after a name such as "Sol S.L." at the end of a sentence.
package enum FullStop {
    private static let stop: UInt8 = .init(ascii: ".")

    /// A pattern's text, without its first full stop if an abbreviation already supplies it.
    ///
    /// - Parameter written: the sentence so far, in UTF-8.
    package static func merged(_ text: String, after written: some BidirectionalCollection<UInt8>)
        -> String
    {
        guard text.utf8.first == stop, !text.hasPrefix(".."), written.last == stop,
            let previous = written.dropLast().last, mayBeLetter(previous)
        else { return text }
        return String(text.dropFirst())
    }

    /// Other values keep both stops, since "5." or "../.." may be the very thing that is wrong.
    private static func mayBeLetter(_ byte: UInt8) -> Bool {
        byte >= 0x80 || Character(Unicode.Scalar(byte)).isLetter
    }
}
