/// The deadlines of a recall (L53). The ledger and the verifier must read them alike.
extension ProtoRecallValue {
    package static let confirmSeconds: UInt64 = 30 * 86_400
    package static let appealSeconds: UInt64 = 30 * 86_400
    package static let decisionSeconds: UInt64 = 60 * 86_400

    package var isWhollyMarked: Bool { nextRange == terms.ranges.count }

    /// The last second for the next step: a confirmation, an appeal, or the decision on it.
    package var deadline: UInt64 {
        if appealed > 0 { return appealed &+ Self.decisionSeconds }
        return confirmer > 0 ? marked &+ Self.appealSeconds : opened &+ Self.confirmSeconds
    }

    package func status(at seconds: UInt64) -> ProtoRecallStatus {
        if dismissed > 0 { return .dismissed }
        if upheld > 0 { return .final }
        let isOver: Bool = seconds > deadline
        if appealed > 0 { return isOver ? .lapsed : .appealed }
        if confirmer > 0 { return isOver ? .final : .confirmed }
        return isOver ? .expired : .open
    }
}

extension ProtoRecallStatus {
    /// Whether the recall's marks freeze their D-RECs, and its producer owes replacements.
    package var isInForce: Bool { isContestable || self == .final }

    /// Whether it is in force, or may yet be confirmed.
    package var isLive: Bool { self == .open || isInForce }

    /// Whether it is confirmed, but may still be dismissed.
    package var isContestable: Bool { self == .confirmed || self == .appealed }
}

extension ProtoRecallTerms {
    /// The seconds in which the false readings start.
    package var period: Range<UInt64> { start..<(end == 0 ? .max : max(start, end)) }
}
