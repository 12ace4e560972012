import Primitives
import Wire

/// Nothing that a producer does after the opening of a recall helps it (L68, L69).
extension BlockExecution {
    private static let restrictedSeconds: UInt64 = 7 * Timestamp.secondsPerDay
    private static let barredSeconds: UInt64 = 90 * Timestamp.secondsPerDay

    /// Nil if no producer has any.
    mutating func restrictions(of producer: AccountID) throws -> Restrictions? {
        // One look-up for each block, instead of one for each transaction.
        if hasRestrictions == nil {
            hasRestrictions =
                try hasRules10
                && state.first(
                    atOrAfter: StateKey(.restriction), upTo: StateKey(.restriction, .max, .max))
                    != nil
        }
        guard hasRestrictions == true else { return nil }
        return try Restrictions(of: producer, in: state, at: context.time)
    }

    /// Follows a step of a recall.
    mutating func updateRestriction(_ value: ProtoRecallValue, _ entry: LogIndex) throws {
        guard hasRules10 else { return }
        let producer: AccountID = .init(value.terms.producer)
        let key: StateKey = .restriction(of: producer, recall: entry.rawValue)
        let found: ProtoRestrictionValue? =
            try entry == nextIndex
            ? firstRestriction(of: producer, by: AccountID(value.opener))
            : state.message(ProtoRestrictionValue.self, for: key)
        guard var leaf = found else { return }
        guard value.dismissed == 0 else { return state.set(nil, for: key) }
        let status: ProtoRecallStatus = value.status(at: context.time.rawValue)
        leaf.ends = [.open, .appealed].contains(status) ? value.deadline : 0
        if value.confirmer > 0, leaf.confirmed == 0 { leaf.confirmed = nextIndex.rawValue }
        set(leaf, for: key)
        hasRestrictions = true
    }

    /// All openings of one reviewer share seven days in 90.
    private mutating func firstRestriction(of producer: AccountID, by id: AccountID) throws
        -> ProtoRestrictionValue
    {
        var dealings: ProtoDealingsValue = try state.dealings(of: id, with: producer)
        if dealings.restricted + Self.barredSeconds <= context.time.rawValue {
            dealings.restricted = context.time.rawValue
            set(dealings, for: .dealings(of: id, with: producer))
        }
        var leaf: ProtoRestrictionValue = .init()
        leaf.until = dealings.restricted + Self.restrictedSeconds
        return leaf
    }

    /// Keeps a producer from disposing of D-RECs that it may need as replacements.
    mutating func requireUnrestricted(_ id: AccountID, _ field: String) throws {
        try requireNoDebt(of: id, field)
        guard let recall = try restrictions(of: id)?.unsettled else { return }
        let cause: String =
            "\(AccountID(recall.value.opener)) holds readings of \(id) to be false, in recall \(recall.entry.rawValue)."
        guard !recall.isConfirmed else {
            throw Refusal(.replacementsOwed, field, "\(cause) Its marking is not finished.")
        }
        throw Refusal(
            .replacementsOwed, field,
            "\(cause) Unless it is confirmed, this ends \(Timestamp(recall.leaf.until)).",
            limit: recall.leaf.until)
    }

    /// Rows without energy back no D-REC, so their replacement is always allowed.
    mutating func requireWithdrawable(_ windows: [ReadWindow], of owner: AccountID) throws {
        let windows: [ReadWindow] = windows.filter { $0.energy > .zero }
        guard hasRules10, !windows.isEmpty else { return }
        try requireUnrestricted(owner, "rows")
        for recall in try restrictions(of: owner)?.recalls ?? [] where !recall.isConfirmed {
            let isNamed: Bool = windows.contains {
                recall.devices.contains($0.device)
                    && recall.value.terms.period.contains($0.start.rawValue)
            }
            guard isNamed else { continue }
            throw Refusal(
                .replacementsOwed, "rows",
                "Recall \(recall.entry.rawValue) of \(AccountID(recall.value.opener)) names these readings, "
                    + "and is open until \(Timestamp(recall.value.deadline)).")
        }
    }

    mutating func requireNotPaused(
        _ devices: some Sequence<DeviceID>, of owner: AccountID, _ field: String
    ) throws {
        guard let restrictions = try restrictions(of: owner), !restrictions.recalls.isEmpty else {
            return
        }
        for device in devices {
            guard let recall = try restrictions.pause(of: device, state.baseline(of: device)) else {
                continue
            }
            throw Refusal(
                .replacementsOwed, field, "Recall \(recall.entry.rawValue) pauses \(device).")
        }
    }

    /// Ends a device's pause with its new approval. The reviewer who approved it at the opening cannot.
    func resume(
        _ device: DeviceID, _ baseline: inout ProtoBaselineValue, under restrictions: Restrictions?,
        by id: AccountID
    ) throws {
        let former: UInt64 =
            baseline.formerReviewer > 0 ? baseline.formerReviewer : baseline.approval.reviewer
        let recalls: [Restrictions.Recall] = restrictions?.naming(device, baseline) ?? []
        baseline.formerReviewer = recalls.allSatisfy(\.isConfirmed) ? 0 : former
        guard let recall = recalls.first(where: \.isConfirmed) else { return }
        guard former != id.rawValue else {
            throw Refusal(
                .reviewerNotIndependent, "devices",
                "After recall \(recall.entry.rawValue), another reviewer must approve \(device).")
        }
        baseline.resumed = nextIndex.rawValue
    }

    // MARK: Reviewers of a dismissed recall

    mutating func barReviewers(of value: ProtoRecallValue) throws {
        guard hasRules10, value.confirmer > 0 else { return }
        let producer: AccountID = .init(value.terms.producer)
        for id in [AccountID(value.opener), AccountID(value.confirmer)] {
            var dealings: ProtoDealingsValue = try state.dealings(of: id, with: producer)
            dealings.barredUntil = context.time.rawValue + Self.barredSeconds
            set(dealings, for: .dealings(of: id, with: producer))
        }
    }

    func requireNotBarred(_ id: AccountID, against producer: AccountID) throws {
        let end: UInt64 = try state.dealings(of: id, with: producer).barredUntil
        guard context.time.rawValue < end else { return }
        throw Refusal(
            .suspendedRecently, "account",
            "After a dismissal, \(id) cannot recall \(producer) before \(Timestamp(end)).",
            limit: end)
    }
}
