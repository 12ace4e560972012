package import Primitives
package import Wire

extension StateKey {
    package static func recall(_ entry: LogIndex) -> StateKey { StateKey(.recall, entry.rawValue) }

    /// Exists while a recall has marked D-RECs that its producer has not replaced.
    package static func debt(of producer: AccountID, recall: UInt64) -> StateKey {
        StateKey(.debt, producer.rawValue, recall)
    }

    /// Exists once a recall has marked D-RECs of a series, so that other series cost no search.
    package static func recalled(_ series: SeriesID, by recall: UInt64) -> StateKey {
        StateKey(.recalledSeries, series.project.rawValue, UInt64(series.vintage), recall)
    }
}

extension StateReader {
    package func recall(_ entry: LogIndex) throws -> ProtoRecallValue? {
        try message(ProtoRecallValue.self, for: .recall(entry))
    }

    /// The recalls for which a producer owes replacements at a moment, the oldest first.
    package func debts(of producer: AccountID, at time: Timestamp) throws
        -> [(recall: LogIndex, value: ProtoRecallValue)]
    {
        var found: [(recall: LogIndex, value: ProtoRecallValue)] = []
        var next: UInt64 = 0
        while let leaf = try first(
            atOrAfter: .debt(of: producer, recall: next), upTo: .debt(of: producer, recall: .max))
        {
            let entry: LogIndex = LogIndex(leaf.key.word1)
            next = entry.rawValue + 1
            // A recall lapses without a transaction, so its leaf stays.
            if let value = try recall(entry), value.status(at: time.rawValue).isInForce {
                found.append((entry, value))
            }
        }
        return found
    }

    package func hasRecalls(in series: SeriesID) throws -> Bool {
        try first(atOrAfter: .recalled(series, by: 0), upTo: .recalled(series, by: .max)) != nil
    }
}

extension ProtoRecallStatus {
    /// Whether a recall waits for an account: for the initiative's decision on an appeal, or for a
    /// reviewer to confirm it or to finish its marking.
    ///
    /// - Parameters:
    ///   - finishesFinal: whether the rules allow marking in a final recall.
    ///   - mayJudge: whether the account may recall, and is independent of another one.
    package func awaits(
        _ account: AccountID, isWhollyMarked: Bool, finishesFinal: Bool, opener: AccountID,
        producer: AccountID,
        mayJudge: (AccountID) throws -> Bool
    ) rethrows -> Bool {
        guard account != .initiative else { return self == .appealed }
        guard !isWhollyMarked, self == .open || isContestable || self == .final && finishesFinal
        else { return false }
        return try mayJudge(producer) && (self != .open || mayJudge(opener))
    }
}
