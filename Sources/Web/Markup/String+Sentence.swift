extension StringProtocol {
    /// The same as the beginning of a sentence: its first letter is a capital.
    package var beginningSentence: String { prefix(1).uppercased() + dropFirst() }
}
