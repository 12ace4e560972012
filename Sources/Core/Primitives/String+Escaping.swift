extension String {
    /// Replaces each of some Unicode scalars, as formats that quote text require.
    ///
    /// `replacing(_:with:)` compares whole characters. It misses a quotation mark that has a
    /// combining accent after it, and that mark would end the quoted text.
    package func escaping(_ escapes: [Unicode.Scalar: String]) -> String {
        var escaped: String = ""
        for scalar in unicodeScalars {
            if let escape = escapes[scalar] {
                escaped += escape
            } else {
                escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }
}
