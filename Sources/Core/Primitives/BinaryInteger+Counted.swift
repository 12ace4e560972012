extension BinaryInteger {
    /// `1 reading`, `3 readings`.
    ///
    /// - Parameter many: the plural, if it is not the singular with an s.
    package func counted(_ one: String, _ many: String? = nil) -> String {
        "\(self) \(self == 1 ? one : many ?? one + "s")"
    }
}
