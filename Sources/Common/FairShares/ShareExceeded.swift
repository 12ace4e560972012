package import Localization

/// A refusal because a consumer has used up its share, or all consumers together theirs.
package struct ShareExceeded: Error, Equatable, Sendable, CustomStringConvertible {
    package let share: Share
    /// In the unit of the share's rule.
    package let limit: Int
    /// Whether the limit is that of all accounts, or of all visitors.
    package let isCommon: Bool
    /// Nil if only deleting something helps.
    package let retrySeconds: UInt64?

    package var description: String { phrase.description }

    package var phrase: Phrase {
        let words: Phrase = share.phrase(limit: limit)
        let cause: Phrase =
            isCommon
            ? Phrase("This node has reached its limit of {limit}.", ["limit": words])
            : Phrase("You have reached the limit of {limit}.", ["limit": words])
        return Phrase(sentences: [cause, remedy])
    }

    private var remedy: Phrase {
        guard let seconds = retrySeconds else {
            if isCommon { return Phrase("Try again in a few days.") }
            return share == .threadDocuments
                ? Phrase("Start a new thread.") : Phrase("Delete some, and try again.")
        }
        guard seconds > 120 else {
            return Phrase(
                "Try again in {count} second.", plural: "Try again in {count} seconds.",
                count: seconds)
        }
        guard seconds <= 7_200 else {
            return Phrase("Try again in {hours} hours.", ["hours": (seconds + 3_599) / 3_600])
        }
        return Phrase("Try again in {minutes} minutes.", ["minutes": (seconds + 59) / 60])
    }
}
