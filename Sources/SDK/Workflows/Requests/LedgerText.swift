package import Localization

/// Text that the ledger stores. The ledger counts bytes, but users count characters.
package enum LedgerText {
    /// Returns nil if the text fits.
    package static func problem(_ text: String, limit: Int) -> Phrase? {
        guard !text.isEmpty else { return Phrase("Please fill this in.") }
        var bytes = 0
        let excess = text.count { character in
            bytes += character.utf8.count
            return bytes > limit
        }
        guard excess > 0 else { return nil }
        return Phrase(
            "It is too long for the ledger: make it {count} character shorter.",
            plural: "It is too long for the ledger: make it {count} characters shorter.",
            count: excess)
    }
}
