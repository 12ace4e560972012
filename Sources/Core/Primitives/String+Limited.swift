extension StringProtocol {
    /// The first Unicode scalars. `prefix` counts characters, each of which can be of any size.
    package func limited(to scalars: Int) -> String {
        String(String.UnicodeScalarView(unicodeScalars.prefix(scalars)))
    }
}
