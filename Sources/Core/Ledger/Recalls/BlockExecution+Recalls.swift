import Primitives
import SwiftProtobuf
package import Wire

/// Two reviewers freeze false D-RECs wherever they are, and the initiative hears appeals (L53).
extension BlockExecution {
    mutating func recall(_ action: ProtoRecall, by id: AccountID) throws {
        try checkFields(of: action)
        let entry: LogIndex = action.step == .open ? nextIndex : LogIndex(action.recall)
        var value: ProtoRecallValue =
            try action.step == .open ? opened(action.terms, by: id) : requireRecall(entry)
        var ranges: [ProtoRange] = value.terms.ranges
        switch action.step {
        case .open: break
        case .confirm: ranges = try confirm(&value, entry, by: id).map { ProtoRange($0) }
        case .appeal: try appeal(&value, action, by: id)
        case .uphold: try uphold(&value, by: id)
        case .dismiss: try dismiss(&value, entry, by: id)
        case .replace:
            try replace(&value, action, by: id)
            ranges = action.ranges
        case .unspecified, .UNRECOGNIZED: throw Refusal(.recallInvalid, "step", "It is unknown.")
        }
        try store(value, at: entry, after: action.step, ranges: ranges)
    }

    mutating func store(
        _ value: ProtoRecallValue, at entry: LogIndex, after step: ProtoRecallStep,
        ranges: [ProtoRange]
    ) throws {
        set(value, for: .recall(entry))
        updateDebt(value, entry)
        try updateRestriction(value, entry)
        var event: ProtoRecallChanged = ProtoRecallChanged()
        event.recall = entry.rawValue
        event.producer = value.terms.producer
        event.step = step
        event.ranges = ranges
        event.owed = value.dismissed > 0 ? 0 : value.owed
        record(.recallChanged(event))
    }

    /// A field that its step ignores would be signed without meaning anything.
    private func checkFields(of action: ProtoRecall) throws {
        let opens: Bool = action.step == .open
        let replaces: Bool = action.step == .replace
        guard action.hasTerms == opens, !opens || action.recall == 0,
            replaces || action.holder == 0 && action.replacements.isEmpty,
            replaces || action.step == .appeal || action.ranges.isEmpty
        else { throw Refusal(.recallInvalid, "step", "A field does not belong to this step.") }
    }

    private func requireRecall(_ entry: LogIndex) throws -> ProtoRecallValue {
        guard let value = try state.recall(entry) else {
            throw Refusal(.recallInvalid, "recall", "There is no recall \(entry.rawValue).")
        }
        return value
    }

    func require(_ value: ProtoRecallValue, isIn allowed: [ProtoRecallStatus]) throws {
        let status: ProtoRecallStatus = value.status(at: context.time.rawValue)
        guard allowed.contains(status) else {
            throw Refusal(.recallInvalid, "step", "The recall is \(status).")
        }
    }

    // MARK: Reviewers

    private func opened(_ terms: ProtoRecallTerms, by id: AccountID) throws -> ProtoRecallValue {
        let producer: AccountID = AccountID(terms.producer)
        _ = try requireAccount(producer, "terms.producer")
        try requireRecaller(id, of: producer)
        try requireNotBarred(id, against: producer)
        let document: ProtoDocumentValue = try requireDocument(
            LogIndex(terms.document), "terms.document")
        guard document.kind == .case, [id, producer].allSatisfy(document.parties.contains) else {
            throw Refusal(
                .documentInvalid, "terms.document", "It must be a case that \(producer) can read.")
        }
        _ = try DeviceRanges(terms.devices, "terms.devices", limit: LedgerLimits.devicesPerRecall)
        guard terms.end == 0 || terms.start < terms.end,
            max(terms.start, terms.end) <= Timestamp.maximum.rawValue
        else { throw Refusal(.periodInvalid, "terms.end") }
        for range in try checkRanges(terms.ranges) { try requireIssued(range, of: producer) }
        var value: ProtoRecallValue = ProtoRecallValue()
        value.terms = terms
        value.opener = id.rawValue
        value.opened = context.time.rawValue
        return value
    }

    private func requireRecaller(_ id: AccountID, of producer: AccountID) throws {
        guard try authoriseAttestor(id).kind.mayRecall, try mayAccuse(id, producer)
        else {
            throw Refusal(
                .reviewerNotIndependent, "account",
                "A recall needs an auditor or a metering operator independent of \(producer).")
        }
    }

    /// A reservation's pool may hold the energy of many producers, which the reviewers tell apart.
    private func requireIssued(_ range: DRECRange, of producer: AccountID) throws {
        guard let series = try state.series(range.series),
            let pool = try state.message(
                ProtoProjectValue.self, for: .project(range.series.project))
        else { throw Refusal(.seriesUnknown, "terms.ranges", "\(range.series)") }
        guard pool.kind == .reservation || pool.owner == producer.rawValue else {
            throw Refusal(.recallInvalid, "terms.ranges", "\(producer) did not produce \(range).")
        }
        let last: UInt64 = series.issuedWattHours / WattHours.perDREC
        guard range.last.rawValue <= last else {
            throw Refusal(.beyondMinted, "terms.ranges", "The last one is \(last).", limit: last)
        }
    }

    /// Any reviewer may continue the marking, so that it never depends on one of them.
    ///
    /// - Returns: the D-RECs that this step marked.
    private mutating func confirm(
        _ value: inout ProtoRecallValue, _ entry: LogIndex, by id: AccountID
    ) throws -> [DRECRange] {
        let producer: AccountID = AccountID(value.terms.producer)
        try requireRecaller(id, of: producer)
        let isFinal: Bool = value.status(at: context.time.rawValue) == .final
        if !rules.resumesMarking || !isFinal {
            try require(value, isIn: [.open, .confirmed, .appealed])
        }
        if let unmarked = try state.firstUnmarked(in: value, at: context.time) {
            value.nextRange = .init(unmarked.range)
            value.nextSerial = unmarked.serial
        }
        guard !value.isWhollyMarked else { throw Refusal(.alreadySo, "recall") }
        if value.confirmer == 0 {
            let opener: AccountID = AccountID(value.opener)
            guard try isIndependent(id, of: opener), try mayAccuse(opener, producer)
            else {
                throw Refusal(
                    .reviewerNotIndependent, "account",
                    "A recall needs two reviewers who are independent of each other and of "
                        + "\(producer); \(opener) opened it.")
            }
            try requireNotBarred(opener, against: producer)
            try requireNotBarred(id, against: producer)
            value.confirmer = id.rawValue
        }
        if !isFinal { value.marked = context.time.rawValue }
        return try markNext(of: &value, entry)
    }

    // MARK: Appeals

    private func appeal(_ value: inout ProtoRecallValue, _ action: ProtoRecall, by id: AccountID)
        throws
    {
        try authorise([.admin, .trading], for: id, evenIfSuspended: true)
        try require(value, isIn: [.confirmed])
        if id.rawValue != value.terms.producer {
            let held: DRECRange? = action.ranges.count == 1 ? DRECRange(action.ranges[0]) : nil
            guard let held, let lot = try state.lot(holding: held.first, of: held.series)?.value,
                lot.owner == id.rawValue, lot.recall == action.recall
            else {
                throw Refusal(.recallInvalid, "ranges", "Only the producer or a holder may appeal.")
            }
        }
        value.appellant = id.rawValue
        value.appealed = context.time.rawValue
    }

    private mutating func uphold(_ value: inout ProtoRecallValue, by id: AccountID) throws {
        try requireInitiative(id)
        try require(value, isIn: [.appealed])
        guard value.isWhollyMarked else {
            throw Refusal(.recallInvalid, "step", "A reviewer must first finish confirming it.")
        }
        value.upheld = context.time.rawValue
    }

    /// A reviewer may take back its own recall until it is confirmed.
    private mutating func dismiss(
        _ value: inout ProtoRecallValue, _ entry: LogIndex, by id: AccountID
    ) throws {
        if id.rawValue == value.opener, value.confirmer == 0 {
            try authoriseAttestor(id)
        } else {
            try requireInitiative(id)
            // Those who approve a proposal are checked when they vote.
            if decision?.stage != .approved,
                try parties(toDismissalOf: entry).contains((decision?.proposer ?? id).rawValue)
            {
                throw Refusal(.partyToDispute, "account")
            }
        }
        let afterBan: [ProtoRecallStatus] = try hasBannedReviewer(value) ? [.final] : []
        let late: [ProtoRecallStatus] = rules.dismissesLapsedRecalls ? [.lapsed] : []
        try require(value, isIn: [.open, .confirmed, .appealed] + afterBan + late)
        value.dismissed = context.time.rawValue
        try barReviewers(of: value)
    }

    /// The accounts that would gain by a dismissal, and so take no part in it (L72).
    func parties(toDismissalOf entry: LogIndex) throws -> [UInt64] {
        guard rules.restrictsDismissals, let value = try state.recall(entry),
            try !hasBannedReviewer(value)
        else {
            return []
        }
        var parties: Set<UInt64> = [value.appellant, value.terms.producer]
        for range in value.terms.ranges {
            try forEachLot(in: range) { _, lot in
                if lot.recall == entry.rawValue || !value.isWhollyMarked {
                    parties.insert(lot.owner)
                }
            }
        }
        return parties.sorted()
    }

    private func hasBannedReviewer(_ value: ProtoRecallValue) throws -> Bool {
        try rules.restrictsDismissals
            && [value.opener, value.confirmer].contains { try isBanned(AccountID($0)) }
    }
}

extension ProtoAccountKind {
    /// The initiative reviews readings too, but it judges appeals and so cannot recall.
    package var mayRecall: Bool { self == .auditor || self == .meteringOperator }
}
