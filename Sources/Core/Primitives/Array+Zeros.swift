extension [UInt8] {
    /// A buffer of zeros. In an unoptimised module `init(repeating:count:)` makes several calls
    /// for each byte.
    package static func zeros(_ count: Int) -> [UInt8] { Array(repeating: 0, count: count) }
}
